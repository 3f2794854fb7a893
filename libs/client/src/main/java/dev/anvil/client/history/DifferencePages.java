package dev.anvil.client.history;

import dev.anvil.api.v1.DiffRequest;
import dev.anvil.api.v1.Difference;
import dev.anvil.api.v1.Differences;
import dev.anvil.api.v1.HistoryServiceGrpc.HistoryServiceBlockingStub;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/** The differences between two states, which the server returns page by page. */
public final class DifferencePages {
    private final Function<String, Differences> pages;
    private final boolean skipsConflicts;

    /** @param pages returns the page for a token; the first token is empty */
    DifferencePages(Function<String, Differences> pages) {
        this(pages, false);
    }

    /** @param skipsConflicts whether objects with a conflict stay as they are, and so count in no other total */
    DifferencePages(Function<String, Differences> pages, boolean skipsConflicts) {
        this.pages = pages;
        this.skipsConflicts = skipsConflicts;
    }

    public static DifferencePages of(HistoryServiceBlockingStub server, DiffRequest request) {
        return new DifferencePages(
                token -> server.diff(request.toBuilder().setPageToken(token).build()));
    }

    /**
     * The totals of a comparison, and its first differences.
     *
     * @param bytes the size of the added objects and of those that replace others
     * @param skipped the conflicts of an undo, which are not among the {@link #objects}
     * @param differences those that stop the change, then the others, each in the order of their keys
     * @param complete whether the totals include all pages
     */
    public record Summary(
            long added,
            long replaced,
            long deleted,
            long bytes,
            long deletedBytes,
            long conflicts,
            long skipped,
            long encryptionRefused,
            long grantsRemoved,
            List<Difference> differences,
            boolean complete) {
        public Summary {
            differences = List.copyOf(differences);
        }

        public long objects() {
            return added + replaced + deleted;
        }

        /** Returns the number of differences that are counted but not listed. */
        public long omitted() {
            return objects() + skipped - differences.size();
        }
    }

    /**
     * Reads the pages, and keeps only a limited number of their differences.
     *
     * @param maxListed the number of differences to keep; those that stop the change are kept first
     * @param proceed gets the number of differences so far before each further page, and returns whether to read it
     */
    public Summary summarize(int maxListed, LongPredicate proceed) {
        long added = 0;
        long replaced = 0;
        long deleted = 0;
        long bytes = 0;
        long deletedBytes = 0;
        long conflicts = 0;
        long encryptionRefused = 0;
        long grantsRemoved = 0;
        List<Difference> conflicting = new ArrayList<>();
        List<Difference> others = new ArrayList<>();
        String token = "";
        do {
            Differences page = pages.apply(token);
            for (Difference difference : page.getDifferencesList()) {
                List<Difference> listed =
                        difference.getConflict() || difference.getEncryptionRefused() ? conflicting : others;
                if (listed.size() < maxListed) {
                    listed.add(difference);
                }
                conflicts += difference.getConflict() ? 1 : 0;
                if (skipsConflicts && difference.getConflict()) {
                    continue;
                }
                switch (difference.getKind()) {
                    case ADDED -> added++;
                    case REPLACED, KIND_UNSPECIFIED, UNRECOGNIZED -> replaced++;
                    case DELETED -> deleted++;
                }
                if (difference.getKind() == Difference.Kind.DELETED) {
                    deletedBytes += difference.getSize();
                } else {
                    bytes += difference.getSize();
                }
                encryptionRefused += difference.getEncryptionRefused() ? 1 : 0;
                grantsRemoved += difference.getGrantsRemoved() ? 1 : 0;
            }
            token = page.getNextPageToken();
        } while (!token.isEmpty() && proceed.test(added + replaced + deleted));
        return new Summary(
                added,
                replaced,
                deleted,
                bytes,
                deletedBytes,
                conflicts,
                skipsConflicts ? conflicts : 0,
                encryptionRefused,
                grantsRemoved,
                Stream.concat(conflicting.stream(), others.stream())
                        .limit(maxListed)
                        .toList(),
                token.isEmpty());
    }
}
