package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.FindObjectsOfBlobsRequest;
import dev.anvil.admin.v1.FindObjectsOfBlobsResponse;
import dev.anvil.admin.v1.GetSweepStateRequest;
import dev.anvil.admin.v1.ResumeSweepRequest;
import dev.anvil.admin.v1.SweepState;
import dev.anvil.catalogue.blob.BlobPlacement;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.blob.ShardReplacement;
import dev.anvil.catalogue.peer.BlobProtoConverter;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.blob.BlobPlacementStore;
import dev.anvil.metadata.blob.BlobReferenceFinder;
import dev.anvil.metadata.blob.DeletionHalt;
import dev.anvil.metadata.blob.LockedDataFinder;
import dev.anvil.metadata.census.ShardCounter;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.v1.BlobCatalogueGrpc.BlobCatalogueImplBase;
import dev.anvil.metadata.v1.ClassifyShardsRequest;
import dev.anvil.metadata.v1.ClassifyShardsResponse;
import dev.anvil.metadata.v1.CountShardsRequest;
import dev.anvil.metadata.v1.CountShardsResponse;
import dev.anvil.metadata.v1.DescribeCatalogueRequest;
import dev.anvil.metadata.v1.DescribeCatalogueResponse;
import dev.anvil.metadata.v1.FindLocksRequest;
import dev.anvil.metadata.v1.FindLocksResponse;
import dev.anvil.metadata.v1.ForgetShardsRequest;
import dev.anvil.metadata.v1.ForgetShardsResponse;
import dev.anvil.metadata.v1.HoldBlobsRequest;
import dev.anvil.metadata.v1.HoldBlobsResponse;
import dev.anvil.metadata.v1.ListLiveBlobsRequest;
import dev.anvil.metadata.v1.ListLiveBlobsResponse;
import dev.anvil.metadata.v1.ListPlacementsRequest;
import dev.anvil.metadata.v1.ListPlacementsResponse;
import dev.anvil.metadata.v1.LookUpBlobsRequest;
import dev.anvil.metadata.v1.LookUpBlobsResponse;
import dev.anvil.metadata.v1.MeasureBlobsRequest;
import dev.anvil.metadata.v1.MeasureBlobsResponse;
import dev.anvil.metadata.v1.NoteBrokenShardsRequest;
import dev.anvil.metadata.v1.NoteBrokenShardsResponse;
import dev.anvil.metadata.v1.NoteIntactShardsRequest;
import dev.anvil.metadata.v1.NoteIntactShardsResponse;
import dev.anvil.metadata.v1.NoteSeenEpochRequest;
import dev.anvil.metadata.v1.ReplaceShardsRequest;
import dev.anvil.metadata.v1.ReplaceShardsResponse;
import dev.anvil.model.BlobId;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.runtime.message.UuidBytes;
import io.grpc.stub.StreamObserver;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.grpc.server.service.GrpcService;

/** The gRPC service for blobs, used by workers and by gateways that find damage. */
@GrpcService
@ConditionalOnRegionalDatabase
final class BlobCatalogueService extends BlobCatalogueImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(BlobCatalogueService.class);

    private static final int MAX_PLACEMENTS = 1_000;

    private final BlobPlacementStore blobs;
    private final ShardCounter counter;
    private final BlobReferenceFinder referenceFinder;
    private final DeletionHalt deletionHalt;
    private final LockedDataFinder lockedData;
    private final Optional<AuditLog> audit;

    /** @param audit present if this process also serves the global database */
    BlobCatalogueService(
            BlobPlacementStore blobs,
            ShardCounter counter,
            BlobReferenceFinder referenceFinder,
            DeletionHalt deletionHalt,
            LockedDataFinder lockedData,
            Optional<AuditLog> audit) {
        this.blobs = blobs;
        this.counter = counter;
        this.referenceFinder = referenceFinder;
        this.deletionHalt = deletionHalt;
        this.lockedData = lockedData;
        this.audit = audit;
    }

    @Override
    public void lookUpBlobs(LookUpBlobsRequest request, StreamObserver<LookUpBlobsResponse> observer) {
        respond(observer, () -> {
            List<BlobId> requested = read(request.getBlobIdsList(), IdBytesConverter::blobs);
            Map<BlobId, BlobStatus> found = blobs.lookUp(requested);
            LookUpBlobsResponse.Builder response = LookUpBlobsResponse.newBuilder();
            requested.forEach(blob ->
                    response.addBlobs(BlobProtoConverter.message(found.getOrDefault(blob, new BlobStatus.Unknown()))));
            if (request.getWithBackups()) {
                response.addAllInBackup(IdBytesConverter.ofBlobs(blobs.inBackup(requested)));
            }
            return response.build();
        });
    }

    @Override
    public void forgetShards(ForgetShardsRequest request, StreamObserver<ForgetShardsResponse> observer) {
        respond(observer, () -> {
            Map<BlobId, List<ShardId>> deletedShards = new HashMap<>();
            request.getBlobsList()
                    .forEach(blob -> deletedShards.put(
                            read(blob.getBlobId(), IdBytesConverter::blob),
                            read(blob.getShardIdsList(), IdBytesConverter::shards)));
            return ForgetShardsResponse.newBuilder()
                    .addAllForgotten(IdBytesConverter.ofBlobs(blobs.forgetShards(deletedShards)))
                    .build();
        });
    }

    @Override
    public void replaceShards(ReplaceShardsRequest request, StreamObserver<ReplaceShardsResponse> observer) {
        respond(observer, () -> {
            ShardReplacement replacement = read(
                    request.getReplacements(),
                    shards -> new ShardReplacement(
                            BlobProtoConverter.layout(shards),
                            request.getPlacementVersion(),
                            Set.copyOf(request.getLostSlotsList()),
                            request.getNeedsSpace()));
            boolean replaced = blobs.replaceShards(replacement);
            return ReplaceShardsResponse.newBuilder().setReplaced(replaced).build();
        });
    }

    @Override
    public void listLiveBlobs(ListLiveBlobsRequest request, StreamObserver<ListLiveBlobsResponse> observer) {
        respond(observer, () -> {
            ListLiveBlobsResponse.Builder response = ListLiveBlobsResponse.newBuilder();
            blobs.liveBlobs(
                            read(request.getAfter(), IdBytesConverter::blob),
                            read(request.getLast(), IdBytesConverter::blob),
                            ClampedPageSize.of(request.getLimit(), MAX_PLACEMENTS))
                    .forEach(blob -> response.addBlobs(BlobProtoConverter.message(blob)));
            return response.build();
        });
    }

    @Override
    public void holdBlobs(HoldBlobsRequest request, StreamObserver<HoldBlobsResponse> observer) {
        respond(observer, () -> {
            List<BlobId> dead = blobs.postponeDeletion(read(request.getBlobIdsList(), IdBytesConverter::blobs));
            return HoldBlobsResponse.newBuilder()
                    .addAllDead(
                            dead.stream().map(blob -> IdBytesConverter.of(blob)).toList())
                    .setStayMillis(blobs.reclaimDelay().toMillis())
                    .build();
        });
    }

    @Override
    public void classifyShards(ClassifyShardsRequest request, StreamObserver<ClassifyShardsResponse> observer) {
        respond(observer, () -> {
            ClassifyShardsResponse.Builder response = ClassifyShardsResponse.newBuilder();
            DriveId drive = read(request.getDriveId(), DriveId::parse);
            List<ShardId> shards = read(request.getShardIdsList(), IdBytesConverter::shards);
            if (request.getForVerification()) {
                blobs.unreferenced(drive, shards)
                        .forEach(shard -> response.addUnreferenced(IdBytesConverter.of(shard)));
            } else {
                blobs.garbage(drive, shards).forEach(shard -> response.addGarbage(IdBytesConverter.of(shard)));
            }
            return response.build();
        });
    }

    @Override
    public void describeCatalogue(
            DescribeCatalogueRequest request, StreamObserver<DescribeCatalogueResponse> observer) {
        respond(observer, () -> {
            CatalogueStamp stamp = blobs.catalogueStamp();
            return DescribeCatalogueResponse.newBuilder()
                    .setCatalogueId(UuidBytes.of(stamp.catalogue()))
                    .setEpoch(stamp.epoch())
                    .build();
        });
    }

    @Override
    public void noteBrokenShards(NoteBrokenShardsRequest request, StreamObserver<NoteBrokenShardsResponse> observer) {
        respond(observer, () -> {
            DriveId drive = read(request.getDriveId(), DriveId::parse);
            int noted = blobs.noteBrokenShards(drive, read(request.getShardIdsList(), IdBytesConverter::shards));
            // Audits also report the shards of dead blobs, which do not count as damage.
            LOG.atLevel(noted > 0 ? Level.INFO : Level.DEBUG)
                    .log(
                            "Damaged shards reported: {} on drive {}, {} of them new: {}",
                            request.getShardIdsCount(),
                            drive,
                            noted,
                            request.getReason());
            return NoteBrokenShardsResponse.newBuilder().setNoted(noted).build();
        });
    }

    @Override
    public void noteIntactShards(NoteIntactShardsRequest request, StreamObserver<NoteIntactShardsResponse> observer) {
        respond(observer, () -> {
            blobs.noteIntactShards(
                    read(request.getBlobId(), IdBytesConverter::blob),
                    read(request.getShardIdsList(), IdBytesConverter::shards));
            return NoteIntactShardsResponse.getDefaultInstance();
        });
    }

    @Override
    public void listPlacements(ListPlacementsRequest request, StreamObserver<ListPlacementsResponse> observer) {
        respond(observer, () -> {
            int limit = ClampedPageSize.of(request.getLimit(), MAX_PLACEMENTS);
            List<BlobPlacement> page = blobs.placements(
                    request.getAfter().isEmpty() ? null : read(request.getAfter(), IdBytesConverter::blob), limit + 1);
            ListPlacementsResponse.Builder response =
                    ListPlacementsResponse.newBuilder().setMore(page.size() > limit);
            page.stream().limit(limit).map(BlobProtoConverter::message).forEach(response::addBlobs);
            return response.build();
        });
    }

    @Override
    public void findObjectsOfBlobs(
            FindObjectsOfBlobsRequest request, StreamObserver<FindObjectsOfBlobsResponse> observer) {
        respond(
                observer,
                () -> referenceFinder.find(
                        read(request.getBlobIdsList(), IdBytesConverter::blobs), request.getAfter()));
    }

    @Override
    public void noteSeenEpoch(NoteSeenEpochRequest request, StreamObserver<SweepState> observer) {
        respond(observer, () -> {
            DriveId drive = read(request.getDriveId(), DriveId::parse);
            boolean before = deletionHalt.state().getHalted();
            SweepState after = deletionHalt.noteSeenEpoch(request.getEpoch());
            if (after.getHalted() && !before) {
                LOG.error(
                        "Sweep halted, because the catalogue was restored from a backup: drive {} has recorded epoch {}, the catalogue is at {}."
                                + " No shards are deleted until `anvil admin sweep resume`",
                        drive,
                        request.getEpoch(),
                        after.getEpoch());
            }
            return after;
        });
    }

    @Override
    public void findLocks(FindLocksRequest request, StreamObserver<FindLocksResponse> observer) {
        respond(
                observer,
                () -> FindLocksResponse.newBuilder()
                        .setFound(lockedData.mayExist())
                        .build());
    }

    @Override
    public void getSweepState(GetSweepStateRequest request, StreamObserver<SweepState> observer) {
        respond(observer, () -> deletionHalt.state());
    }

    /**
     * The audit log is in another database. The entry is written first, because an extra entry is better than a missing
     * one.
     */
    @Override
    public void resumeSweep(ResumeSweepRequest request, StreamObserver<SweepState> observer) {
        respond(observer, () -> {
            SweepState before = deletionHalt.state();
            String detail = before.getHalted()
                    ? "halted since " + Instant.ofEpochMilli(before.getHaltedMillis()) + " at epoch "
                            + before.getEpoch() + ", drives have recorded epoch " + before.getSeenEpoch()
                    : "was not halted";
            audit.ifPresent(log -> log.addEntry("sweep.resume", "catalogue", detail));
            LOG.warn("Sweep resumed: {}", detail);
            return before.getHalted() ? deletionHalt.resume() : before;
        });
    }

    @Override
    public void countShards(CountShardsRequest request, StreamObserver<CountShardsResponse> observer) {
        respond(observer, () -> {
            List<Long> counts = counter.count(request.getDriveIdsList().stream()
                    .map(drive -> read(drive, DriveId::parse))
                    .toList());
            return CountShardsResponse.newBuilder().addAllCounts(counts).build();
        });
    }

    @Override
    public void measureBlobs(MeasureBlobsRequest request, StreamObserver<MeasureBlobsResponse> observer) {
        respond(observer, () -> {
            List<DriveId> drives = request.getDriveIdsList().stream()
                    .map(drive -> read(drive, DriveId::parse))
                    .toList();
            return MeasureBlobsResponse.newBuilder()
                    .addAllGroups(counter.measure(drives, request.getSmallBytes()))
                    .build();
        });
    }
}
