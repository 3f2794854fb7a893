package dev.anvil.console.history;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.client.history.HistoryMessages;
import java.util.List;

/**
 * The result of restores, undeletions or a merge, for the script of a page.
 *
 * @param undoAt the point in time before the first change; empty if nothing has changed
 * @param pending whether the last change is not visible yet, and continues in the background
 * @param remaining the selected keys that the next request must contain
 */
record ChangeResult(long objects, String undoAt, boolean pending, List<String> remaining) {
    static ChangeResult of(List<BucketChange> changes, List<String> remaining) {
        return new ChangeResult(
                changes.stream().mapToLong(HistoryMessages::objects).sum(),
                changes.stream()
                        .filter(change -> HistoryMessages.objects(change) > 0)
                        .map(BucketChange::getUndoAt)
                        .findFirst()
                        .orElse(""),
                changes.stream().anyMatch(change -> !HistoryMessages.isVisible(change)),
                remaining);
    }
}
