package dev.anvil.client.history;

import dev.anvil.api.v1.FindFilter;
import dev.anvil.client.SizeLimitParser;

/** Reads the values of a {@link FindFilter} as people write them. */
public final class FindFilters {
    private FindFilters() {}

    /** Parses {@code NAME=VALUE}, or {@code NAME} for any value. */
    public static FindFilter.Entry entry(String text) {
        String[] parts = text.split("=", 2);
        FindFilter.Entry.Builder entry = FindFilter.Entry.newBuilder().setName(parts[0]);
        return (parts.length == 1 ? entry : entry.setValue(parts[1])).build();
    }

    public static long size(String text) {
        try {
            return SizeLimitParser.parse(text).orElseThrow(IllegalArgumentException::new);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'" + text + "' is not a size: write for example 500, 20MB or 1GiB", e);
        }
    }
}
