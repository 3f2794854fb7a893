package dev.anvil.cli.manifest;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.anvil.client.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Functions for trees of maps, lists and texts, the form in which the file and the store are compared. */
final class PlainValues {
    /** The value of a field that is not set. Empty lists and maps mean the same. */
    static final String UNSET = "";

    private static final Pattern NUMBER = Pattern.compile("0|[1-9][0-9]{0,8}");

    private PlainValues() {}

    static boolean isUnset(Object value) {
        return value.equals(UNSET) || value.equals(List.of()) || value.equals(Map.of());
    }

    /** Returns a copy, which is empty unless the value is a map. */
    static Map<String, Object> map(@Nullable Object value) {
        Map<String, Object> copy = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, field) -> copy.put(key.toString(), field));
        }
        return copy;
    }

    static Map<String, Object> withoutUnset(Map<String, ?> fields) {
        Map<String, Object> copy = map(fields);
        copy.values().removeIf(PlainValues::isUnset);
        return copy;
    }

    static List<Object> list(@Nullable Object value) {
        return value == null || isUnset(value)
                ? List.of()
                : value instanceof List<?> list ? List.copyOf(list) : List.of(value);
    }

    static List<String> texts(@Nullable Object value) {
        return list(value).stream().map(Object::toString).toList();
    }

    static String text(Map<String, Object> fields, String name) {
        return fields.getOrDefault(name, UNSET).toString();
    }

    static Object replaceTexts(Object value, Function<String, ?> replacement) {
        return switch (value) {
            case Map<?, ?> _ -> {
                Map<String, Object> copy = map(value);
                copy.replaceAll((_, field) -> replaceTexts(field, replacement));
                yield copy;
            }
            case List<?> list ->
                list.stream().map(item -> replaceTexts(item, replacement)).toList();
            default -> replacement.apply(value.toString());
        };
    }

    static Object fromJson(String json) {
        return json.isEmpty() ? UNSET : fromJson(JsonParser.parseString(json));
    }

    private static Object fromJson(JsonElement json) {
        if (json instanceof JsonObject object) {
            Map<String, Object> map = new LinkedHashMap<>();
            object.asMap().forEach((key, value) -> map.put(key, fromJson(value)));
            return map;
        } else if (json instanceof JsonArray array) {
            return array.asList().stream().map(PlainValues::fromJson).toList();
        }
        return json.isJsonNull() ? UNSET : json.getAsString();
    }

    /** Writes no spaces, because they count towards the size of a policy. */
    static String toJson(@Nullable Object value) {
        return value == null || value.equals(UNSET)
                ? ""
                : JsonParser.parseString(Json.of(value)).toString();
    }

    static String toYaml(Object value) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setIndicatorIndent(2);
        options.setIndentWithIndicator(true);
        return dump(value, options);
    }

    static String toLine(Object value) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.FLOW);
        return value instanceof String text ? text : dump(value, options).strip();
    }

    private static String dump(Object value, DumperOptions options) {
        options.setSplitLines(false);
        options.setDereferenceAliases(true);
        options.setNonPrintableStyle(DumperOptions.NonPrintableStyle.ESCAPE);
        return new Yaml(options).dump(replaceTexts(value, PlainValues::unquoted));
    }

    private static Object unquoted(String text) {
        if (text.equals("true") || text.equals("false")) {
            return Boolean.valueOf(text);
        }
        return NUMBER.matcher(text).matches() ? Integer.valueOf(text) : text;
    }
}
