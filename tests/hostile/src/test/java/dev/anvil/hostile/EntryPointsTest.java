package dev.anvil.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

@RunsIn(Level.CI)
class EntryPointsTest {
    private static final List<String> PATTERNS = Arrays.stream(Scenario.values())
            .flatMap(scenario -> scenario.entryPoints().stream())
            .toList();

    private static final Set<String> ENTRY_POINTS = EntryPoints.all();

    /** The attacked instance has no other nodes, and so lacks this service. InterNodeGrpcServerTest attacks it. */
    private static final String ONLY_IN_CLUSTERS = "grpc anvil.failover.v1.FailoverService";

    @Test
    void allKindsOfEntryPointsAreFound() {
        assertThat(ENTRY_POINTS)
                .contains(
                        "s3 PostObject",
                        "http WebsiteRequestProcessor",
                        "query StsApi",
                        "grpc anvil.v1.ObjectService",
                        "grpc anvil.storage.v1.ShardService",
                        "console session.SignInController",
                        "port HTTP_BIND_ADDR",
                        "port ANVIL_CONSOLE_PORT");
    }

    @Test
    void everyEntryPointIsAttacked() {
        assertThat(ENTRY_POINTS)
                .filteredOn(
                        entryPoint -> PATTERNS.stream().noneMatch(pattern -> EntryPoints.matches(pattern, entryPoint)))
                .as("entry points without an attack: add them to the scenario in Scenario.java that attacks what they"
                        + " keep for clients, or write one")
                .containsExactly(ONLY_IN_CLUSTERS);
    }

    @Test
    void scenariosNameOnlyEntryPointsThatExist() {
        assertThat(PATTERNS)
                .allSatisfy(pattern -> assertThat(ENTRY_POINTS)
                        .as(pattern)
                        .anyMatch(entryPoint -> EntryPoints.matches(pattern, entryPoint)));
    }

    @Test
    void everyScenarioIsDocumented() throws IOException {
        Path document = Path.of(System.getProperty("basedir", "."), "..", "..", "docs", "operations", "security.md");
        String text = Files.readString(document);
        assertThat(Scenario.values())
                .filteredOn(scenario -> !text.contains("`" + scenario + "`"))
                .as("scenarios that are missing in security.md")
                .isEmpty();
    }
}
