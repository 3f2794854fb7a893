package dev.anvil.gateway.admin;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;
import static dev.anvil.runtime.failure.RequestArguments.read;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.DamagedBlob;
import dev.anvil.admin.v1.MissingShard;
import dev.anvil.admin.v1.SilentDrive;
import dev.anvil.admin.v1.VerifyBlobsRequest;
import dev.anvil.admin.v1.VerifyBlobsResponse;
import dev.anvil.admin.v1.VerifyDriveRequest;
import dev.anvil.admin.v1.VerifyDriveResponse;
import dev.anvil.blob.DriveContentsClient;
import dev.anvil.blob.PlacementComparison;
import dev.anvil.blob.ShardException;
import dev.anvil.blob.ShardInspector;
import dev.anvil.blob.peer.GrpcDriveContentsClient;
import dev.anvil.catalogue.blob.BlobPlacement;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.peer.BlobProtoConverter;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.catalogue.peer.StampCache;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.BlobCatalogueGrpc.BlobCatalogueBlockingStub;
import dev.anvil.metadata.v1.ClassifyShardsRequest;
import dev.anvil.metadata.v1.ListPlacementsRequest;
import dev.anvil.metadata.v1.ListPlacementsResponse;
import dev.anvil.metadata.v1.LookUpBlobsRequest;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The pages of {@code anvil admin verify}. It compares as the audit and the sweep do, but changes nothing. Only
 * {@link ContentVerification} reads the shards, and has the damaged ones repaired.
 */
final class Verification implements AutoCloseable {
    private static final int MAX_BLOBS = 1_000;
    private static final int DEFAULT_BLOBS = 500;
    private static final int MAX_SHARDS = 10_000;
    private static final int DEFAULT_SHARDS = 1_000;
    private static final Duration DRIVE_DEADLINE = Duration.ofSeconds(10);

    private final BlobCatalogueBlockingStub catalogue;
    private final StampCache stamps;
    private final InstantSource clock;
    private final GrpcDriveContentsClient drives;

    Verification(
            Channel metadata,
            StampCache stamps,
            Supplier<ClusterView> view,
            Function<HostPort, ManagedChannel> channels,
            InstantSource clock) {
        this.clock = clock;
        this.catalogue = BlobCatalogueGrpc.newBlockingStub(metadata);
        this.stamps = stamps;
        this.drives = new GrpcDriveContentsClient(
                channels,
                drive -> view.get()
                        .nodeOf(drive)
                        .filter(node -> node.state().mayAnswer())
                        .map(NodeView::address),
                () -> stamps.get().orElseThrow(),
                DRIVE_DEADLINE);
    }

    /** Reads the next units of the blobs in the catalogue. */
    VerifyBlobsResponse verifyContents(VerifyBlobsRequest request) {
        return withBackups(
                new ContentVerification(catalogue, drives).verify(request, pageOf(request), clock.instant()));
    }

    /** An operator must not delete an object as lost that a repair is about to fetch from a backup. */
    private VerifyBlobsResponse withBackups(VerifyBlobsResponse page) {
        LookUpBlobsRequest.Builder request = LookUpBlobsRequest.newBuilder().setWithBackups(true);
        page.getDamagedList().stream()
                .filter(blob -> blob.getPresent() < blob.getData())
                .forEach(blob -> request.addBlobIds(blob.getBlobId()));
        if (request.getBlobIdsCount() == 0) {
            return page;
        }
        Set<ByteString> inBackup = Set.copyOf(
                callOnce(() -> catalogue.lookUpBlobs(request.build())).getInBackupList());
        VerifyBlobsResponse.Builder marked = page.toBuilder();
        marked.getDamagedBuilderList().forEach(blob -> blob.setInBackup(inBackup.contains(blob.getBlobId())));
        return marked.build();
    }

    private ListPlacementsResponse pageOf(VerifyBlobsRequest request) {
        if (request.getLimit() > MAX_BLOBS) {
            throw ServiceFailure.invalid("a page has at most " + MAX_BLOBS + " blobs");
        }
        return callOnce(() -> catalogue.listPlacements(ListPlacementsRequest.newBuilder()
                .setAfter(request.getAfter())
                .setLimit(request.getLimit() == 0 ? DEFAULT_BLOBS : request.getLimit())
                .build()));
    }

    /** Compares a page of the blobs in the catalogue with the drives. */
    VerifyBlobsResponse verifyBlobs(VerifyBlobsRequest request) {
        ListPlacementsResponse page = pageOf(request);
        List<BlobPlacement> blobs =
                page.getBlobsList().stream().map(BlobProtoConverter::placement).toList();
        Set<ShardPlacement> damaged = new HashSet<>();
        PlacementComparison comparison = PlacementComparison.of(
                blobs.stream().flatMap(blob -> blob.shards().values().stream()), (drive, shards) -> {
                    GrpcDriveContentsClient.Check check = drives.check(drive, shards);
                    check.damaged().forEach(shard -> damaged.add(new ShardPlacement(drive, shard)));
                    return check.missing();
                });
        VerifyBlobsResponse.Builder response =
                VerifyBlobsResponse.newBuilder().setBlobs(blobs.size()).setMore(page.getMore());
        comparison.silent().forEach((drive, e) -> response.addSilent(silent(drive, e)));
        for (BlobPlacement blob : blobs) {
            response.setNext(IdBytesConverter.of(blob.blob()));
            damageOf(blob, comparison, damaged).ifPresent(response::addDamaged);
        }
        return withBackups(response.build());
    }

    static SilentDrive silent(DriveId drive, ShardException failure) {
        return SilentDrive.newBuilder()
                .setDriveId(drive.toString())
                .setProblem(failureOf(drive, failure).message())
                .build();
    }

    static MissingShard missing(int slot, ShardPlacement shard, boolean damaged) {
        return MissingShard.newBuilder()
                .setSlot(slot)
                .setDriveId(shard.drive().toString())
                .setShardId(IdBytesConverter.of(shard.shard()))
                .setDamaged(damaged)
                .build();
    }

    private Optional<DamagedBlob> damageOf(
            BlobPlacement blob, PlacementComparison comparison, Set<ShardPlacement> damaged) {
        DamagedBlob.Builder damage = DamagedBlob.newBuilder().setBlobId(IdBytesConverter.of(blob.blob()));
        for (int slot = 0; slot < blob.slots(); slot++) {
            ShardPlacement shard = blob.shards().get(slot);
            if (shard == null) {
                damage.addMissingBuilder().setSlot(slot);
            } else if (comparison.isMissing(shard)) {
                damage.addMissing(missing(slot, shard, damaged.contains(shard)));
            } else if (comparison.silent().containsKey(shard.drive())) {
                damage.setUnknown(damage.getUnknown() + 1);
            } else if (blob.reported().contains(shard.shard())) {
                // A drive forgets damage when it restarts, but the catalogue does not.
                damage.addMissing(missing(slot, shard, true));
            } else {
                damage.setPresent(damage.getPresent() + 1);
            }
        }
        if (damage.getPresent() == blob.slots()) {
            return Optional.empty();
        }
        // The blob may have been deleted or repaired during the comparison.
        LookUpBlobsRequest request =
                LookUpBlobsRequest.newBuilder().addBlobIds(damage.getBlobId()).build();
        BlobStatus current = BlobProtoConverter.status(
                callOnce(() -> catalogue.lookUpBlobs(request)).getBlobs(0));
        return current instanceof BlobStatus.Live live && live.layout().shards().equals(blob.shards())
                ? Optional.of(damage.setData(live.layout().scheme().data()).build())
                : Optional.empty();
    }

    /** Compares a page of the shards on a drive with the catalogue. */
    VerifyDriveResponse verifyDrive(VerifyDriveRequest request) {
        DriveId drive = read(request.getDriveId(), DriveId::parse);
        if (request.getLimit() > MAX_SHARDS) {
            throw ServiceFailure.invalid("a page has at most " + MAX_SHARDS + " shards");
        }
        Optional<ShardId> after = request.getAfter().isEmpty()
                ? Optional.empty()
                : Optional.of(read(request.getAfter(), IdBytesConverter::shard));
        try {
            return verifyDrive(drive, after, request.getLimit() == 0 ? DEFAULT_SHARDS : request.getLimit());
        } catch (ShardException e) {
            throw failureOf(drive, e);
        }
    }

    private VerifyDriveResponse verifyDrive(DriveId drive, Optional<ShardId> after, int limit) {
        ShardInspector.Report report = drives.report(drive);
        DriveContentsClient.Page page = drives.listWithoutEpochCheck(drive, after, limit);
        VerifyDriveResponse.Builder response = VerifyDriveResponse.newBuilder()
                .setShards(page.shards().size())
                .setCorrupt(report.corrupt().size())
                // The catalogue is asked after the drive, because its epoch may advance in between.
                .setCatalogueWentBack(report.epoch() > stamps.refresh().epoch())
                .setMore(page.more());
        page.last().ifPresent(shard -> response.setNext(IdBytesConverter.of(shard)));
        for (ShardId shard : page.unneeded(range -> unreferenced(drive, range))) {
            response.addOrphanedBuilder()
                    .setShardId(IdBytesConverter.of(shard))
                    .setLength(Objects.requireNonNull(page.lengths().get(shard)))
                    .setBornMillis(shard.createdAt().toEpochMilli());
        }
        return response.build();
    }

    private Set<ShardId> unreferenced(DriveId drive, List<ShardId> shards) {
        ClassifyShardsRequest request = ClassifyShardsRequest.newBuilder()
                .setDriveId(drive.toString())
                .addAllShardIds(IdBytesConverter.ofShards(shards))
                .setForVerification(true)
                .build();
        return Set.copyOf(IdBytesConverter.shards(
                callOnce(() -> catalogue.classifyShards(request)).getUnreferencedList()));
    }

    private static ServiceFailure failureOf(DriveId drive, ShardException e) {
        return e.getCause() instanceof StatusRuntimeException answer
                ? GrpcStatusConverter.fromStatus(answer)
                : new ServiceFailure(
                        ServiceFailure.Kind.UNAVAILABLE,
                        "DRIVE_AWAY",
                        "drive " + drive + " belongs to no reachable node");
    }

    @Override
    public void close() {
        drives.close();
    }
}
