package dev.anvil.gc.peer;

import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.peer.DriveAddresses;
import dev.anvil.blob.peer.StampProtoConverter;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gc.audit.ShardInspector;
import dev.anvil.gc.sweep.DriveContentsClient;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.v1.CheckShardsRequest;
import dev.anvil.storage.v1.ListCorruptShardsRequest;
import dev.anvil.storage.v1.ListCorruptShardsResponse;
import dev.anvil.storage.v1.ListShardsRequest;
import dev.anvil.storage.v1.ListShardsResponse;
import dev.anvil.storage.v1.ShardEntry;
import dev.anvil.storage.v1.ShardServiceGrpc;
import dev.anvil.storage.v1.ShardServiceGrpc.ShardServiceFutureStub;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Asks the storage node that currently has the drive about its contents. */
final class GrpcDriveContentsClient implements DriveContentsClient, ShardInspector, AutoCloseable {
    private static final int MAX_CHECKED = 10_000;
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    private final ServiceChannelFactory channels;
    private final DriveAddresses addresses;
    private final Supplier<CatalogueStamp> catalogue;

    /** One channel per storage node. */
    private final Map<HostPort, ManagedChannel> open = new ConcurrentHashMap<>();

    GrpcDriveContentsClient(
            ServiceChannelFactory channels, DriveAddresses addresses, Supplier<CatalogueStamp> catalogue) {
        this.channels = channels;
        this.addresses = addresses;
        this.catalogue = catalogue;
    }

    @Override
    public Page list(DriveId drive, Optional<ShardId> after, int limit) {
        ListShardsRequest.Builder request = ListShardsRequest.newBuilder()
                .setDriveId(drive.toString())
                .setLimit(limit)
                .setCatalogue(StampProtoConverter.message(catalogue.get()));
        after.ifPresent(shard -> request.setAfter(IdBytesConverter.of(shard)));
        ListShardsResponse response = call(drive, "listed", node -> node.listShards(request.build()));
        return new Page(
                IdBytesConverter.shards(response.getShardsList().stream()
                        .map(ShardEntry::getShardId)
                        .toList()),
                response.getMore());
    }

    @Override
    public Set<ShardId> missing(DriveId drive, List<ShardId> shards) {
        Set<ShardId> missing = new HashSet<>();
        for (int from = 0; from < shards.size(); from += MAX_CHECKED) {
            CheckShardsRequest request = CheckShardsRequest.newBuilder()
                    .setDriveId(drive.toString())
                    .setCatalogue(StampProtoConverter.message(catalogue.get()))
                    .addAllShardIds(IdBytesConverter.ofShards(
                            shards.subList(from, Math.min(shards.size(), from + MAX_CHECKED))))
                    .build();
            missing.addAll(IdBytesConverter.shards(
                    call(drive, "checked", node -> node.checkShards(request)).getMissingList()));
        }
        return missing;
    }

    @Override
    public Report report(DriveId drive) {
        ListCorruptShardsRequest request = ListCorruptShardsRequest.newBuilder()
                .setCatalogue(StampProtoConverter.message(catalogue.get()))
                .setDriveId(drive.toString())
                .build();
        ListCorruptShardsResponse response = call(drive, "queried", node -> node.listCorruptShards(request));
        return new Report(IdBytesConverter.shards(response.getShardIdsList()), response.getEpoch());
    }

    private <T> T call(DriveId drive, String action, Function<ShardServiceFutureStub, Future<T>> request) {
        HostPort node = addresses
                .addressOf(drive)
                .orElseThrow(() ->
                        new ShardException(ShardFailure.UNREACHABLE, "drive " + drive + " belongs to no known node"));
        try {
            return addresses.awaitWhileUp(
                    drive,
                    request.apply(ShardServiceGrpc.newFutureStub(open.computeIfAbsent(node, channels::open))
                            .withDeadlineAfter(DEADLINE.toMillis(), TimeUnit.MILLISECONDS)));
        } catch (StatusRuntimeException e) {
            throw new ShardException(
                    ShardFailure.UNREACHABLE, "drive " + drive + " could not be " + action + ": " + e.getStatus(), e);
        }
    }

    @Override
    public void close() {
        open.values().forEach(ManagedChannel::shutdownNow);
    }
}
