package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The downloads of the script {@code anvil} on a machine without a JDK 25 and Maven, from a server on this one. */
@RunsIn(Level.CI)
class ToolsScriptTest {
    /** Replaces what depends on this machine: its JDKs and its Maven. */
    private static final String SCRIPT = """
            set -euo pipefail
            exec 2>&1
            trap 'echo "status $?"; exit 0' EXIT
            fail() { echo "failed: $*"; exit 1; }
            . "$1"
            find_jdk() { [ -e "$tools/jdk/release" ]; }
            has_maven() { [ -e "$tools/maven/release" ]; }
            maven=$SERVER/tool.tar.gz maven_sha512=$(sha512sum <"$2" | cut -d' ' -f1)
            get_jdk
            get_maven
            """;

    @TempDir
    private Path folder;

    private HttpServer server;
    private String address;
    private Path archive;

    @BeforeEach
    void serve() throws IOException, InterruptedException {
        Files.writeString(Files.createDirectory(folder.resolve("tool-1.0")).resolve("release"), "unpacked");
        archive = folder.resolve("tool.tar.gz");
        Commands.run("tar", "-czf", archive.toString(), "-C", folder.toString(), "tool-1.0");
        server = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                folder.toRealPath(),
                SimpleFileServer.OutputLevel.NONE);
        server.start();
        address = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void downloadsAJdkAndMavenOnce() throws Exception {
        publishJdk(Commands.run("sha256sum", archive.toString()).substring(0, 64));

        assertThat(fetchTools()).contains("a JDK 25 is required", "Maven 3.10 is required", "status 0");
        assertThat(folder.resolve("tools/jdk/release")).hasContent("unpacked");
        assertThat(folder.resolve("tools/maven/release")).hasContent("unpacked");
        assertThat(fetchTools()).contains("status 0").doesNotContain("downloading");
    }

    @Test
    void wrongChecksumInstallsNothing() throws Exception {
        publishJdk("0".repeat(64));

        assertThat(fetchTools()).contains("failed: the checksum of", "status 1");
        assertThat(folder.resolve("tools")).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({"3.8.7, false", "3.9.12, false", "3.10.3, true", "4.0.0, true"})
    void olderMavenCountsAsMissing(String version, boolean accepted) throws Exception {
        Path mvn = Files.writeString(folder.resolve("mvn"), "#!/bin/sh\necho 'Apache Maven " + version + " (abc)'\n");
        assertThat(mvn.toFile().setExecutable(true)).isTrue();

        String answer = Commands.run(
                "bash",
                "-c",
                "PATH=$2:$PATH; . \"$1\"; has_maven && echo true || echo false",
                "anvil",
                DeployFolder.root().resolve("launcher/tools.sh").toString(),
                folder.toString());

        assertThat(answer.strip()).isEqualTo(String.valueOf(accepted));
    }

    /** The response of Adoptium's API, with the fields whose names are similar to those that are needed. */
    private void publishJdk(String checksum) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("v3/assets/latest/25")).resolve("hotspot"),
                """
                [{"release_link": "https://example.com/release", "binary": {"package": {
                  "checksum_link": "https://example.com/checksum",
                  "checksum": "%s",
                  "link": "%s/tool.tar.gz"}}}]""".formatted(checksum, address));
    }

    private String fetchTools() throws IOException, InterruptedException {
        return Commands.run(
                Map.of("tools", folder.resolve("tools").toString(), "ANVIL_TEMURIN_API", address, "SERVER", address),
                "bash",
                "-c",
                SCRIPT,
                "anvil",
                DeployFolder.root().resolve("launcher/tools.sh").toString(),
                archive.toString());
    }
}
