package dev.anvil.blob.peer;

import com.google.protobuf.ByteString;
import dev.anvil.blob.DriveContentsClient;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardFailure;
import dev.anvil.blob.ShardInspector;
import dev.anvil.blob.ShardUnitRange;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.model.FailureMessage;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardSummary;
import dev.anvil.runtime.message.UuidBytes;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.storage.v1.CheckShardsRequest;
import dev.anvil.storage.v1.CheckShardsResponse;
import dev.anvil.storage.v1.ListCorruptShardsRequest;
import dev.anvil.storage.v1.ListCorruptShardsResponse;
import dev.anvil.storage.v1.ListShardsRequest;
import dev.anvil.storage.v1.ListShardsResponse;
import dev.anvil.storage.v1.ShardServiceGrpc;
import dev.anvil.storage.v1.ShardServiceGrpc.ShardServiceFutureStub;
import dev.anvil.storage.v1.SummarizeShardsRequest;
import dev.anvil.storage.v1.SummarizeShardsResponse;
import dev.anvil.storage.v1.VerifyUnitsRequest;
import dev.anvil.storage.v1.VerifyUnitsResponse;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;

/** Asks the storage node that currently has the drive about its contents. */
public final class GrpcDriveContentsClient implements DriveContentsClient, ShardInspector, AutoCloseable {
    private static final int MAX_CHECKED = 10_000;

    private final Function<HostPort, ManagedChannel> channels;
    private final DriveAddresses addresses;
    private final Supplier<CatalogueStamp> catalogue;
    private final Duration deadline;

    /** One channel per storage node. */
    private final Map<HostPort, ManagedChannel> open = new ConcurrentHashMap<>();

    public GrpcDriveContentsClient(
            Function<HostPort, ManagedChannel> channels,
            DriveAddresses addresses,
            Supplier<CatalogueStamp> catalogue,
            Duration deadline) {
        this.channels = channels;
        this.addresses = addresses;
        this.catalogue = catalogue;
        this.deadline = deadline;
    }

    @Override
    public Page list(DriveId drive, Optional<ShardId> after, int limit) {
        return list(drive, after, limit, Optional.of(catalogue.get()));
    }

    /** Also lists a drive that is ahead of a restored catalogue. Nothing may be deleted because of the result. */
    public Page listWithoutEpochCheck(DriveId drive, Optional<ShardId> after, int limit) {
        return list(drive, after, limit, Optional.empty());
    }

    private Page list(DriveId drive, Optional<ShardId> after, int limit, Optional<CatalogueStamp> stamp) {
        ListShardsRequest.Builder request = ListShardsRequest.newBuilder()
                .setDriveId(drive.toString())
                .setLimit(limit)
                .setCatalogue(StampProtoConverter.message(stamp));
        after.ifPresent(shard -> request.setAfter(UuidBytes.of(shard.value())));
        ListShardsResponse response = call(drive, "listed", node -> node.listShards(request.build()));
        SequencedMap<ShardId, Long> lengths = new LinkedHashMap<>();
        response.getShardsList().forEach(entry -> lengths.put(shard(entry.getShardId()), entry.getLength()));
        return new Page(lengths, response.getMore());
    }

    @Override
    public Set<ShardId> missing(DriveId drive, List<ShardId> shards) {
        return check(drive, shards).missing();
    }

    /** @param damaged those of the missing shards that the drive has in part */
    public record Check(Set<ShardId> missing, Set<ShardId> damaged) {}

    /** Asks the index of the drive, which knows only the damage that earlier reads have found. */
    public Check check(DriveId drive, List<ShardId> shards) {
        Check check = new Check(new HashSet<>(), new HashSet<>());
        for (int from = 0; from < shards.size(); from += MAX_CHECKED) {
            CheckShardsRequest request = CheckShardsRequest.newBuilder()
                    .setDriveId(drive.toString())
                    .setCatalogue(StampProtoConverter.message(catalogue.get()))
                    .addAllShardIds(shards.stream()
                            .skip(from)
                            .limit(MAX_CHECKED)
                            .map(shard -> UuidBytes.of(shard.value()))
                            .toList())
                    .build();
            CheckShardsResponse response = call(drive, "checked", node -> node.checkShards(request));
            check.missing().addAll(shards(response.getMissingList()));
            check.damaged().addAll(shards(response.getDamagedList()));
        }
        return check;
    }

    /** Lets the drive read these units, at most 1,000, and returns a result for each range. */
    public List<VerifyUnitsResponse.Result> verify(DriveId drive, List<ShardUnitRange> ranges, Duration timeout) {
        VerifyUnitsRequest.Builder request = VerifyUnitsRequest.newBuilder()
                .setDriveId(drive.toString())
                .setCatalogue(StampProtoConverter.message(catalogue.get()));
        ranges.forEach(range -> request.addRangesBuilder()
                .setShardId(UuidBytes.of(range.shard().shard().value()))
                .setFirstStripe(range.firstStripe())
                .setStripes(range.stripes()));
        return call(drive, "read", node -> node.withDeadlineAfter(timeout).verifyUnits(request.build()))
                .getResultsList();
    }

    @Override
    public boolean matches(DriveId drive, long fromMillis, long untilMillis, ShardSummary expected) {
        SummarizeShardsRequest request = SummarizeShardsRequest.newBuilder()
                .setDriveId(drive.toString())
                .setCatalogue(StampProtoConverter.message(catalogue.get()))
                .setFromMillis(fromMillis)
                .setUntilMillis(untilMillis)
                .setLimit(expected.count() + 1)
                .build();
        SummarizeShardsResponse found = call(drive, "summarized", node -> node.summarizeShards(request));
        return expected.equals(new ShardSummary(found.getCount(), found.getHash()));
    }

    @Override
    public Report report(DriveId drive) {
        ListCorruptShardsRequest request = ListCorruptShardsRequest.newBuilder()
                .setCatalogue(StampProtoConverter.message(catalogue.get()))
                .setDriveId(drive.toString())
                .build();
        ListCorruptShardsResponse response = call(drive, "queried", node -> node.listCorruptShards(request));
        return new Report(shards(response.getShardIdsList()), response.getEpoch());
    }

    private static ShardId shard(ByteString id) {
        return new ShardId(UuidBytes.toUuid(id));
    }

    private static List<ShardId> shards(List<ByteString> ids) {
        return ids.stream().map(GrpcDriveContentsClient::shard).toList();
    }

    private <T> T call(DriveId drive, String action, Function<ShardServiceFutureStub, Future<T>> request) {
        HostPort node = addresses
                .addressOf(drive)
                .orElseThrow(() ->
                        new ShardException(ShardFailure.UNREACHABLE, "drive " + drive + " belongs to no known node"));
        try {
            return addresses.awaitWhileUp(
                    drive,
                    request.apply(ShardServiceGrpc.newFutureStub(open.computeIfAbsent(node, channels))
                            .withDeadlineAfter(deadline)));
        } catch (StatusRuntimeException e) {
            throw new ShardException(
                    ShardFailure.UNREACHABLE,
                    "drive " + drive + " could not be " + action + ": " + FailureMessage.of(e),
                    e);
        }
    }

    @Override
    public void close() {
        open.values().forEach(ManagedChannel::shutdownNow);
    }
}
