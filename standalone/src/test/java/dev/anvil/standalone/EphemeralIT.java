package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.cli.instance.DataFolder;
import dev.anvil.cli.instance.EnvFile;
import dev.anvil.cli.instance.EphemeralFolders;
import dev.anvil.cli.instance.PostgresProcesses;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RunsIn(Level.CI)
class EphemeralIT {
    @Test
    void storeOfTheDocumentWorksAndLeavesNothing(@TempDir Path temporary) throws IOException {
        Document page = Document.read("docs/operations/testcontainers.md");
        Tool shell = shellIn(temporary);
        EphemeralFolders folders = new EphemeralFolders(shell.environment());
        DataFolder abandoned = folders.create();
        Files.writeString(abandoned.lock(), "1\n");
        try {
            assertThat(shell.run("bash", "-ec", page.script("./anvil up --ephemeral --detach"))
                            .succeeded()
                            .output())
                    .contains("is ephemeral", "ignores the variable GLOBAL_DATABASE_URL", "greeting.txt")
                    .containsPattern("drives +1 in");
            assertThat(abandoned.root()).doesNotExist();
            DataFolder folder = folders.list().getFirst();
            assertThat(EnvFile.read(folder.env()).values())
                    .containsEntry("AWS_ACCESS_KEY_ID", "anvil-test")
                    .containsEntry("AWS_SECRET_ACCESS_KEY", "anvil-test-secret");
            assertThat(folder.postgres().resolve("data/anvil.conf")).content().contains("fsync = off");
            assertThat(shell.run("./anvil", "status").succeeded().output()).contains("keeps nothing");
            assertThat(shell.run("./anvil", "admin", "nodes", "invite", "--data", folder.toString())
                            .output())
                    .contains("belongs to an ephemeral store");
        } finally {
            shell.run("bash", "-ec", page.command("./anvil down")).succeeded();
        }
        assertThat(abandoned.root().getParent()).isEmptyDirectory();
        assertThat(temporary.resolve("anvil-data")).doesNotExist();
    }

    @Test
    void killedStoreLeavesNeitherItsFolderNorPostgres(@TempDir Path temporary) throws IOException {
        Tool shell = shellIn(temporary);
        try (ChildProcess up = shell.start(List.of("./anvil", "up", "--ephemeral"))) {
            up.awaitOutput("PostgreSQL on");
            DataFolder folder = new EphemeralFolders(shell.environment()).list().getFirst();
            ProcessHandle postgres = PostgresProcesses.of(folder).getFirst();

            up.kill();

            await().until(() -> Files.notExists(folder.root()));
            assertThat(postgres.info().commandLine()).isEmpty();
        }
    }

    @Test
    void dataFolderIsRefused(@TempDir Path temporary) throws IOException {
        Tool.Outcome refused = shellIn(temporary).run("./anvil", "up", "--ephemeral", "--data", temporary.toString());

        assertThat(refused.status()).isEqualTo(2);
        assertThat(refused.output()).contains("--data is given with --ephemeral");
    }

    private static Tool shellIn(Path folder) throws IOException {
        Files.createSymbolicLink(folder.resolve("anvil"), Path.of(Checkout.anvil()));
        return new Tool(
                folder,
                Map.of(
                        "TMPDIR", folder.toString(),
                        "XDG_CONFIG_HOME", folder.toString(),
                        "GLOBAL_DATABASE_URL", "postgres://anvil:secret@127.0.0.1:1/of_a_real_store",
                        "HTTP_BIND_ADDR", "127.0.0.1:0",
                        "API_LISTEN_ADDR", "127.0.0.1:0",
                        "MANAGEMENT_BIND_ADDR", "127.0.0.1:0",
                        "CLUSTER_LISTEN_ADDR", "/ip4/127.0.0.1/udp/0/quic-v1",
                        "CONSOLE_BIND_ADDR", "off"));
    }
}
