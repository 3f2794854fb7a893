package dev.anvil.gateway.operation.content;

import dev.anvil.blob.BlobIo;
import dev.anvil.blob.BlobIoSettings;
import dev.anvil.blob.BlobReader;
import dev.anvil.blob.BlobWriter;
import dev.anvil.blob.BufferPool;
import dev.anvil.blob.CodingKernelSettingParser;
import dev.anvil.blob.peer.GrpcDrivesClient;
import dev.anvil.blob.peer.ShardSockets;
import dev.anvil.erasure.ErasureCoding;
import dev.anvil.gateway.backend.cluster.MembershipDriveAddresses;
import dev.anvil.gateway.backend.cluster.PlacementViewSource;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.membership.MembershipLink;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ContentSettings.class)
class ContentConfiguration {
    private static final Logger LOG = LoggerFactory.getLogger(ContentConfiguration.class);

    private static final int MAX_KEPT_BUFFERS_PERCENT = 20;

    @Bean
    ShardSockets shardSockets(ServiceChannelFactory channels, MemoryBudget memory, ContentSettings settings) {
        return new ShardSockets(
                channels, memory.openShare("shard-sockets", MemoryArea.DIRECT, 7), settings.shardSockets());
    }

    @Bean
    BufferPool bufferPool(MemoryBudget memory, ShardSockets sockets) {
        long maxBytes = memory.share(MemoryArea.HEAP, MAX_KEPT_BUFFERS_PERCENT);
        BufferPool pool = new BufferPool(maxBytes, sockets.buffers());
        var _ = memory.openBorrowing("idle-shard-buffers", maxBytes, pool::keptBytes, pool::limitTo);
        return pool;
    }

    @Bean(destroyMethod = "close")
    GrpcDrivesClient drives(
            ServiceChannelFactory channels,
            MembershipLink membership,
            PlacementViewSource placement,
            BufferPool buffers,
            ShardSockets sockets,
            ContentSettings settings,
            Supplier<Optional<CatalogueStamp>> catalogueStamp) {
        return new GrpcDrivesClient(
                channels,
                new MembershipDriveAddresses(membership::current, placement, settings.zone()),
                BlobIoSettings.DEFAULT,
                buffers,
                sockets,
                catalogueStamp);
    }

    @Bean
    ErasureCoding erasureCoding(ContentSettings settings, MeterRegistry meters) {
        ErasureCoding coding = CodingKernelSettingParser.coding(settings.coder());
        Gauge.builder("anvil.coder", () -> 1).tag("coder", coding.name()).register(meters);
        LOG.info("Erasure coder: {}: {}", coding.name(), coding.explanation());
        return coding;
    }

    @Bean
    BlobIo blobIo(GrpcDrivesClient drives, ErasureCoding coding, BufferPool buffers, InstantSource clock) {
        return new BlobIo(drives, coding, BlobIoSettings.DEFAULT, buffers, clock);
    }

    @Bean
    BlobWriter blobWriter(BlobIo blobs) {
        return blobs.writer();
    }

    @Bean
    BlobReader blobReader(BlobIo blobs) {
        return blobs.reader();
    }
}
