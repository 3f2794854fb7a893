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
        BucketId bucket = createBucket(tenant, name);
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

    private BucketId createBucket(String tenant, String name) {
        String owner = TenantCatalogueGrpc.newBlockingStub(service.channel())
                .createTenant(CreateTenantRequest.newBuilder().setName(tenant).build())
                .getTenantId();
        return IdBytesConverter.bucket(BucketCatalogueGrpc.newBlockingStub(service.channel())
                .createBucket(CreateBucketRequest.newBuilder()
                        .setName(name)
                        .setTenantId(owner)
                        .build())
                .getBucketId());
    }
}
