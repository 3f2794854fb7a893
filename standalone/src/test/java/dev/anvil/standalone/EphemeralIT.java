package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.EphemeralFolders;
import dev.anvil.datafolder.PostgresProcesses;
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
                    .doesNotContain("/udp/", " s  PostgreSQL")
                    .containsPattern("drives +1 in");
            assertThat(abandoned.root()).doesNotExist();
            DataFolder folder = folders.list().getFirst();
            assertThat(EnvFile.read(folder.env()).values())
                    .containsEntry("AWS_ACCESS_KEY_ID", "anvil-test")
                    .containsEntry("AWS_SECRET_ACCESS_KEY", "anvil-test-secret");
            assertThat(folder.env()).content().contains("/udp/").doesNotContain("/udp/7443/");
            for (String service : List.of("ANVIL_S3_ENDPOINT", "ANVIL_ENDPOINT")) {
                String url = EnvFile.read(folder.env()).get(service).orElseThrow();
                assertThat(shell.run("curl", "--silent", "--header", "Host: rebound.example.com", url)
                                .output())
                        .as(service)
                        .contains("only local host names");
            }
            assertThat(Path.of("/proc", Files.readString(folder.pid()).strip(), "cmdline"))
                    .content()
                    .contains("-XX:TieredStopAtLevel=1")
                    .doesNotContain("-XX:AOTMode=off");
            assertThat(folder.postgres().resolve("data/anvil.conf")).content().contains("fsync = off");
            assertThat(shell.run("./anvil", "status").succeeded().output())
                    .contains("keeps nothing")
                    .doesNotContain("--backup-to");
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
    void seedOfTheDocumentIsLoadedBeforeTheStoreIsReady(@TempDir Path temporary) throws IOException {
        Document page = Document.read("docs/operations/testcontainers.md");
        Tool shell = shellIn(temporary);
        Files.createDirectories(temporary.resolve("fixtures/empty"));
        Files.createDirectories(temporary.resolve("fixtures/.git"));
        try {
            assertThat(shell.run("bash", "-ec", page.script("mkdir -p fixtures"))
                            .succeeded()
                            .output())
                    .containsSubsequence("bucket invoices: 1 object loaded", "ready", "paid");
            assertThat(shell.run("./anvil", "ls").succeeded().output()).contains("empty", "invoices");
        } finally {
            shell.run("./anvil", "down").succeeded();
        }
    }

    @Test
    void seedWithAnInvalidBucketNameIsRefusedAtOnce(@TempDir Path temporary) throws IOException {
        Files.createDirectories(temporary.resolve("fixtures/My Photos"));

        Tool.Outcome refused = shellIn(temporary).run("./anvil", "up", "--ephemeral", "--seed", "fixtures");

        assertThat(refused.status()).isEqualTo(2);
        assertThat(refused.output()).contains("--seed", "My Photos").doesNotContain("creating the databases");
    }

    @Test
    @RunsIn(Level.OPERATIONS)
    void failedSeedEndsTheStartAndIsCompletedOnlyOnce(@TempDir Path temporary) throws IOException {
        Tool shell = shellIn(temporary);
        Path bucket = Files.createDirectories(temporary.resolve("fixtures/photos"));
        Files.writeString(bucket.resolve("early"), "first");
        Path broken = Files.createSymbolicLink(bucket.resolve("late"), Path.of("missing"));
        String[] up = {
            "env",
            "-u",
            "GLOBAL_DATABASE_URL",
            "CLUSTER_LISTEN_ADDR=/ip4/127.0.0.1/udp/0/quic-v1",
            "./anvil",
            "up",
            "--detach",
            "--seed",
            "fixtures"
        };
        try {
            assertThat(shell.run(up).output()).contains("the seed of the bucket photos is incomplete", "late");

            Files.delete(broken);
            Files.writeString(broken, "second");
            Files.writeString(bucket.resolve("early"), "changed");
            assertThat(shell.run(up).succeeded().output()).doesNotContain("--data");
            assertThat(shell.run("./anvil", "cp", "s3://photos/early", "-").output())
                    .isEqualTo("first");
            shell.run("./anvil", "rm", "photos/late").succeeded();

            shell.run("./anvil", "down").succeeded();
            shell.run(up).succeeded();
            assertThat(shell.run("./anvil", "ls", "photos").output())
                    .contains("early")
                    .doesNotContain("late");
        } finally {
            shell.run("./anvil", "down");
        }
    }

    @Test
    void killedStoreLeavesNeitherItsFolderNorPostgres(@TempDir Path temporary) throws IOException {
        Tool shell = shellIn(temporary);
        try (ChildProcess up = shell.start(List.of("./anvil", "up", "--ephemeral", "--verbose"))) {
            up.awaitOutput(" s  PostgreSQL");
            DataFolder folder = new EphemeralFolders(shell.environment()).list().getFirst();
            ProcessHandle postgres = PostgresProcesses.of(folder).getFirst();

            up.kill();

            await().until(() -> Files.notExists(folder.root()));
            assertThat(postgres.info().commandLine()).isEmpty();
        }
    }

    @Test
    void failedStartPrintsItsLog(@TempDir Path temporary) throws IOException {
        Tool.Outcome failed =
                shellIn(temporary).run("env", "SPRING_MAIN_SOURCES=missing", "./anvil", "up", "--ephemeral");

        assertThat(failed.status()).isEqualTo(1);
        assertThat(failed.output()).contains("anvil.log, which will be deleted", "MembershipApplication");
    }

    @Test
    void invalidSettingOfTheConsoleIsReportedAtTheStart(@TempDir Path temporary) throws IOException {
        try (ChildProcess up = shellIn(temporary)
                .start(List.of(
                        "env",
                        "ANVIL_CONSOLE_SESSION_LIFETIME=1s",
                        "./anvil",
                        "up",
                        "--ephemeral",
                        "--console=127.0.0.1:0"))) {
            up.awaitOutput("the console will not start: ANVIL_CONSOLE_SESSION_LIFETIME");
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
                        "ANVIL_JAVA_OPTS", "",
                        "TMPDIR", folder.toString(),
                        "XDG_CONFIG_HOME", folder.toString(),
                        "GLOBAL_DATABASE_URL", "postgres://anvil:secret@127.0.0.1:1/of_a_real_store",
                        "HTTP_BIND_ADDR", "127.0.0.1:0",
                        "API_LISTEN_ADDR", "127.0.0.1:0",
                        "MANAGEMENT_BIND_ADDR", "127.0.0.1:0",
                        "CONSOLE_BIND_ADDR", "off"));
    }
}
