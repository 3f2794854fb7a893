package dev.anvil.model;

import java.nio.charset.StandardCharsets;

/** The key of an object: any text of 1 to 1024 bytes in UTF-8, stored exactly as the client sent it. */
public record ObjectKey(String value) {
    public static final int MAX_BYTES = 1024;

    public ObjectKey {
        if (value.isEmpty()) {
            throw new IllegalArgumentException("an object key must not be empty");
        }
        // S3 allows U+0000, but PostgreSQL's type text cannot store it.
        if (value.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("an object key cannot contain the character U+0000");
        }
        if (!isWithinLimit(value)) {
            throw new IllegalArgumentException("an object key has at most " + MAX_BYTES + " bytes of UTF-8");
        }
    }

    public static boolean isWithinLimit(String candidate) {
        // A char has at most three bytes in UTF-8.
        return candidate.length() <= MAX_BYTES / 3
                || candidate.length() <= MAX_BYTES && candidate.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
    }

    @Override
    public String toString() {
        return value;
    }
}
