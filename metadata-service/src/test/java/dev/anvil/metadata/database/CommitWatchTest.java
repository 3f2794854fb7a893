package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommitWatchTest {
    @Test
    void repeatsWorkOnlyAfterAFailureOrACommitInEitherDatabase() {
        CommitWatch watch = new CommitWatch();
        List<String> runs = new ArrayList<>();
        assertThatIllegalStateException()
                .isThrownBy(() -> watch.runIfChanged(List.of("1", "1"), () -> {
                    throw new IllegalStateException();
                }));

        watch.runIfChanged(List.of("1", "1"), () -> runs.add("after the failure"));
        watch.runIfChanged(List.of("1", "1"), () -> runs.add("idle"));
        watch.runIfChanged(List.of("1", "2"), () -> runs.add("after a commit"));

        assertThat(runs).containsExactly("after the failure", "after a commit");
    }
}
