package dev.anvil.metadata.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.api.v1.BucketChange;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.object.ObjectVersionCommitter;
import dev.anvil.metadata.rpc.RunningService;
import dev.anvil.metadata.v1.BucketCatalogueGrpc;
import dev.anvil.metadata.v1.CreateBucketRequest;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.model.BucketId;
import dev.anvil.model.PointInTime;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class MassDeletionMetersIT {
    private final RunningService service = RunningService.shared();
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final MassDeletionMeters meters = new MassDeletionMeters(service.bean(MassDeletionFinder.class), registry);

    @Test
    void theGaugeNamesTheTimeThatUndoesTheDeletionAndEndsWithTheRestore() {
        String tenant = RunningService.fresh("owner");
        String name = RunningService.fresh("bucket");
        BucketId bucket = createBucket(createTenant(tenant), name);
        for (int i = 0; i < 260; i++) {
            service.bean(ObjectVersionCommitter.class).commit(RegionalCatalogue.commit(bucket, "k" + i % 120, 1));
        }
        RegionalDatabase database = service.bean(RegionalDatabase.class);
        int _ = database.transaction(jdbc -> {
            // Waits for the aggregation in the background.
            jdbc.sql("lock usage_delta").update();
            return jdbc.sql("select fold_usage(1000000)")
                    .query((_, _) -> "")
                    .list()
                    .size();
        });
        database.call("select examine_removals(buckets_to_examine())");

        meters.update();

        Gauge gauge = registry.get("anvil.bucket.mass.deletion.objects")
                .tags("tenant", tenant, "bucket", name)
                .gauge();
        assertThat(gauge.value()).isEqualTo(120);

        PointInTime undoAt =
                PointInTime.parse(Objects.requireNonNull(gauge.getId().getTag("undo_at")));
        ChangeExecutor changes = service.bean(ChangeExecutor.class);
        ChangeRequest restore = ChangeRequest.restore(bucket, bucket.at(undoAt), "", false);
        BucketChange restored = changes.await(bucket, changes.start(restore, null), Duration.ofMinutes(1));
        meters.update();

        assertThat(restored.getReplaced()).isEqualTo(120);
        assertThat(registry.find(gauge.getId().getName()).tag("bucket", name).gauges())
                .isEmpty();
    }

    @Test
    void aTenantCannotDisplaceTheReportOfAnother() {
        String name = RunningService.fresh("bucket");
        List<BucketId> marked = new ArrayList<>();
        marked.add(createBucket(createTenant(RunningService.fresh("owner")), name));
        String noisy = createTenant(RunningService.fresh("noisy"));
        for (int i = 0; i < 100; i++) {
            marked.add(createBucket(noisy, RunningService.fresh("bucket")));
        }
        // Deletions from before the history are not examined again.
        String mark = "update bucket set mass_deletion = now() - interval '1 day' where bucket_id = ?";
        marked.forEach(bucket -> service.bean(RegionalDatabase.class).update(mark, bucket.value()));

        var reported = service.bean(MassDeletionFinder.class).find();
        marked.forEach(service.bean(BucketHistoryStore.class)::dismissMassDeletion);

        assertThat(reported)
                .hasSize(100)
                .anyMatch(deletion -> deletion.getBucket().equals(name));
    }

    private String createTenant(String tenant) {
        return TenantCatalogueGrpc.newBlockingStub(service.channel())
                .createTenant(CreateTenantRequest.newBuilder().setName(tenant).build())
                .getTenantId();
    }

    private BucketId createBucket(String owner, String name) {
        return IdBytesConverter.bucket(BucketCatalogueGrpc.newBlockingStub(service.channel())
                .createBucket(CreateBucketRequest.newBuilder()
                        .setName(name)
                        .setTenantId(owner)
                        .build())
                .getBucketId());
    }
}
