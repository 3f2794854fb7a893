package dev.anvil.gc.peer;

import dev.anvil.catalogue.peer.BlobProtoConverter;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gc.audit.ShardPlacementClient;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.BlobCatalogueGrpc.BlobCatalogueBlockingStub;
import dev.anvil.metadata.v1.ListPlacementsRequest;
import dev.anvil.metadata.v1.ListPlacementsResponse;
import dev.anvil.metadata.v1.NoteBrokenShardsRequest;
import dev.anvil.metadata.v1.NoteDamageRequest;
import dev.anvil.metadata.v1.NoteSeenEpochRequest;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import io.grpc.Channel;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Reads the locations of shards from the metadata service. */
@Component
final class GrpcShardPlacementClient implements ShardPlacementClient {
    private final BlobCatalogueBlockingStub stub;

    GrpcShardPlacementClient(Channel channel) {
        this.stub = BlobCatalogueGrpc.newBlockingStub(channel);
    }

    @Override
    public Page page(Optional<BlobId> after, int limit) {
        ListPlacementsRequest.Builder request =
                ListPlacementsRequest.newBuilder().setLimit(limit);
        after.ifPresent(blob -> request.setAfter(IdBytesConverter.of(blob)));
        ListPlacementsResponse response = CatalogueCallExecutor.callOnce(() -> stub.listPlacements(request.build()));
        return new Page(
                response.getBlobsList().stream()
                        .map(BlobProtoConverter::placement)
                        .toList(),
                response.getMore());
    }

    @Override
    public void noteDamage(BlobId blob, List<Integer> slots, String reason) {
        NoteDamageRequest request = NoteDamageRequest.newBuilder()
                .setBlobId(IdBytesConverter.of(blob))
                .addAllSlots(slots)
                .setReason(reason)
                .build();
        var _ = CatalogueCallExecutor.callOnce(() -> stub.noteDamage(request));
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
