package dev.anvil.client.history;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a purge.
 *
 * @param versions the number of deleted versions, current and earlier ones
 * @param remainingBranches the first branches that still have another object with the key
 * @param wipedBy when the bytes have left the drives that are up; null while the deletion of shards is halted
 */
public record PurgeResult(
        long versions,
        List<String> remainingBranches,
        @Nullable Instant wipedBy) {

    public PurgeResult {
        remainingBranches = List.copyOf(remainingBranches);
    }
}
