package dev.anvil.client.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.api.v1.Difference;
import dev.anvil.api.v1.Difference.Kind;
import dev.anvil.api.v1.Differences;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class DifferencePagesTest {
    private static final Map<String, Differences> PAGES = Map.of(
            "", page("2", difference("a", Kind.ADDED, 10, false), difference("b", Kind.DELETED, 5, false)),
            "2", page("3"),
            "3", page("", difference("c", Kind.REPLACED, 100, true)));

    private final DifferencePages pages = new DifferencePages(token -> Objects.requireNonNull(PAGES.get(token)));

    private static Differences page(String next, Difference... differences) {
        return Differences.newBuilder()
                .addAllDifferences(List.of(differences))
                .setNextPageToken(next)
                .build();
    }

    private static Difference difference(String key, Kind kind, long size, boolean conflict) {
        return Difference.newBuilder()
                .setKey(key)
                .setKind(kind)
                .setSize(size)
                .setConflict(conflict)
                .build();
    }

    @Test
    void totalsIncludeAllPagesAndConflictsAreListedFirst() {
        assertThat(pages.summarize(2, _ -> true))
                .isEqualTo(new DifferencePages.Summary(
                        1,
                        1,
                        1,
                        110,
                        5,
                        1,
                        0,
                        0,
                        0,
                        List.of(
                                Difference.newBuilder()
                                        .setKey("c")
                                        .setKind(Difference.Kind.REPLACED)
                                        .setSize(100)
                                        .setConflict(true)
                                        .build(),
                                Difference.newBuilder()
                                        .setKey("a")
                                        .setKind(Difference.Kind.ADDED)
                                        .setSize(10)
                                        .build()),
                        true));
    }

    @Test
    void summaryOfTheFirstPagesIsIncomplete() {
        DifferencePages.Summary summary = pages.summarize(10, _ -> false);
        assertThat(summary.objects()).isEqualTo(2);
        assertThat(summary.complete()).isFalse();
    }
}
