package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Suite;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Runs the common checks on five separate processes. */
@RunsIn(Level.CI)
class SeparateProcessesIT extends EndToEndChecks {
    private static final String SMALL_READS = "anvil_storage_small_reads_total";

    @TempDir
    static Path folder;

    private static SeparateProcesses suite;

    @BeforeAll
    static void start() {
        suite = SeparateProcesses.start(folder, Map.of("ANVIL_HISTORY_RETENTION", "0s", "ANVIL_RECLAIM_DELAY", "1s"));
    }

    @AfterAll
    static void stop() {
        suite.close();
    }

    @Override
    Suite suite() {
        return suite;
    }

    /** Counts calls that no other component makes at this time: workers use other calls, and there are no repairs. */
    @Test
    void smallObjectIsReadWithTwoCalls() {
        String count = "grpc_server_seconds_count";
        int gets = 50;
        try (S3Client s3 = suite.client();
                Meters gateway = new Meters(suite);
                Meters catalogue = suite.meters(ServiceKind.METADATA);
                Meters drives = suite.meters(ServiceKind.STORAGE)) {
            s3.createBucket(b -> b.bucket("one-call"));
            s3.putObject(b -> b.bucket("one-call").key("k"), RequestBody.fromBytes(new byte[4_096]));
            double lookUps = catalogue.sum(count, "\"LookUpObject\"");
            double hedgedBefore = gateway.sum("anvil_blob_reads_hedged_total", "");
            double reads = shardReads(drives);
            double shared = drives.sum(SMALL_READS, "");
            for (int i = 0; i < gets; i++) {
                assertThat(s3.getObjectAsBytes(b -> b.bucket("one-call").key("k"))
                                .asByteArray())
                        .hasSize(4_096);
            }
            assertThat(catalogue.sum(count, "\"LookUpObject\"") - lookUps).isEqualTo(gets);
            // On a busy machine a slow read is repeated at another drive.
            double hedged = gateway.sum("anvil_blob_reads_hedged_total", "") - hedgedBefore;
            // A drive counts a call only after it has sent the unit.
            await().untilAsserted(() -> assertThat(shardReads(drives) - reads).isBetween((double) gets, gets + hedged));
            assertThat(drives.sum(SMALL_READS, ""))
                    .as("reads that shared a stream")
                    .isGreaterThan(shared);
        }
    }

    @Test
    void theStatusWorksThroughTheApi() {
        assertThat(suite.anvil("status").succeeded().output())
                .startsWith("anvil at " + suite.apiEndpoint() + " is ")
                .contains("gateway 1 up; storage 1 up; metadata 1 up; membership 1 up; gc-worker 1 up");
        assertThat(suite.anvil("status", "--can-stop").status()).isEqualTo(3);
    }

    private static double shardReads(Meters drives) {
        return drives.sum("grpc_server_seconds_count", "\"ReadShard\"") + drives.sum(SMALL_READS, "");
    }
}
