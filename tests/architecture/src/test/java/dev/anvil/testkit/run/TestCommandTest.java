package dev.anvil.testkit.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import dev.anvil.testkit.run.Result.Outcome;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdict of {@code anvil test}, in a project of one module, with a script in the place of Maven. */
@RunsIn(Level.CI)
class TestCommandTest {
    private static final Result PASSED = new Result("StoreIT#reads", "", Outcome.PASSED, false, "");
    private static final Result FAILED = new Result("StoreIT#writes", "[2] 17", Outcome.FAILED, false, "lost\n\tat a");
    private static final Result SKIPPED = new Result("StoreIT#syncs", "", Outcome.SKIPPED, false, "no rclone");
    private static final Result TOO_SLOW = new Result("StoreIT#hurries", "", Outcome.FAILED, true, "took 3 s");
    private static final Result IN_TIME = new Result("StoreIT#hurries", "", Outcome.PASSED, true, "");

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private int plannedCalls;

    @TempDir
    Path root;

    @BeforeEach
    void createProject() throws IOException {
        write("pom.xml", "<module>store</module>");
        write("store/pom.xml", "</parent><artifactId>anvil-store</artifactId>");
        write("store/src/test/java/StoreIT.java", "class StoreIT {}");
        write("tests/kit/prepare", "#!/bin/sh\necho -Dprepared=$1\n");
        write("mvn", """
                #!/bin/sh
                echo "$*" >> calls
                for option; do case $option in -Danvil.results=*) results=${option#*=}/store ;; esac; done
                mkdir -p "$results"
                . ./call-$(($(wc -l < calls)))
                """);
    }

    @Test
    void printsTheSeedFirstAndTheCountLast() throws Exception {
        mavenReports(PASSED, SKIPPED);

        assertThat(run("--seed", "7")).isTrue();

        assertThat(output())
                .startsWith("Seed 7\n")
                .containsPattern("store +1 passed, 0 failed, 1 skipped")
                .contains("SKIPPED StoreIT#syncs: no rclone")
                .endsWith("\n1 passed, 0 failed, 1 skipped\n");
        assertThat(calls()).singleElement().asString().contains("-Danvil.seed=7", "-Danvil.levels=quick ");
    }

    @Test
    void aFailedTestIsShownWithItsCommandAndNotRepeated() throws Exception {
        mavenReports(PASSED, FAILED, TOO_SLOW);

        assertThat(run("--seed", "7")).isFalse();

        assertThat(output())
                .contains("FAILED StoreIT#writes [2] 17\n    lost\n", "./anvil test 'StoreIT#writes' --seed 7")
                .endsWith("\n1 passed, 2 failed, 0 skipped\n");
        assertThat(calls()).hasSize(1);
    }

    @Test
    void aTimingSensitiveTestIsRepeatedAloneWithTheSameSeedAndListed() throws Exception {
        mavenReports(PASSED, TOO_SLOW);
        mavenReports(IN_TIME);

        assertThat(run("--seed", "7")).isTrue();

        assertThat(calls().get(1)).contains("-Danvil.seed=7", "-Dit.test=StoreIT#hurries ");
        assertThat(output()).contains("REPEATED StoreIT#hurries").endsWith("\n2 passed, 0 failed, 0 skipped\n");
    }

    @Test
    void thereIsNoThirdAttempt() throws Exception {
        mavenReports(TOO_SLOW);
        mavenReports(TOO_SLOW);

        assertThat(run()).isFalse();
        assertThat(calls()).hasSize(2);
    }

    @Test
    void aFailureRemainsIfItsTestDidNotRunAgain() throws Exception {
        mavenReports(TOO_SLOW);
        mavenReports(PASSED);

        assertThat(run()).isFalse();
    }

    @Test
    void aSkippedTestFailsAStrictRun() throws Exception {
        mavenReports(PASSED, SKIPPED);

        assertThat(run("--strict")).isFalse();
        assertThat(calls().getFirst()).doesNotContain("quick-build");
    }

    @Test
    void aBuildThatFailsAfterTestsHavePassedFailsTheRun() throws Exception {
        maven("echo '[ERROR] The forked VM terminated'; exit 1", PASSED);

        assertThat(run()).isFalse();
        assertThat(output()).contains("The forked VM terminated").endsWith("see ERROR above\n");
    }

    @Test
    void aFailureThatOnlyMavenHasSeenFailsTheRun() throws Exception {
        maven("echo '[ERROR] Tests run: 2, Failures: 0, Errors: 1'", PASSED);

        assertThat(run()).isFalse();
    }

    @Test
    void aRunWithoutTestsFails() throws Exception {
        mavenReports();

        assertThat(run()).isFalse();
    }

    @Test
    void aNameThatSelectsNoTestFailsTheRun() throws Exception {
        mavenReports(PASSED);

        assertThat(run("StoreIT", "StoreIT#rea*", "StoreIT#raeds")).isFalse();
        assertThat(output()).contains("named.log\n    StoreIT#raeds\n\n");
    }

    @Test
    void aModuleThatRunsNoTestFailsTheRun() throws Exception {
        write("pom.xml", "<module>store</module><module>cache</module>");
        write("cache/pom.xml", "</parent><artifactId>cache</artifactId>");
        write("cache/src/test/java/CacheTest.java", "class CacheTest {}");
        mavenReports(PASSED);

        assertThat(run()).isFalse();
        assertThat(output()).contains("quick.log\n    cache\n");
    }

    @Test
    void theLongChecksContinueAfterAPartHasFailed() throws Exception {
        mavenReports(FAILED);
        mavenReports(PASSED);

        assertThat(run("--long", "models", "drives", "StoreIT", "--seed", "7")).isFalse();

        assertThat(calls().get(0)).contains("-Dprepared=models").contains(Level.MODELS.options());
        assertThat(calls().get(1)).contains("-Dprepared=drives", "-Danvil.levels=drives");
        assertThat(output()).contains("./anvil test --long models 'StoreIT#writes' --seed 7");
    }

    @Test
    void resumedLongChecksRunOnlyThePartsThatHaveNotPassedOnThisCode() throws Exception {
        String first = commitLongChecks();
        mavenReports(PASSED);
        mavenReports(FAILED);
        assertThat(run("--long", "models", "drives", "--seed", "7")).isFalse();
        write("CHANGELOG.md", "The models have passed.");
        commit();
        assertThat(status())
                .containsPattern("models +" + first + " .* passed on this code")
                .containsPattern("drives +- .* FAILED on " + first + " with --seed 7")
                .containsPattern("kills +- .* no run is recorded");

        mavenReports(PASSED);
        assertThat(run("--long", "models", "drives", "--resume")).isTrue();
        assertThat(calls()).hasSize(3).last().asString().contains("-Danvil.levels=drives");
        assertThat(status()).doesNotContain("FAILED");

        write("store/Store.java", "");
        assertThat(status()).doesNotContain("passed on this code");
        commit();
        assertThat(status()).containsPattern("models +" + first + " .* the code has changed since");
    }

    @Test
    void aPartThatFailsWithAnotherSeedIsResumed() throws Exception {
        commitLongChecks();
        mavenReports(PASSED);
        mavenReports(FAILED);
        mavenReports(FAILED);

        assertThat(run("--long", "models")).isTrue();
        assertThat(run("--long", "models")).isFalse();
        assertThat(run("--long", "models", "--resume")).isFalse();
    }

    @Test
    void onlyAWholePartOnCommittedCodeIsRecorded() throws Exception {
        commitLongChecks();
        mavenReports(PASSED);
        mavenReports(PASSED);
        maven("touch store/EditedMeanwhile.java", PASSED);

        assertThat(run("--long", "models", "StoreIT#reads")).isTrue();
        assertThat(run("--long", "models", "-Danvil.simulations=1")).isTrue();
        assertThat(run("--long", "models")).isTrue();

        assertThat(status()).containsPattern("models +- .* no run is recorded");
    }

    @Test
    void theRulesIncludeTheFormattingOfEveryModuleAndBuildNoJars() throws Exception {
        write("pom.xml", "<module>store</module><module>cache</module>");
        write("cache/pom.xml", "</parent><artifactId>cache</artifactId>");
        writeTestOf("Level.RULES");
        mavenReports(PASSED);

        assertThat(run("--rules")).isTrue();
        assertThat(calls().getFirst())
                .startsWith("test ")
                .contains("--projects=store,cache", "spotless.check.skip=false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"store", "tests/cluster"})
    void aFailureOnEitherSideFailsTheTestsThatRunSideBySide(String failing) throws Exception {
        write("pom.xml", "<module>store</module><module>tests/cluster</module>");
        writeTestOf("Level.CI");
        write("tests/cluster/pom.xml", "</parent><artifactId>cluster</artifactId>");
        write(
                "tests/cluster/src/test/java/ClusterIT.java",
                Files.readString(root.resolve("store/src/test/java/StoreIT.java")));
        for (String module : List.of("store", "tests/cluster")) {
            write(module + "/results", (module.equals(failing) ? FAILED : PASSED).toLine());
        }
        write("mvn", """
                #!/bin/sh
                [ $1 != package ] || exit 0
                for option; do
                  case $option in -Danvil.results=*) to=${option#*=} ;; --projects=*) module=${option#*=} ;; esac
                done
                install -D -t "$to/$module" "$module/results"
                """);

        assertThat(run("--ci")).isFalse();
        assertThat(output()).endsWith("\n1 passed, 1 failed, 0 skipped\n");
    }

    @Test
    void printsTheSlowestClassesFirst() throws Exception {
        maven("printf 'Time elapsed: %s s -- in a.%s\\n' 12.5 StoreIT 0.3 FastTest 61.0 CacheIT", PASSED);

        assertThat(run()).isTrue();
        assertThat(output()).contains("The slowest classes:\n  1:01  CacheIT\n  0:12  StoreIT\n\n");
    }

    @Test
    void aFailedPreparationFailsTheRun() throws Exception {
        write("tests/kit/prepare", "#!/bin/sh\necho no podman; exit 1\n");

        assertThat(run("--long", "images")).isFalse();
        assertThat(output()).contains("no podman");
    }

    @Test
    void onlyTheLongChecksDrawANewSeed() {
        assertThat(seedOf("--ci")).isEqualTo(seedOf("--strict"));
        assertThat(Stream.generate(() -> seedOf("--long")).limit(5).distinct()).hasSizeGreaterThan(1);
    }

    @Test
    void aMisspeltNameIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> run("StorIT")).withMessageContaining("StorIT");
        assertThatIllegalArgumentException().isThrownBy(() -> run("--long", "drive"));
    }

    private void writeTestOf(String levels) throws IOException {
        write("store/src/test/java/StoreIT.java", "@%s({%s}) class StoreIT {}".formatted("RunsIn", levels));
    }

    private String commitLongChecks() throws IOException {
        writeTestOf("Level.MODELS, Level.DRIVES");
        write(".gitignore", "target\ncall*\nresults-*\n");
        return commit();
    }

    private String commit() {
        String script = """
                git -c init.defaultBranch=main init -q && git add -A &&
                git -c user.name=Test -c user.email=test@example.com -c commit.gpgsign=false commit -qm change &&
                git rev-parse --short=12 HEAD""";
        return new Tool(root, Map.of())
                .run("sh", "-c", script)
                .succeeded()
                .output()
                .strip();
    }

    private String status() throws IOException, InterruptedException {
        output.reset();
        assertThat(run("--long", "--status")).isTrue();
        return output();
    }

    private static long seedOf(String argument) {
        return Options.parse(List.of(argument)).seed();
    }

    private void mavenReports(Result... results) throws IOException {
        maven("echo '[INFO] --- failsafe:3:verify (default) @ anvil-store ---'", results);
    }

    private void maven(String script, Result... results) throws IOException {
        int call = ++plannedCalls;
        write("results-" + call, Stream.of(results).map(Result::toLine).collect(Collectors.joining()));
        write("call-" + call, "cp results-" + call + " \"$results\"\n" + script + "\n");
    }

    private boolean run(String... arguments) throws IOException, InterruptedException {
        Options options = Options.parse(List.of(arguments));
        return new TestCommand(root, root + "/mvn", options, new PrintStream(output, true, UTF_8)).run();
    }

    private String output() {
        return output.toString(UTF_8);
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(root.resolve("calls"));
    }

    private void write(String name, String content) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
