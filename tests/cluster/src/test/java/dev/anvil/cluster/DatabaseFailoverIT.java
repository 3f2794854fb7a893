package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * PostgreSQL's primary is killed while clients write, and its standby is promoted. The services must connect to it by
 * themselves, and no acknowledged write may be lost.
 */
@RunsIn(Level.DATABASES)
class DatabaseFailoverIT {
    private static final Duration UNTIL_WRITES_GO_ON = Duration.ofSeconds(15);

    @TempDir
    static Path folder;

    @Test
    void failoverLosesNoAcknowledgedWrites() {
        assumeTrue(PostgresServer.isInstalled(), "PostgreSQL is not installed (Debian: apt install postgresql)");
        try (PostgresServer primary =
                        PostgresServer.create(folder.resolve("primary")).start();
                PostgresServer standby = PostgresServer.copyOf(primary, folder.resolve("standby"), "-R")
                        .start()) {
            primary.execute("postgres", "create database anvil_global");
            primary.execute("postgres", "create database anvil_regional");
            // A commit is acknowledged only after the standby has received it. Without this setting a failover could
            // lose commits.
            primary.execute("postgres", "alter system set synchronous_standby_names = '*'");
            primary.execute("postgres", "select pg_reload_conf()");
            Waiting.until(
                    "the standby is synchronous",
                    Duration.ofSeconds(20),
                    () -> primary.ask("select sync_state from pg_stat_replication")
                            .equals("sync"));
            String hosts = "postgres://postgres:postgres@127.0.0.1:" + primary.port() + ",127.0.0.1:" + standby.port();
            try (Instance suite = Instance.up(
                            folder.resolve("data"),
                            Map.of(
                                    "GLOBAL_DATABASE_URL", hosts + "/anvil_global",
                                    "REGIONAL_DATABASE_URL", hosts + "/anvil_regional"));
                    S3Client s3 = suite.client()) {
                s3.createBucket(b -> b.bucket("failover"));
                Writers writers = new Writers(s3, "failover", 4);
                try (writers) {
                    writers.awaitMore(50);
                    primary.kill();
                    standby.promote();
                    assertThat(writers.awaitMore(20)).isLessThan(UNTIL_WRITES_GO_ON.multipliedBy(3));
                    s3.createBucket(b -> b.bucket("after-the-failover"));
                    writers.awaitMore(50);
                }
                System.out.println(writers.acknowledged().size() + " writes acknowledged, " + writers.refused()
                        + " failed for good");
                writers.requireAll(s3);
                suite.anvil("admin", "verify").succeeded();
            }
        }
    }
}
