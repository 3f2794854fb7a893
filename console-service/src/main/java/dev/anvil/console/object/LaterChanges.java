package dev.anvil.console.object;

import dev.anvil.api.v1.DiffRequest;
import dev.anvil.api.v1.Difference;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import dev.anvil.client.history.DifferencePages;
import dev.anvil.model.PointInTime;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What has happened to the files of a folder since the point in time that is shown. Only one page of differences is
 * read, so that the slider stays quick.
 *
 * @param complete whether all differences are included
 */
public record LaterChanges(NavigableMap<String, Difference.Kind> kinds, boolean complete) {
    static final LaterChanges NONE = new LaterChanges(Collections.emptyNavigableMap(), true);

    static LaterChanges of(Folder folder, PointInTime at, HistoryServiceBlockingStub history) {
        DifferencePages.Summary page = DifferencePages.of(
                        history,
                        DiffRequest.newBuilder()
                                .setBucket(folder.bucket())
                                .setAt(at.toString())
                                .setPrefix(folder.prefix())
                                .build())
                .summarize(Integer.MAX_VALUE, _ -> false);
        NavigableMap<String, Difference.Kind> kinds = new TreeMap<>();
        page.differences().forEach(difference -> kinds.put(difference.getKey(), difference.getKind()));
        return new LaterChanges(kinds, page.complete());
    }

    /** Returns the note for a row, or null if no change is known. */
    public @Nullable String noteFor(ListingEntry entry) {
        if (entry.isFolder()) {
            String next = kinds.ceilingKey(entry.key());
            return next != null && next.startsWith(entry.key()) ? "Changed since then" : null;
        }
        Difference.Kind kind = kinds.get(entry.key());
        if (kind == null) {
            return null;
        }
        return kind == Difference.Kind.DELETED ? "Deleted since then" : "Replaced since then";
    }
}
