package dev.anvil.gc.peer;

import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.blob.ShardReplacement;
import dev.anvil.catalogue.peer.BlobProtoConverter;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gc.audit.ShardPlacementClient;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.BlobCatalogueGrpc.BlobCatalogueBlockingStub;
import dev.anvil.metadata.v1.ClassifyShardsRequest;
import dev.anvil.metadata.v1.DeletedShards;
import dev.anvil.metadata.v1.ForgetShardsRequest;
import dev.anvil.metadata.v1.ListLiveBlobsRequest;
import dev.anvil.metadata.v1.LookUpBlobsRequest;
import dev.anvil.metadata.v1.NoteBrokenShardsRequest;
import dev.anvil.metadata.v1.NoteIntactShardsRequest;
import dev.anvil.metadata.v1.NoteSeenEpochRequest;
import dev.anvil.metadata.v1.ReplaceShardsRequest;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.failure.ServiceFailure.Kind;
import io.grpc.Channel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Accesses the regional catalogue through the metadata service. */
@Component
final class GrpcBlobCatalogue implements BlobCatalogue, ShardPlacementClient {
    private final BlobCatalogueBlockingStub stub;

    GrpcBlobCatalogue(Channel channel) {
        this.stub = BlobCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public Map<BlobId, BlobStatus> lookUp(Set<BlobId> blobs) {
        List<BlobId> requested = List.copyOf(blobs);
        LookUpBlobsRequest request = LookUpBlobsRequest.newBuilder()
                .addAllBlobIds(IdBytesConverter.ofBlobs(requested))
                .build();
        var statuses =
                CatalogueCallExecutor.callOnce(() -> stub.lookUpBlobs(request)).getBlobsList();
        if (statuses.size() != requested.size()) {
            throw new IllegalStateException("requested " + requested.size() + " blobs, received " + statuses.size());
        }
        Map<BlobId, BlobStatus> found = new HashMap<>();
        for (int i = 0; i < requested.size(); i++) {
            found.put(requested.get(i), requireSameBlob(requested.get(i), BlobProtoConverter.status(statuses.get(i))));
        }
        return found;
    }

    /** Shards are deleted because of this response, so it must describe the requested blob. */
    private static BlobStatus requireSameBlob(BlobId requested, BlobStatus status) {
        if (status instanceof BlobStatus.Known known && !known.layout().blob().equals(requested)) {
            throw new IllegalStateException("requested blob " + requested + ", received "
                    + known.layout().blob());
        }
        return status;
    }

    @Override
    public Set<BlobId> forget(Map<BlobId, List<ShardId>> deletedShards) {
        ForgetShardsRequest.Builder request = ForgetShardsRequest.newBuilder();
        deletedShards.forEach((blob, shards) -> request.addBlobs(DeletedShards.newBuilder()
                .setBlobId(IdBytesConverter.of(blob))
                .addAllShardIds(IdBytesConverter.ofShards(shards))));
        return Set.copyOf(
                IdBytesConverter.blobs(CatalogueCallExecutor.callOnce(() -> stub.forgetShards(request.build()))
                        .getForgottenList()));
    }

    /** The call is never repeated, so a refusal proves that the catalogue does not refer to the new shards. */
    @Override
    public boolean replace(ShardReplacement replacement) {
        ReplaceShardsRequest request = ReplaceShardsRequest.newBuilder()
                .setReplacements(BlobProtoConverter.message(replacement.shards()))
                .setPlacementVersion(replacement.placementVersion())
                .addAllLostSlots(replacement.lostSlots())
                .setNeedsSpace(replacement.needsSpace())
                .build();
        return CatalogueCallExecutor.callOnce(() -> stub.replaceShards(request).getReplaced());
    }

    @Override
    public List<BlobStatus.Live> liveBlobs(BlobId after, BlobId last, int limit) {
        ListLiveBlobsRequest request = ListLiveBlobsRequest.newBuilder()
                .setAfter(IdBytesConverter.of(after))
                .setLast(IdBytesConverter.of(last))
                .setLimit(limit)
                .build();
        return CatalogueCallExecutor.callOnce(() -> stub.listLiveBlobs(request)).getBlobsList().stream()
                .map(blob ->
                        new BlobStatus.Live(BlobProtoConverter.layout(blob.getLayout()), blob.getPlacementVersion()))
                .toList();
    }

    @Override
    public Set<ShardId> garbage(DriveId drive, List<ShardId> shards) {
        ClassifyShardsRequest request = ClassifyShardsRequest.newBuilder()
                .setDriveId(drive.toString())
                .addAllShardIds(IdBytesConverter.ofShards(shards))
                .build();
        Set<ShardId> garbage =
                Set.copyOf(IdBytesConverter.shards(CatalogueCallExecutor.callOnce(() -> stub.classifyShards(request))
                        .getGarbageList()));
        if (!Set.copyOf(shards).containsAll(garbage)) {
            // No later check would prevent the deletion of a shard that was not in the request.
            throw new ServiceFailure(
                    Kind.INTERNAL,
                    "NOT_ASKED",
                    "the metadata service reported garbage shards that were not in the request");
        }
        return garbage;
    }

    @Override
    public void noteIntact(BlobId blob, List<ShardId> shards) {
        NoteIntactShardsRequest request = NoteIntactShardsRequest.newBuilder()
                .setBlobId(IdBytesConverter.of(blob))
                .addAllShardIds(IdBytesConverter.ofShards(shards))
                .build();
        var _ = CatalogueCallExecutor.callOnce(() -> stub.noteIntactShards(request));
    }

    @Override
    public int noteBroken(DriveId drive, List<ShardId> shards, String reason) {
        NoteBrokenShardsRequest request = NoteBrokenShardsRequest.newBuilder()
                .setDriveId(drive.toString())
                .addAllShardIds(IdBytesConverter.ofShards(shards))
                .setReason(reason)
                .build();
        return CatalogueCallExecutor.callOnce(
                () -> stub.noteBrokenShards(request).getNoted());
    }

    @Override
    public void noteSeenEpoch(DriveId drive, long epoch) {
        NoteSeenEpochRequest request = NoteSeenEpochRequest.newBuilder()
                .setDriveId(drive.toString())
                .setEpoch(epoch)
                .build();
        var _ = CatalogueCallExecutor.callOnce(() -> stub.noteSeenEpoch(request));
    }
}
