package dev.anvil.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every test belongs to a level that runs it. */
@RunsIn(Level.RULES)
class LevelsTest {
    /** Besides the benchmarks: one creates the images for the documents, and two need a Kubernetes cluster. */
    private static final Set<String> TOOLS = Set.of("ScreenshotsIT", "PodsIT", "ThreePodsIT");

    private static final Pattern CITED_TEST = Pattern.compile("\\b[A-Z]\\w*[a-z]\\w*(?:Test|IT)\\b");
    private static final Path ROOT = Checkout.root();
    private static final List<Source> SOURCES = Sources.all().stream()
            .filter(file -> file.toString().contains("/src/test/"))
            .map(Source::read)
            .toList();

    @Test
    void classesWithTestsHaveNamesThatMavenRuns() {
        assertThat(sourcesWith("^ +@(Test|\\w+Test|TestFactory|TestTemplate)\\b"))
                .filteredOn(source -> !source.contains("^(public )?(abstract class|interface) "))
                .extracting(Source::name)
                .hasSizeGreaterThan(400)
                .allMatch(name -> name.matches("\\w+(Test|IT)"), "ends with Test or IT");
    }

    /** Maven leaves out static nested classes. {@code ResultRecorderTest} runs its examples itself. */
    @Test
    void noTestIsInANestedClass() {
        assertThat(sourcesWith("^ {8,}@(Test|\\w+Test|TestFactory|TestTemplate)\\b"))
                .extracting(Source::name)
                .containsExactly("ResultRecorderTest");
    }

    @Test
    void everyModuleWithTestsIsBuilt() throws IOException {
        String pom = Files.readString(ROOT.resolve("pom.xml"));
        assertThat(SOURCES.stream().map(Source::module).distinct())
                .allMatch(module -> pom.contains("<module>" + module + "</module>"), "is a module in pom.xml");
    }

    @Test
    void onlyItsLevelDecidesWhetherATestRuns() {
        assertThat(sourcesWith("^ *@(Disabled\\w*|EnabledIf\\w*|Tag)\\b|^ *@RunsIn\\(\\{}\\)"))
                .as("tests that are disabled or selected by something other than a level")
                .isEmpty();
    }

    @Test
    void mavenNeitherExcludesNorRepeatsTests() {
        assertThat(Stream.concat(Stream.of(""), SOURCES.stream().map(Source::module))
                        .distinct()
                        .map(module -> Source.read(ROOT.resolve(module).resolve("pom.xml"))))
                .noneMatch(pom -> pom.contains("rerunFailingTests|[gG]roups>|skipTests|skipITs|testFailureIgnore"));
    }

    @Test
    void onlyBenchmarksAndToolsAreRunByHand() {
        assertThat(testsOf(Level.BY_HAND))
                .extracting(Source::name)
                .allMatch(name -> name.matches("\\w+Speed(Test|IT)") || TOOLS.contains(name));
    }

    @Test
    void everyLimitOfLatencyIsJudgedInALongCheck() {
        assertThat(sourcesWith("\\bLatency\\.assertAtMost"))
                .isNotEmpty()
                .isSubsetOf(Level.longParts().stream()
                        .flatMap(part -> testsOf(part).stream())
                        .toList());
    }

    @Test
    void everyLongPartHasTests() {
        assertThat(Level.longParts()).noneMatch(part -> testsOf(part).isEmpty());
    }

    @Test
    void testsOfInvariantsExistAndRun() throws IOException {
        StringBuilder invariants = new StringBuilder(Files.readString(ROOT.resolve("docs/INVARIANTS.md")));
        for (Path file : Sources.all()) {
            if (file.endsWith("package-info.java")) {
                invariants.append(Files.readString(file));
            }
        }
        Set<String> cited = CITED_TEST
                .matcher(invariants)
                .results()
                .map(match -> match.group())
                .collect(Collectors.toSet());
        List<Source> byHand = testsOf(Level.BY_HAND);
        Set<String> running = SOURCES.stream()
                .filter(source -> !byHand.contains(source))
                .map(Source::name)
                .collect(Collectors.toSet());
        assertThat(cited).hasSizeGreaterThan(50);
        assertThat(cited)
                .filteredOn(name -> !running.contains(name))
                .as("tests of invariants that no level runs")
                .isEmpty();
    }

    private static List<Source> testsOf(Level level) {
        return sourcesWith("^ *@RunsIn\\([^)]*\\b" + level.name() + "\\b");
    }

    private static List<Source> sourcesWith(String regex) {
        return SOURCES.stream().filter(source -> source.contains(regex)).toList();
    }

    private record Source(Path file, String text) {
        static Source read(Path file) {
            try {
                return new Source(ROOT.relativize(file), Files.readString(file));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        String name() {
            return file.getFileName().toString().replace(".java", "");
        }

        String module() {
            return file.toString().replaceFirst("/src/test/.*", "");
        }

        boolean contains(String regex) {
            return Pattern.compile(regex, Pattern.MULTILINE).matcher(text).find();
        }

        @Override
        public String toString() {
            return file.toString();
        }
    }
}
