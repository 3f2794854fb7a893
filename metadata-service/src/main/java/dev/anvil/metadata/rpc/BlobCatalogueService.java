package dev.anvil.metadata.rpc;

import static dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator.read;

import dev.anvil.catalogue.blob.BlobPlacement;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.peer.BlobProtoConverter;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.blob.BlobReferenceFinder;
import dev.anvil.metadata.blob.Blobs;
import dev.anvil.metadata.blob.PostRestoreDeletionHalt;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.ClassifyShardsRequest;
import dev.anvil.metadata.v1.ClassifyShardsResponse;
import dev.anvil.metadata.v1.CountShardsRequest;
import dev.anvil.metadata.v1.CountShardsResponse;
import dev.anvil.metadata.v1.DescribeCatalogueRequest;
import dev.anvil.metadata.v1.DescribeCatalogueResponse;
import dev.anvil.metadata.v1.FindObjectsOfBlobsRequest;
import dev.anvil.metadata.v1.FindObjectsOfBlobsResponse;
import dev.anvil.metadata.v1.ForgetShardsRequest;
import dev.anvil.metadata.v1.ForgetShardsResponse;
import dev.anvil.metadata.v1.GetSweepStateRequest;
import dev.anvil.metadata.v1.HoldBlobsRequest;
import dev.anvil.metadata.v1.HoldBlobsResponse;
import dev.anvil.metadata.v1.ListLiveBlobsRequest;
import dev.anvil.metadata.v1.ListLiveBlobsResponse;
import dev.anvil.metadata.v1.ListPlacementsRequest;
import dev.anvil.metadata.v1.ListPlacementsResponse;
import dev.anvil.metadata.v1.LookUpBlobsRequest;
import dev.anvil.metadata.v1.LookUpBlobsResponse;
import dev.anvil.metadata.v1.NoteBrokenShardsRequest;
import dev.anvil.metadata.v1.NoteBrokenShardsResponse;
import dev.anvil.metadata.v1.NoteDamageRequest;
import dev.anvil.metadata.v1.NoteDamageResponse;
import dev.anvil.metadata.v1.NoteSeenEpochRequest;
import dev.anvil.metadata.v1.ObjectOfBlobs;
import dev.anvil.metadata.v1.ReplaceShardsRequest;
import dev.anvil.metadata.v1.ReplaceShardsResponse;
import dev.anvil.metadata.v1.ResumeSweepRequest;
import dev.anvil.metadata.v1.SwapShardRequest;
import dev.anvil.metadata.v1.SwapShardResponse;
import dev.anvil.metadata.v1.SweepState;
import dev.anvil.model.BlobId;
import dev.anvil.model.CatalogueStamp;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.message.UuidBytes;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** The gRPC service for blobs, used by workers and by gateways that find damage. */
@Component
@ConditionalOnRegionalDatabase
final class BlobCatalogueService extends BlobCatalogueGrpc.BlobCatalogueImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(BlobCatalogueService.class);

    private static final int MAX_PLACEMENTS = 1_000;

    private final Blobs blobs;
    private final BlobReferenceFinder referenceFinder;
    private final PostRestoreDeletionHalt deletionHalt;
    private final Optional<AuditLog> audit;

    /** @param audit present if this process also serves the global database */
    BlobCatalogueService(
            Blobs blobs,
            BlobReferenceFinder referenceFinder,
            PostRestoreDeletionHalt deletionHalt,
            Optional<AuditLog> audit) {
        this.blobs = blobs;
        this.referenceFinder = referenceFinder;
        this.deletionHalt = deletionHalt;
        this.audit = audit;
    }

    @Override
    public void lookUpBlobs(LookUpBlobsRequest request, StreamObserver<LookUpBlobsResponse> observer) {
        List<BlobId> requested = read(request.getBlobIdsList(), IdBytesConverter::blobs);
        Map<BlobId, BlobStatus> found = blobs.lookUp(requested);
        LookUpBlobsResponse.Builder response = LookUpBlobsResponse.newBuilder();
        requested.forEach(blob ->
                response.addBlobs(BlobProtoConverter.message(found.getOrDefault(blob, new BlobStatus.Unknown()))));
        UnaryResponseSender.send(observer, response.build());
    }

    @Override
    public void forgetShards(ForgetShardsRequest request, StreamObserver<ForgetShardsResponse> observer) {
        Map<BlobId, List<ShardId>> deletedShards = new HashMap<>();
        request.getBlobsList()
                .forEach(blob -> deletedShards.put(
                        read(blob.getBlobId(), IdBytesConverter::blob),
                        read(blob.getShardIdsList(), IdBytesConverter::shards)));
        UnaryResponseSender.send(
                observer,
                ForgetShardsResponse.newBuilder()
                        .addAllForgotten(IdBytesConverter.ofBlobs(blobs.forgetShards(deletedShards)))
                        .build());
    }

    @Override
    public void swapShard(SwapShardRequest request, StreamObserver<SwapShardResponse> observer) {
        boolean swapped = blobs.swapShard(
                read(request.getBlobId(), IdBytesConverter::blob),
                request.getSlot(),
                Math.toIntExact(request.getPlacementVersion()),
                read(request.getReplacement(), BlobProtoConverter::shard));
        UnaryResponseSender.send(
                observer, SwapShardResponse.newBuilder().setSwapped(swapped).build());
    }

    @Override
    public void replaceShards(ReplaceShardsRequest request, StreamObserver<ReplaceShardsResponse> observer) {
        boolean replaced = blobs.replaceShards(
                read(request.getReplacements(), BlobProtoConverter::layout),
                request.getPlacementVersion(),
                Duration.ofMillis(request.getKeepMillis()));
        UnaryResponseSender.send(
                observer,
                ReplaceShardsResponse.newBuilder().setReplaced(replaced).build());
    }

    @Override
    public void listLiveBlobs(ListLiveBlobsRequest request, StreamObserver<ListLiveBlobsResponse> observer) {
        ListLiveBlobsResponse.Builder response = ListLiveBlobsResponse.newBuilder();
        blobs.liveBlobs(
                        read(request.getAfter(), IdBytesConverter::blob),
                        read(request.getLast(), IdBytesConverter::blob),
                        ClampedPageSize.of(request.getLimit(), MAX_PLACEMENTS))
                .forEach(blob -> response.addBlobs(BlobProtoConverter.message(blob)));
        UnaryResponseSender.send(observer, response.build());
    }

    @Override
    public void holdBlobs(HoldBlobsRequest request, StreamObserver<HoldBlobsResponse> observer) {
        List<BlobId> dead = blobs.postponeDeletion(read(request.getBlobIdsList(), IdBytesConverter::blobs));
        UnaryResponseSender.send(
                observer,
                HoldBlobsResponse.newBuilder()
                        .addAllDead(dead.stream()
                                .map(blob -> IdBytesConverter.of(blob))
                                .toList())
                        .setStayMillis(blobs.reclaimDelay().toMillis())
                        .build());
    }

    @Override
    public void noteDamage(NoteDamageRequest request, StreamObserver<NoteDamageResponse> observer) {
        BlobId blob = read(request.getBlobId(), IdBytesConverter::blob);
        LOG.info("Blob is damaged: {}, slots {}: {}", blob, request.getSlotsList(), request.getReason());
        blobs.noteDamage(blob);
        UnaryResponseSender.send(observer, NoteDamageResponse.getDefaultInstance());
    }

    @Override
    public void classifyShards(ClassifyShardsRequest request, StreamObserver<ClassifyShardsResponse> observer) {
        ClassifyShardsResponse.Builder response = ClassifyShardsResponse.newBuilder();
        DriveId drive = read(request.getDriveId(), DriveId::parse);
        List<ShardId> shards = read(request.getShardIdsList(), IdBytesConverter::shards);
        if (request.getForVerification()) {
            blobs.unreferenced(drive, shards).forEach(shard -> response.addUnreferenced(IdBytesConverter.of(shard)));
        } else {
            blobs.garbage(drive, shards).forEach(shard -> response.addGarbage(IdBytesConverter.of(shard)));
        }
        UnaryResponseSender.send(observer, response.build());
    }

    @Override
    public void describeCatalogue(
            DescribeCatalogueRequest request, StreamObserver<DescribeCatalogueResponse> observer) {
        CatalogueStamp stamp = blobs.catalogueStamp();
        UnaryResponseSender.send(
                observer,
                DescribeCatalogueResponse.newBuilder()
                        .setCatalogueId(UuidBytes.of(stamp.catalogue()))
                        .setEpoch(stamp.epoch())
                        .build());
    }

    @Override
    public void noteBrokenShards(NoteBrokenShardsRequest request, StreamObserver<NoteBrokenShardsResponse> observer) {
        DriveId drive = read(request.getDriveId(), DriveId::parse);
        int noted = blobs.noteBrokenShards(drive, read(request.getShardIdsList(), IdBytesConverter::shards));
        LOG.info(
                "Damaged shards reported: {} on drive {}, of {} blobs: {}",
                request.getShardIdsCount(),
                drive,
                noted,
                request.getReason());
        UnaryResponseSender.send(
                observer, NoteBrokenShardsResponse.newBuilder().setNoted(noted).build());
    }

    @Override
    public void listPlacements(ListPlacementsRequest request, StreamObserver<ListPlacementsResponse> observer) {
        int limit = ClampedPageSize.of(request.getLimit(), MAX_PLACEMENTS);
        List<BlobPlacement> page = blobs.placements(
                request.getAfter().isEmpty() ? null : read(request.getAfter(), IdBytesConverter::blob), limit + 1);
        ListPlacementsResponse.Builder response =
                ListPlacementsResponse.newBuilder().setMore(page.size() > limit);
        page.stream().limit(limit).map(BlobProtoConverter::message).forEach(response::addBlobs);
        UnaryResponseSender.send(observer, response.build());
    }

    @Override
    public void findObjectsOfBlobs(
            FindObjectsOfBlobsRequest request, StreamObserver<FindObjectsOfBlobsResponse> observer) {
        BlobReferenceFinder.ReferencePage page =
                referenceFinder.find(read(request.getBlobIdsList(), IdBytesConverter::blobs), request.getAfter());
        FindObjectsOfBlobsResponse.Builder response = FindObjectsOfBlobsResponse.newBuilder()
                .setNext(page.next())
                .setMore(!page.next().isEmpty());
        page.references().forEach(reference -> response.addObjects(message(reference)));
        UnaryResponseSender.send(observer, response.build());
    }

    private static ObjectOfBlobs message(BlobReferenceFinder.Reference reference) {
        VersionId version = reference.version();
        String upload = reference.upload();
        ObjectOfBlobs.Builder message = ObjectOfBlobs.newBuilder()
                .setBucketId(IdBytesConverter.of(reference.bucket()))
                .setKey(reference.key().value())
                .setVersionId(version == null ? "" : version.value())
                .setUploadId(upload == null ? "" : upload);
        reference.blobs().forEach(blob -> message.addBlobIds(IdBytesConverter.of(blob)));
        return message.build();
    }

    @Override
    public void noteSeenEpoch(NoteSeenEpochRequest request, StreamObserver<SweepState> observer) {
        DriveId drive = read(request.getDriveId(), DriveId::parse);
        boolean before = deletionHalt.state().isHalted();
        PostRestoreDeletionHalt.State after = deletionHalt.noteSeenEpoch(request.getEpoch());
        if (after.isHalted() && !before) {
            LOG.error(
                    "Sweep halted, because the catalogue was restored from a backup: drive {} has recorded epoch {}, the catalogue is at {}."
                            + " No shards are deleted until `anvil admin sweep resume`",
                    drive,
                    request.getEpoch(),
                    after.epoch());
        }
        UnaryResponseSender.send(observer, message(after));
    }

    @Override
    public void getSweepState(GetSweepStateRequest request, StreamObserver<SweepState> observer) {
        UnaryResponseSender.send(observer, message(deletionHalt.state()));
    }

    /**
     * The audit log is in another database. The entry is written first, because an extra entry is better than a missing
     * one.
     */
    @Override
    public void resumeSweep(ResumeSweepRequest request, StreamObserver<SweepState> observer) {
        PostRestoreDeletionHalt.State before = deletionHalt.state();
        String detail = before.isHalted()
                ? "halted since " + before.haltedSince().get() + " at epoch " + before.epoch()
                        + ", drives have recorded epoch " + before.seenEpoch()
                : "was not halted";
        audit.ifPresent(log -> log.addEntry("sweep.resume", "catalogue", detail));
        LOG.warn("Sweep resumed: {}", detail);
        UnaryResponseSender.send(observer, message(before.isHalted() ? deletionHalt.resume() : before));
    }

    private static SweepState message(PostRestoreDeletionHalt.State state) {
        return SweepState.newBuilder()
                .setHalted(state.isHalted())
                .setEpoch(state.epoch())
                .setSeenEpoch(state.seenEpoch())
                .setHaltedMillis(state.haltedSince().map(Instant::toEpochMilli).orElse(0L))
                .build();
    }

    @Override
    public void countShards(CountShardsRequest request, StreamObserver<CountShardsResponse> observer) {
        List<Long> counts = blobs.countShards(request.getDriveIdsList().stream()
                .map(drive -> read(drive, DriveId::parse))
                .toList());
        UnaryResponseSender.send(
                observer, CountShardsResponse.newBuilder().addAllCounts(counts).build());
    }
}
