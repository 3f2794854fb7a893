package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.marcnuri.helm.Helm;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Installs each package of {@code target/release} on a Debian without Java, and starts it as a new user would. Requires
 * root, debootstrap and the result of {@code anvil package}.
 */
@RunsIn(Level.PACKAGES)
class PackagesIT {
    private static final Path RELEASE = DeployFolder.root().resolveSibling("target/release");
    private static final Path SCRIPTS = Path.of("src/test/resources/packages").toAbsolutePath();
    private static final Path TARGET = Path.of("target").toAbsolutePath();

    /** Is kept for further runs. */
    private static final Path DEBIAN = TARGET.resolve("debian");

    private final Path root = TARGET.resolve("packages-it");

    private void createSystem() throws IOException, InterruptedException {
        if (!Files.exists(DEBIAN)) {
            Path unfinished = TARGET.resolve("debian-unfinished");
            Commands.run("rm", "-rf", unfinished.toString());
            Commands.run(
                    "debootstrap",
                    "--variant=minbase",
                    "--include=systemd,systemd-sysv,curl,openssl,rpm",
                    "bookworm",
                    unfinished.toString());
            Files.move(unfinished, DEBIAN);
        }
        deleteSystem();
        Commands.run("cp", "-a", DEBIAN.toString(), root.toString());
    }

    @AfterEach
    void deleteSystem() throws IOException, InterruptedException {
        Commands.run("rm", "-rf", root.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"archive.sh", "installer.sh", "deb.sh", "rpm.sh", "join.sh"})
    void packageCanBeInstalledAndUsed(String script) throws IOException, InterruptedException {
        runOnNewSystem(script);
    }

    @Test
    void serviceUsesDisksHttpsSettingsAndAManifest() throws IOException, InterruptedException {
        runOnNewSystem("operations.sh");
    }

    private void runOnNewSystem(String script) throws IOException, InterruptedException {
        createSystem();
        String output = Commands.run(
                SCRIPTS.resolve("boot").toString(),
                root.toString(),
                RELEASE.toString(),
                SCRIPTS.resolve(script).toString());
        output.lines()
                .filter(line -> line.matches(" +[0-9.]+ s {2}.*"))
                .forEach(line -> System.out.println(script + line));
    }

    @Test
    void packagedChartContainsTheAlertsAndDashboards() throws IOException {
        try (FakeKubernetes _ = FakeKubernetes.start();
                DirectoryStream<Path> charts = Files.newDirectoryStream(RELEASE, "anvil-chart-*.tgz")) {
            assertThat(new Helm(charts.iterator().next())
                            .template()
                            .withName("anvil")
                            .withNamespace("s3")
                            .withKubeVersion("1.31.0")
                            .set("image.registry", "registry.example.com")
                            .set("monitoring.rules.enabled", true)
                            .set("monitoring.dashboards.enabled", true)
                            .call())
                    .contains("alert: AnvilServiceDown", "anvil-overview.json");
        }
    }
}
