package dev.anvil.console.bucket;

import dev.anvil.console.page.ProblemException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.protocol.MarshallLocation;
import software.amazon.awssdk.core.protocol.MarshallingType;
import software.amazon.awssdk.core.traits.ListTrait;
import software.amazon.awssdk.core.util.SdkAutoConstructList;
import software.amazon.awssdk.utils.builder.Buildable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.core.util.Separators.Spacing;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts configurations of S3 to the documents that the options of {@code aws s3api} take, and back. The names come
 * from the model of the SDK, which is also that of the CLI.
 */
final class AwsCliJson {
    private static final JsonMapper MAPPER = JsonMapper.builder().build();
    private static final DefaultPrettyPrinter PRETTY_PRINTER = new DefaultPrettyPrinter()
            .withSeparators(Separators.createDefaultInstance().withObjectNameValueSpacing(Spacing.AFTER));
    private static final int MAX_DEPTH = 10;

    private AwsCliJson() {}

    static Map<String, Object> toMap(SdkPojo configuration) {
        Map<String, Object> document = new LinkedHashMap<>();
        for (SdkField<?> field : configuration.sdkFields()) {
            Object value = field.getValueOrDefault(configuration);
            if (field.location() == MarshallLocation.PAYLOAD
                    && value != null
                    && !(value instanceof SdkAutoConstructList<?>)) {
                document.put(field.memberName(), toJson(value));
            }
        }
        return document;
    }

    private static Object toJson(Object value) {
        return switch (value) {
            case SdkPojo nested -> toMap(nested);
            case List<?> items -> items.stream().map(AwsCliJson::toJson).toList();
            case Instant time -> time.toString();
            default -> value;
        };
    }

    static String write(Map<String, Object> document) {
        return MAPPER.writer().with(PRETTY_PRINTER).writeValueAsString(document);
    }

    static Map<String, Object> parse(String json) {
        try {
            return fields(MAPPER.readValue(json, Object.class), "The document");
        } catch (JacksonException e) {
            throw invalid("This is not valid JSON", String.valueOf(e.getOriginalMessage()));
        }
    }

    /** @param builder an empty builder of the configuration */
    static <T> T fromMap(Map<String, Object> document, SdkPojo builder, Class<T> type) {
        return type.cast(build(document, builder, 0));
    }

    private static Object build(Map<String, Object> document, SdkPojo builder, int depth) {
        if (depth > MAX_DEPTH) {
            throw invalid("The document is nested too deeply", "Use the structure of the AWS CLI.");
        }
        List<String> known = builder.sdkFields().stream()
                .filter(field -> field.location() == MarshallLocation.PAYLOAD)
                .map(SdkField::memberName)
                .toList();
        for (String name : document.keySet()) {
            if (!known.contains(name)) {
                throw invalid("'" + name + "' is unknown here", "Use one of: " + String.join(", ", known) + ".");
            }
        }
        for (SdkField<?> field : builder.sdkFields()) {
            Object value = document.get(field.memberName());
            if (value != null) {
                field.set(builder, fromJson(value, field, depth));
            }
        }
        return ((Buildable) builder).build();
    }

    private static Object fromJson(Object value, SdkField<?> field, int depth) {
        MarshallingType<?> type = field.marshallingType();
        if (type == MarshallingType.SDK_POJO) {
            return build(fields(value, field.memberName()), field.constructor().get(), depth + 1);
        }
        if (type == MarshallingType.LIST) {
            if (!(value instanceof List<?> items)) {
                throw invalid("'" + field.memberName() + "' must be a list", "Write [ ... ].");
            }
            SdkField<?> member = field.getTrait(ListTrait.class).memberFieldInfo();
            List<Object> converted = new ArrayList<>();
            items.forEach(item -> converted.add(fromJson(item, member, depth + 1)));
            return converted;
        }
        try {
            Object converted = scalar(String.valueOf(value), type);
            if (converted != null) {
                return converted;
            }
        } catch (NumberFormatException | DateTimeParseException _) {
            throw invalid("'" + value + "' is no value for " + field.memberName(), "Write a number or a time.");
        }
        throw new IllegalStateException("the field " + field.memberName() + " has the unexpected type " + type);
    }

    private static @Nullable Object scalar(String text, MarshallingType<?> type) {
        if (type == MarshallingType.STRING) {
            return text;
        } else if (type == MarshallingType.INTEGER) {
            return Integer.valueOf(text);
        } else if (type == MarshallingType.LONG) {
            return Long.valueOf(text);
        } else if (type == MarshallingType.BOOLEAN) {
            return Boolean.valueOf(text);
        }
        return type == MarshallingType.INSTANT ? Instant.parse(text) : null;
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> fields(@Nullable Object value, String name) {
        if (value instanceof Map<?, ?> fields) {
            return (Map<String, Object>) fields;
        }
        throw invalid(name + " must be an object", "Write { ... }.");
    }

    private static ProblemException invalid(String title, String explanation) {
        return new ProblemException(HttpStatus.BAD_REQUEST, title, explanation);
    }
}
