package dev.anvil.gateway.protocol.s3.header;

import dev.anvil.model.ETag;
import java.util.Arrays;

/** Parses entity tags: with or without quotes, weak or strong, one or several, or an asterisk, which matches any. */
public final class EntityTagParser {
    private static final String ANY = "*";

    private EntityTagParser() {}

    static boolean matches(String field, ETag tag) {
        return Arrays.stream(field.split(",", -1))
                .map(EntityTagParser::unquote)
                .anyMatch(value -> value.equals(ANY) || value.equals(tag.value()));
    }

    /** Returns a single tag in the format of the catalogue. */
    public static String unquote(String field) {
        String text = field.strip();
        if (text.startsWith("W/")) {
            text = text.substring(2);
        }
        return text.length() >= 2 && text.startsWith("\"") && text.endsWith("\"")
                ? text.substring(1, text.length() - 1)
                : text;
    }
}
