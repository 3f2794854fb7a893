package dev.anvil.client.history;

import java.util.List;

/**
 * The result of a purge.
 *
 * @param versions the number of deleted versions, current and earlier ones
 * @param remainingBranches the first branches that still have another object with the key
 */
public record PurgeResult(long versions, List<String> remainingBranches) {

    public PurgeResult {
        remainingBranches = List.copyOf(remainingBranches);
    }
}
