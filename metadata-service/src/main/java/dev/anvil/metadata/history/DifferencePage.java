package dev.anvil.metadata.history;

import dev.anvil.model.Author;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Differences between two states of buckets, in the order of their keys.
 *
 * @param next the least key of the next page, or null at the end
 */
public record DifferencePage(
        List<Difference> differences, @Nullable String next) {
    /** Named as in the SQL functions and in the contract. */
    public enum Kind {
        ADDED,
        REPLACED,
        DELETED
    }

    /**
     * The size is that in the second state, or in the first one if the object is deleted. Only undos and undeletions
     * have the author and the time of the last edit.
     */
    public record Difference(
            String key,
            Kind kind,
            long size,
            boolean conflict,
            boolean encryptionRefused,
            boolean grantsRemoved,
            @Nullable Author author,
            @Nullable Instant edited) {}
}
