package dev.anvil.catalogue.peer;

import dev.anvil.runtime.failure.ServiceFailure;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Validates free text from callers. PostgreSQL cannot store or compare NUL characters. */
public final class PostgresTextValidator {
    /** Searching a key for the delimiter can cost the product of their lengths, for thousands of keys per page. */
    private static final int MAX_DELIMITER_BYTES = 32;

    private PostgresTextValidator() {}

    public static String of(String what, String text) {
        if (text.indexOf('\0') >= 0) {
            throw ServiceFailure.invalid(what + " contains a null character");
        }
        return text;
    }

    /** Returns null for an empty text, which means in messages that the value is not set. */
    static @Nullable String orNull(String what, String text) {
        return text.isEmpty() ? null : of(what, text);
    }

    static String delimiter(String text) {
        if (text.getBytes(StandardCharsets.UTF_8).length > MAX_DELIMITER_BYTES) {
            throw ServiceFailure.invalid("the delimiter has more than " + MAX_DELIMITER_BYTES + " bytes");
        }
        return of("the delimiter", text);
    }
}
