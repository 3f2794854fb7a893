package dev.anvil.gateway.peer;

import dev.anvil.blob.DamageListener;
import dev.anvil.blob.ShardDamage;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.BlobCatalogueGrpc.BlobCatalogueBlockingStub;
import dev.anvil.metadata.v1.NoteBrokenShardsRequest;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.Channel;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Reports damaged shards that readers have found to the catalogue. Readers never wait for this: if the queue is full,
 * reports are dropped, because the next reader or the scrub will find the same damage again.
 */
@Component
final class GrpcShardDamageReporter implements DamageListener {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcShardDamageReporter.class);
    private static final int MAX_QUEUED = 1000;
    private static final Duration PAUSE = Duration.ofNanos(1);

    private final BlobCatalogueBlockingStub stub;
    private final BlockingQueue<ShardDamage> queue = new ArrayBlockingQueue<>(MAX_QUEUED);

    GrpcShardDamageReporter(Channel channel) {
        this.stub = BlobCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public void onDamage(ShardDamage damage) {
        // A drive that does not respond may return with its shards, so only lost shards are reported.
        if (damage.isLoss() && !queue.offer(damage)) {
            LOG.debug("Damage not reported: {}, because {} reports are waiting", damage, MAX_QUEUED);
        }
    }

    /** Waits for the next report and sends it. Returns the pause until the next call. */
    Duration sendNextReport() throws InterruptedException {
        report(queue.take());
        return PAUSE;
    }

    private void report(ShardDamage damage) {
        NoteBrokenShardsRequest request = NoteBrokenShardsRequest.newBuilder()
                .setDriveId(damage.shard().drive().toString())
                .addShardIds(IdBytesConverter.of(damage.shard().shard()))
                .setReason(damage.failure() + " in a read of blob " + damage.blob())
                .build();
        try {
            CatalogueCallExecutor.callWithRetries(() -> stub.noteBrokenShards(request));
        } catch (ServiceFailure e) {
            BackgroundTask.noteFailure(e);
            LOG.warn("Cannot report damage: {}: {}", damage, e.message());
        }
    }

    @Bean
    BackgroundTask shardDamageReports() {
        return new BackgroundTask("shard-damage-reports", this::sendNextReport).listening();
    }
}
