package dev.anvil.console.history;

import dev.anvil.client.history.BucketChangeInfo;
import java.util.List;

/**
 * The result of restores, undeletions or a merge, for the script of a page.
 *
 * @param undoAt the point in time before the first change; empty if nothing has changed
 * @param pending whether the last change is not visible yet, and continues in the background
 * @param remaining the selected keys that the next request must contain
 */
record RestoreOrMergeResult(long objects, String undoAt, boolean pending, List<String> remaining) {
    static RestoreOrMergeResult of(List<BucketChangeInfo> changes, List<String> remaining) {
        return new RestoreOrMergeResult(
                changes.stream().mapToLong(BucketChangeInfo::objects).sum(),
                changes.stream()
                        .filter(change -> change.objects() > 0)
                        .map(BucketChangeInfo::undoAt)
                        .findFirst()
                        .orElse(""),
                changes.stream().anyMatch(change -> !change.isVisible()),
                remaining);
    }
}
