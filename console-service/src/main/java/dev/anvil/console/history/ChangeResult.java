package dev.anvil.console.history;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.client.history.HistoryMessages;
import java.util.List;

/**
 * The result of restores, undeletions, an undo or a merge, for the script of a page.
 *
 * @param reversals the undos that take back these changes
 * @param pending whether the last change is not visible yet, and continues in the background
 * @param remaining the selected keys that the next request must contain
 */
record ChangeResult(long objects, long skipped, List<Reversal> reversals, boolean pending, List<String> remaining) {
    /** The parameters of the undo that takes back one change, and no other. */
    record Reversal(String prefix, String by, String since, String until) {
        static Reversal of(BucketChange change) {
            return new Reversal(
                    change.getPrefix(), change.getAuthor().getId(), change.getUndoAt(), change.getPublishedAt());
        }
    }

    static ChangeResult of(List<BucketChange> changes, List<String> remaining) {
        return new ChangeResult(
                changes.stream().mapToLong(HistoryMessages::objects).sum(),
                changes.stream().mapToLong(BucketChange::getSkipped).sum(),
                changes.stream()
                        .filter(change -> HistoryMessages.objects(change) > 0)
                        .map(Reversal::of)
                        .toList(),
                changes.stream().anyMatch(change -> !HistoryMessages.isVisible(change)),
                remaining);
    }
}
