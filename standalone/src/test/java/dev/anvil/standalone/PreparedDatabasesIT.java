package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.EphemeralFolders;
import dev.anvil.postgres.database.PostgresSession;
import dev.anvil.standalone.database.DatabasePreparation;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

@RunsIn(Level.OPERATIONS)
class PreparedDatabasesIT {
    private static final String OUTPUT_OF_INITDB = "running bootstrap script";

    @TempDir
    private static Path build;

    @BeforeAll
    static void prepare() throws IOException, InterruptedException {
        DatabasePreparation.main(new String[] {build.resolve("databases.zip").toString()});
    }

    @Test
    void eachEphemeralStoreHasItsOwnPasswordAndCatalogue(@TempDir Path temporary) throws IOException {
        Set<String> identities = new HashSet<>();
        Tool shell = shellIn(temporary);
        for (int store = 0; store < 2; store++) {
            try {
                shell.run(Checkout.anvil(), "up", "--ephemeral", "--detach", "--buckets", "photos")
                        .succeeded();
                DataFolder folder =
                        new EphemeralFolders(shell.environment()).list().getFirst();
                assertThat(folder.postgres().resolve("postgres.log")).content().doesNotContain(OUTPUT_OF_INITDB);
                String url = EnvFile.read(folder.nodeEnv())
                        .get("REGIONAL_DATABASE_URL")
                        .orElseThrow();
                identities.add(url.substring(0, url.indexOf('@')));
                identities.add(JdbcClient.create(PostgresSession.dataSource(url))
                        .sql("select catalogue_id::text from catalogue")
                        .query(String.class)
                        .single());
            } finally {
                shell.run(Checkout.anvil(), "down");
            }
        }
        assertThat(identities).hasSize(4);
    }

    @Test
    void aStoreThatKeepsItsDataCreatesItsOwnDatabases(@TempDir Path temporary) {
        Tool shell = shellIn(temporary);
        try {
            shell.run(Checkout.anvil(), "up", "--detach", "--cluster", "/ip4/127.0.0.1/udp/0/quic-v1")
                    .succeeded();

            assertThat(temporary.resolve("anvil-data/postgres/postgres.log"))
                    .content()
                    .contains(OUTPUT_OF_INITDB);
        } finally {
            shell.run(Checkout.anvil(), "down");
        }
    }

    @Test
    void theFileHasNoPassword(@TempDir Path temporary) {
        Tool.Outcome search = new Tool(temporary, Map.of())
                .run("bash", "-ec", "unzip -q $0 && grep -rlaF 'SCRAM-SHA-256$' . || true", build + "/databases.zip");

        assertThat(search.succeeded().output()).isEmpty();
        assertThat(temporary.resolve("PG_VERSION")).exists();
    }

    private static Tool shellIn(Path folder) {
        return new Tool(
                folder,
                Map.of(
                        "ANVIL_JAVA_OPTS",
                                "-XX:TieredStopAtLevel=1 -Danvil.prepared-databases=" + build + "/databases.zip",
                        "TMPDIR", folder.toString(),
                        "XDG_CONFIG_HOME", folder.toString(),
                        "HTTP_BIND_ADDR", "127.0.0.1:0",
                        "API_LISTEN_ADDR", "127.0.0.1:0",
                        "MANAGEMENT_BIND_ADDR", "127.0.0.1:0",
                        "CONSOLE_BIND_ADDR", "off"));
    }
}
