package dev.anvil.gc.peer;

import dev.anvil.blob.BlobIo;
import dev.anvil.blob.BlobIoSettings;
import dev.anvil.blob.BlobIoStatistics;
import dev.anvil.blob.BufferPool;
import dev.anvil.blob.CodingKernelSettingParser;
import dev.anvil.blob.DrivesClient;
import dev.anvil.blob.peer.DriveAddresses;
import dev.anvil.blob.peer.GrpcDriveContentsClient;
import dev.anvil.blob.peer.GrpcDrivesClient;
import dev.anvil.blob.peer.ShardSockets;
import dev.anvil.catalogue.ExpectedCatalogue;
import dev.anvil.catalogue.peer.CatalogueHeader;
import dev.anvil.catalogue.peer.GrpcBackedUpBlobs;
import dev.anvil.catalogue.peer.GrpcObjectCatalogue;
import dev.anvil.catalogue.peer.GrpcUploadCatalogue;
import dev.anvil.catalogue.peer.StampCache;
import dev.anvil.erasure.ErasureCoding;
import dev.anvil.gc.audit.DrivesInUseReporter;
import dev.anvil.gc.blob.DecommissionedDrives;
import dev.anvil.gc.lease.TaskQueueClient;
import dev.anvil.model.NodeId;
import dev.anvil.model.Urgency;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.MembershipLink;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Creates the clients of the other services. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({WorkerCatalogueSettings.class, ShardIoSettings.class})
@Import({GrpcBackedUpBlobs.class, GrpcObjectCatalogue.class, GrpcUploadCatalogue.class, StampCache.class})
class WorkerPeerConfiguration {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerPeerConfiguration.class);
    /** Deletions must not rely on an outdated epoch. Without a recent one the worker does nothing. */
    private static final Duration MAX_STAMP_AGE = Duration.ofSeconds(1);

    private static final Duration DRIVE_DEADLINE = Duration.ofSeconds(30);

    /** The id of this worker, new for each process because workers keep no state. */
    @Bean
    NodeId workerId() {
        return NodeId.create();
    }

    @Bean
    ExpectedCatalogue expectedCatalogue(MembershipLink membership) {
        ExpectedCatalogue expected = new ExpectedCatalogue();
        membership.onView(expected::noteView);
        return expected;
    }

    @Bean(destroyMethod = "shutdownNow")
    ManagedChannel metadataChannel(
            ServiceChannelFactory channels,
            WorkerCatalogueSettings settings,
            MembershipLink membership,
            ExpectedCatalogue expected) {
        return channels.openFollowing(
                settings.hosts(),
                () -> membership.current().metadataAddresses(),
                () -> ServiceChannelFactory.DEFAULT_DEADLINE,
                new CatalogueHeader(expected));
    }

    @Bean
    TaskQueueClient taskQueue(Channel metadata, NodeId workerId, WorkerCatalogueSettings settings) {
        return new TaskQueueClient(metadata, workerId, settings.regionName());
    }

    @Bean
    DrivesInUseReporter lostDriveReporter(MembershipLink membership, ServiceChannelFactory channels) {
        return new GrpcDrivesInUseReporter(membership::connectedTo, channels::open);
    }

    @Bean
    DriveAddresses driveAddresses(MembershipLink membership) {
        return new WorkerDriveAddresses(membership::current);
    }

    @Bean
    DecommissionedDrives decommissionedDrives(MembershipLink membership) {
        return drive -> {
            ClusterView view = membership.current();
            // A drive that was declared lost, but is served by a live node, was put into another machine.
            return view.nodeOf(drive)
                    .map(node -> node.state() == NodeState.DECOMMISSIONED)
                    .orElseGet(() -> view.isRemoved(drive));
        };
    }

    @Bean
    ShardSockets shardSockets(ServiceChannelFactory channels, MemoryBudget memory, ShardIoSettings settings) {
        return new ShardSockets(
                channels, memory.openShare("repair-sockets", MemoryArea.DIRECT, 1), settings.shardSockets());
    }

    @Bean
    BufferPool bufferPool(MemoryBudget memory, ShardSockets sockets) {
        MemoryAccount account = memory.openShare("repair-buffers", MemoryArea.HEAP, 3);
        BufferPool pool = new BufferPool(account.maxBytes(), sockets.buffers());
        account.countOutside(pool::keptBytes);
        return pool;
    }

    @Bean
    DrivesClient drives(
            ServiceChannelFactory channels,
            DriveAddresses addresses,
            BufferPool buffers,
            ShardSockets sockets,
            StampCache catalogueStamp) {
        return new GrpcDrivesClient(
                        channels,
                        addresses,
                        BlobIoSettings.DEFAULT,
                        buffers,
                        sockets,
                        () -> Optional.of(catalogueStamp.notOlderThan(MAX_STAMP_AGE)))
                .at(Urgency.BACKGROUND);
    }

    @Bean
    GrpcDriveContentsClient driveContents(
            ServiceChannelFactory channels, DriveAddresses addresses, StampCache catalogueStamp) {
        return new GrpcDriveContentsClient(
                channels::open, addresses, () -> catalogueStamp.notOlderThan(MAX_STAMP_AGE), DRIVE_DEADLINE);
    }

    @Bean
    ErasureCoding erasureCoding(ShardIoSettings settings) {
        ErasureCoding coding = CodingKernelSettingParser.coding(settings.coder());
        LOG.info("Erasure coder: {}: {}", coding.name(), coding.explanation());
        return coding;
    }

    @Bean
    BlobIo blobIo(DrivesClient drives, ErasureCoding coding, BufferPool buffers, InstantSource clock) {
        return new BlobIo(drives, coding, BlobIoSettings.DEFAULT, buffers, clock).at(Urgency.BACKGROUND);
    }

    @Bean
    MeterBinder repairMeters(BlobIo blobs) {
        return registry -> FunctionCounter.builder(
                        "anvil.repair.shards",
                        blobs.statistics(),
                        statistics -> statistics.count(BlobIoStatistics.Event.REBUILT_SHARD))
                .register(registry);
    }
}
