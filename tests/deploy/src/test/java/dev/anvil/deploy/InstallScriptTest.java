package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code install.sh} against a server with small releases. */
@RunsIn(Level.CI)
class InstallScriptTest {
    private static final Path SCRIPT = DeployFolder.root().resolve("release/install.sh");

    @TempDir
    Path folder;

    private HttpServer server;
    private String publishedAt = "";

    private record Run(int exitCode, String output) {}

    @BeforeEach
    void serve() throws IOException {
        Files.createDirectories(folder.resolve("releases"));
        Files.createDirectories(folder.resolve("home"));
        server = SimpleFileServer.createFileServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                folder.resolve("releases").toRealPath(),
                SimpleFileServer.OutputLevel.NONE);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void installsTheNewestReleaseIntoTheHomeFolder() throws Exception {
        publish("latest/download", "1.2.0");

        Run run = install("");

        assertThat(run.output()).contains("Installed anvil 1.2.0", "Start it:", "Remove it:");
        assertThat(run.exitCode()).isZero();
        assertThat(installedVersion()).isEqualTo("anvil 1.2.0");
    }

    @Test
    void aRepeatedInstallationReplacesTheCommandAndKeepsTheEarlierVersion() throws Exception {
        publish("latest/download", "1.2.0");
        publish("download/v1.1.0", "1.1.0");

        assertThat(install("1.1.0").exitCode()).isZero();
        assertThat(install("").exitCode()).isZero();
        Run repeated = install("");

        assertThat(repeated.output()).contains("already installed");
        assertThat(installedVersion()).isEqualTo("anvil 1.2.0");
        assertThat(installations())
                .isDirectoryContaining(path -> path.toString().contains("anvil-1.1.0-"));
    }

    @Test
    void aWrongChecksumInstallsNothing() throws Exception {
        Path archive = publish("latest/download", "1.2.0");
        Files.writeString(archive, "something else");

        Run run = install("");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.output()).contains("the checksum of " + archive.getFileName() + " is wrong");
        assertThat(installations()).doesNotExist();
        assertThat(command()).doesNotExist();
    }

    @Test
    void aMissingReleaseIsNamed() throws Exception {
        Run run = install("9.9.9");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.output()).contains("could not download", "/download/v9.9.9/SHA256SUMS");
    }

    /** Sigstore needs the internet, so a script takes the place of cosign. Its signatures contain only the signer. */
    @Test
    void onlyTheSignatureOfThisRepositoryAndVersionIsAccepted() throws Exception {
        Path cosign = Files.writeString(folder.resolve("cosign"), """
                #!/bin/sh
                [ "$1 $3 $7" = "verify-blob --bundle --certificate-identity" ] && [ "$(cat "$4")" = "$8" ]
                """);
        assertThat(cosign.toFile().setExecutable(true)).isTrue();
        publishedAt = "https://github.com/owner/anvil/releases";
        Path signature = publish("latest/download", "1.2.0").resolveSibling("SHA256SUMS.sigstore.json");
        String signer = "https://github.com/owner/anvil/.github/workflows/release.yml@refs/tags/v1.2.0";

        assertThat(install("").output()).contains("could not download", "SHA256SUMS.sigstore.json");
        for (String other : List.of(signer.replace("owner", "stranger"), signer.replace("1.2.0", "1.1.0"))) {
            Files.writeString(signature, other);
            assertThat(install("").output()).contains("cosign could not verify");
        }
        assertThat(installations()).doesNotExist();

        Files.writeString(signature, signer);
        assertThat(install("").exitCode()).isZero();
    }

    private Path installations() {
        return folder.resolve("home/.local/share/anvil");
    }

    private Path command() {
        return folder.resolve("home/.local/bin/anvil");
    }

    /** Creates an archive whose command prints its version. */
    private Path publish(String address, String version) throws Exception {
        Path target = Files.createDirectories(folder.resolve("releases").resolve(address));
        String name = "anvil-" + version + "-linux-" + machine();
        Path command = Files.createDirectories(folder.resolve(name)).resolve("anvil");
        Files.writeString(command, "#!/bin/sh\necho anvil " + version + "\n");
        assertThat(command.toFile().setExecutable(true)).isTrue();
        Commands.run(
                "tar",
                "-C",
                folder.toString(),
                "-czf",
                target.resolve(name + ".tar.gz").toString(),
                name);
        Commands.run("sh", "-c", "cd '" + target + "' && sha256sum *.tar.gz > SHA256SUMS");
        return target.resolve(name + ".tar.gz");
    }

    private static String machine() {
        String machine = System.getProperty("os.arch");
        return machine.equals("amd64") ? "x86_64" : machine;
    }

    private String installedVersion() throws Exception {
        return Commands.run(command().toString()).strip();
    }

    /** @param version empty for the newest one */
    private Run install(String version) throws IOException, InterruptedException {
        Path script = Files.writeString(
                folder.resolve("install.sh"), Files.readString(SCRIPT).replace("@RELEASES@", publishedAt));
        ProcessBuilder builder = new ProcessBuilder("sh", script.toString()).redirectErrorStream(true);
        builder.environment().put("PATH", folder + ":" + System.getenv("PATH"));
        builder.environment().put("HOME", folder.resolve("home").toString());
        builder.environment()
                .put("ANVIL_RELEASES", "http://127.0.0.1:" + server.getAddress().getPort());
        builder.environment().put("ANVIL_VERSION", version);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        return new Run(process.exitValue(), output);
    }
}
