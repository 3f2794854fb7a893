package dev.anvil.gc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.Role;
import dev.anvil.admin.v1.TaskType;
import dev.anvil.erasure.ErasureCoding;
import dev.anvil.metadata.v1.BlobLayout;
import dev.anvil.metadata.v1.BlobState;
import dev.anvil.metadata.v1.BlobStatus;
import dev.anvil.metadata.v1.Scheme;
import dev.anvil.metadata.v1.ShardPlacement;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.runtime.membership.MembershipLink;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs the whole service against fake services on real sockets. */
@Timeout(300)
@RunsIn(Level.CI)
class GcWorkerIT {
    private final FakeSuite suite = suite();
    private final ConfigurableApplicationContext worker = new SpringApplication(GcWorkerApplication.class)
            .run(
                    "--spring.config.name=gc-worker",
                    "--server.address=127.0.0.1",
                    "--server.port=0",
                    "--anvil.cluster-secret=a secret for this test only",
                    "--anvil.cluster-tls=false",
                    "--anvil.membership-link.addresses=" + suite.address(),
                    "--anvil.metadata.addresses=" + suite.address(),
                    "--anvil.own-region=test-region",
                    "--anvil.coder=java",
                    "--anvil.sweep.every=0s");

    @AfterEach
    void stop() {
        worker.close();
        suite.close();
    }

    @Test
    void repairUsesTheConfiguredCoder() {
        assertThat(worker.getBean(ErasureCoding.class).name()).isEqualTo("java");
    }

    @Test
    void reclaimsADeadBlobFromEveryDrive() throws IOException, InterruptedException {
        BlobId blob = BlobId.create(Instant.now());
        suite.blobs.put(bytes(blob.value()), blob(blob, BlobState.BLOB_STATE_DEAD, 6));
        assertThat(suite.shardCount()).isEqualTo(6);
        await().until(() -> suite.announced.contains(Role.ROLE_GC_WORKER));

        suite.addTask(1, TaskType.TASK_TYPE_RECLAIM_BLOB, blob.toString());
        // The view with the drives may arrive one heartbeat later. Until then the task is postponed, so it is requested
        // again.
        await().until(() -> {
            String result = suite.results.remove(1L);
            if (result != null && result.startsWith("postponed")) {
                suite.addTask(1, TaskType.TASK_TYPE_RECLAIM_BLOB, blob.toString());
            }
            return "done".equals(result);
        });

        assertThat(suite.shardCount()).isZero();
        assertThat(suite.blobs).isEmpty();
        assertThat(get("/actuator/health")).contains("\"status\":\"UP\"");
        assertThat(get("/actuator/prometheus"))
                .contains("anvil_tasks_seconds_count{outcome=\"done\",type=\"reclaim_blob\"} 1");
    }

    @Test
    void reclaimsBatches() {
        await().until(() -> suite.announced.contains(Role.ROLE_GC_WORKER));
        List<BlobId> blobs = IntStream.range(0, 20)
                .mapToObj(_ -> BlobId.create(Instant.now()))
                .toList();
        blobs.forEach(blob -> suite.blobs.put(bytes(blob.value()), blob(blob, BlobState.BLOB_STATE_DEAD, 2)));
        IntStream.range(0, 20).forEach(i -> addReclaim(i, blobs.get(i)));

        await().until(() -> {
            suite.results.forEach((task, result) -> {
                if (result.startsWith("postponed") && suite.results.remove(task, result)) {
                    addReclaim(task.intValue(), blobs.get(task.intValue()));
                }
            });
            return suite.results.size() == 20;
        });

        assertThat(suite.results).allSatisfy((_, result) -> assertThat(result).isEqualTo("done"));
        assertThat(suite.shardCount()).isZero();
        assertThat(suite.blobs).isEmpty();
        assertThat(suite.together.stream().mapToInt(Integer::intValue).sum()).isEqualTo(20);
    }

    private void addReclaim(int task, BlobId blob) {
        suite.addTask(task, TaskType.TASK_TYPE_RECLAIM_BLOB, blob.toString());
    }

    @Test
    void keepsLiveBlobs() {
        BlobId blob = BlobId.create(Instant.now());
        suite.blobs.put(bytes(blob.value()), blob(blob, BlobState.BLOB_STATE_LIVE, 6));

        suite.addTask(1, TaskType.TASK_TYPE_RECLAIM_BLOB, blob.toString());
        await().until(() -> suite.results.containsKey(1L));

        assertThat(suite.results).containsEntry(1L, "done");
        assertThat(suite.shardCount()).isEqualTo(6);
    }

    @Test
    void sweepsADriveOnRequest() {
        BlobId blob = BlobId.create(Instant.now());
        suite.blobs.put(bytes(blob.value()), blob(blob, BlobState.BLOB_STATE_LIVE, 1));
        String drive = suite.shards.keySet().iterator().next();
        ByteString orphan = bytes(ShardId.create(Instant.EPOCH).value());
        suite.on(drive).add(orphan);
        suite.old.add(orphan);
        await().until(() -> suite.announced.contains(Role.ROLE_GC_WORKER));

        suite.addTask(1, TaskType.TASK_TYPE_SWEEP_DRIVE, drive);
        await().until(() -> {
            String result = suite.results.remove(1L);
            if (result != null && result.startsWith("failed")) {
                suite.addTask(1, TaskType.TASK_TYPE_SWEEP_DRIVE, drive);
            }
            return "done".equals(result);
        });

        assertThat(suite.on(drive)).hasSize(1).doesNotContain(orphan);
    }

    @Test
    void deregistersWhenItStops() {
        // A worker gives up a connection on which the first view is late, even if it has announced itself there.
        await().until(() ->
                !worker.getBean(MembershipLink.class).current().nodes().isEmpty());

        worker.close();

        await().until(() -> suite.deregistered.contains(Role.ROLE_GC_WORKER));
    }

    private BlobStatus blob(BlobId blob, BlobState state, int drives) {
        BlobLayout.Builder layout = BlobLayout.newBuilder()
                .setBlobId(bytes(blob.value()))
                .setLength(1_000)
                .setUnitBytes(1_024)
                .setScheme(Scheme.newBuilder().setData(1).setParity(drives - 1));
        for (int slot = 0; slot < drives; slot++) {
            DriveId drive = suite.addDrive();
            ByteString shard = bytes(ShardId.create(Instant.now()).value());
            suite.on(drive.toString()).add(shard);
            layout.addShards(
                    ShardPlacement.newBuilder().setDriveId(drive.toString()).setShardId(shard));
        }
        return BlobStatus.newBuilder().setState(state).setLayout(layout).build();
    }

    private static ByteString bytes(UUID id) {
        ByteBuffer buffer = ByteBuffer.allocate(16);
        buffer.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
        return ByteString.copyFrom(buffer.flip());
    }

    private String get(String path) throws IOException, InterruptedException {
        String port = worker.getEnvironment().getRequiredProperty("local.server.port");
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    private static FakeSuite suite() {
        try {
            return new FakeSuite();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
