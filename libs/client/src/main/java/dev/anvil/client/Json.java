package dev.anvil.client;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes values as JSON: maps, iterables, messages, records, strings, numbers, booleans, and enums in lower case. It
 * uses only Gson's streaming writer, because a mapper of objects would take longer to load than most commands run.
 */
public final class Json {

    /** Unpaired surrogates, and the characters that JSON allows although they control terminals. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cs}\\x7f-\\x9f\\u202a-\\u202e\\u2066-\\u2069]");

    private Json() {}

    public static String of(@Nullable Object value) {
        return of(value, "  ");
    }

    public static String inOneLine(Object value) {
        return of(value, "");
    }

    private static String of(@Nullable Object value, String indent) {
        StringWriter text = new StringWriter();
        try (JsonWriter json = new JsonWriter(text)) {
            json.setIndent(indent);
            write(value, json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return UNPRINTABLE
                .matcher(text.toString())
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }

    /** Reads a response of a server. Returns an empty object if the text is not a JSON object. */
    public static JsonObject parseObject(String text) {
        try {
            return JsonParser.parseString(text) instanceof JsonObject object ? object : new JsonObject();
        } catch (JsonParseException _) {
            return new JsonObject();
        }
    }

    private static void write(@Nullable Object value, JsonWriter json) throws IOException {
        switch (value) {
            case null -> json.nullValue();
            case Optional<?> optional -> write(optional.orElse(null), json);
            case Map<?, ?> map -> {
                json.beginObject();
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    write(entry.getValue(), json.name(String.valueOf(entry.getKey())));
                }
                json.endObject();
            }
            case Iterable<?> items -> {
                json.beginArray();
                for (Object item : items) {
                    write(item, json);
                }
                json.endArray();
            }
            case Number _, Boolean _ -> json.jsonValue(value.toString());
            case Enum<?> constant -> json.value(constant.toString().toLowerCase(Locale.ROOT));
            case Message message -> write(MessageFields.of(message), json);
            case Record record -> write(components(record), json);
            default -> json.value(value.toString());
        }
    }

    /** Returns the fields that {@link #of} writes for a record, in a map to which more can be added. */
    public static Map<String, @Nullable Object> components(Record record) {
        Map<String, @Nullable Object> values = new java.util.LinkedHashMap<>();
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            try {
                component.getAccessor().setAccessible(true);
                values.put(component.getName(), component.getAccessor().invoke(record));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("a record component is not accessible: " + component.getName(), e);
            }
        }
        return values;
    }
}
