package dev.anvil.testkit.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.LevelFilter;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.TimingSensitive;
import dev.anvil.testkit.TooSlow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the examples below with JUnit. Maven does not run static nested classes itself. */
@RunsIn(Level.CI)
class ResultRecorderTest {
    @TempDir
    Path folder;

    @Test
    void recordsEveryOutcomeOfTheSelectedLevel() throws IOException {
        assertThat(run(Examples.class, Level.CI))
                .containsExactlyInAnyOrder(
                        "Examples#failsOnce [1] 1 PASSED",
                        "Examples#failsOnce [2] 2 FAILED",
                        "Examples#isLate FAILED",
                        "Examples#hurriesAndIsLate FAILED, may be repeated",
                        "Examples#hurriesAndIsWrong FAILED",
                        "Examples#needsATool SKIPPED");
    }

    @Test
    void leavesOutTheTestsOfOtherLevels() throws IOException {
        assertThat(run(Examples.class, Level.QUICK)).isEmpty();
    }

    @Test
    void recordsAClassThatCannotStart() throws IOException {
        assertThat(run(Broken.class, Level.CI)).containsExactly("Broken FAILED");
    }

    private List<String> run(Class<?> examples, Level level) throws IOException {
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .enablePostDiscoveryFilterAutoRegistration(false)
                        .addPostDiscoveryFilters(new LevelFilter(List.of(level)))
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(examples))
                                .build(),
                        new ResultRecorder(Optional.of(folder)));
        return Result.readAll(folder).stream()
                .map(result -> result.title().replace("ResultRecorderTest$", "").replace("number = ", "") + " "
                        + result.outcome() + (result.mayBeRepeated() ? ", may be repeated" : ""))
                .toList();
    }

    static class Examples {
        @ParameterizedTest
        @ValueSource(ints = {1, 2})
        void failsOnce(int number) {
            assertThat(number).isOne();
        }

        @Test
        @TimingSensitive("an example")
        void hurriesAndIsLate() {
            isLate();
        }

        @Test
        @TimingSensitive("an example")
        void hurriesAndIsWrong() throws Exception {
            TooSlow.runWithin(Duration.ofHours(1), () -> failsOnce(2));
        }

        @Test
        void isLate() {
            TooSlow.assertAtMost("An example", Duration.ofSeconds(2), Duration.ofSeconds(1));
        }

        @Test
        void needsATool() {
            abort("not installed");
        }
    }

    static class Broken {
        @BeforeAll
        static void start() {
            throw new IllegalStateException("no server");
        }

        @Test
        void neverRuns() {}
    }
}
