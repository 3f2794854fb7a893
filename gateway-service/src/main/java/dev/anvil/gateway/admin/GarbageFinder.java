package dev.anvil.gateway.admin;

import static dev.anvil.runtime.failure.RequestArguments.read;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.OrphanedShard;
import dev.anvil.admin.v1.VerifyDriveRequest;
import dev.anvil.admin.v1.VerifyDriveResponse;
import dev.anvil.metadata.v1.BlobCatalogueGrpc.BlobCatalogueBlockingStub;
import dev.anvil.metadata.v1.ClassifyShardsRequest;
import dev.anvil.metadata.v1.DescribeCatalogueRequest;
import dev.anvil.metadata.v1.DescribeCatalogueResponse;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.message.UuidBytes;
import dev.anvil.storage.v1.CatalogueStamp;
import dev.anvil.storage.v1.ListCorruptShardsRequest;
import dev.anvil.storage.v1.ListShardsRequest;
import dev.anvil.storage.v1.ListShardsResponse;
import dev.anvil.storage.v1.ShardEntry;
import dev.anvil.storage.v1.ShardServiceGrpc.ShardServiceBlockingStub;
import io.grpc.StatusRuntimeException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Compares the contents of a drive with the catalogue, page by page. */
@Component
final class GarbageFinder {
    private static final int MAX_PAGE = 10_000;
    private static final int DEFAULT_PAGE = 1_000;

    private final StorageNodeClients storageNodes;

    GarbageFinder(StorageNodeClients storageNodes) {
        this.storageNodes = storageNodes;
    }

    VerifyDriveResponse findPage(VerifyDriveRequest request, BlobCatalogueBlockingStub catalogue) {
        DriveId drive = read(request.getDriveId(), DriveId::parse);
        if (request.getLimit() > MAX_PAGE) {
            throw ServiceFailure.invalid("a page has at most " + MAX_PAGE + " shards");
        }
        ShardServiceBlockingStub node = storageNodes.clientFor(drive);
        ListShardsRequest listRequest = ListShardsRequest.newBuilder()
                .setDriveId(drive.toString())
                .setAfter(request.getAfter())
                .setLimit(request.getLimit() == 0 ? DEFAULT_PAGE : request.getLimit())
                .build();
        boolean catalogueWentBack = catalogueWentBack(node, listRequest, catalogue);
        // Without a catalogue stamp the drive does not check the epoch, which is only needed for deletions.
        ListShardsResponse page = node.listShards(listRequest);
        VerifyDriveResponse.Builder response = VerifyDriveResponse.newBuilder()
                .setShards(page.getShardsCount())
                .setCorrupt(node.listCorruptShards(ListCorruptShardsRequest.newBuilder()
                                .setDriveId(drive.toString())
                                .build())
                        .getShardIdsCount())
                .setCatalogueWentBack(catalogueWentBack)
                .setMore(page.getMore());
        if (page.getShardsCount() > 0) {
            response.setNext(page.getShards(page.getShardsCount() - 1).getShardId());
            orphaned(drive, page.getShardsList(), catalogue).forEach(response::addOrphaned);
        }
        return response.build();
    }

    private static boolean catalogueWentBack(
            ShardServiceBlockingStub node, ListShardsRequest listRequest, BlobCatalogueBlockingStub catalogue) {
        DescribeCatalogueResponse description =
                catalogue.describeCatalogue(DescribeCatalogueRequest.getDefaultInstance());
        CatalogueStamp stamp = CatalogueStamp.newBuilder()
                .setCatalogueId(description.getCatalogueId())
                .setEpoch(description.getEpoch())
                .build();
        try {
            ListShardsResponse _ = node.listShards(
                    listRequest.toBuilder().setCatalogue(stamp).setLimit(1).build());
            return false;
        } catch (StatusRuntimeException e) {
            if (GrpcStatusConverter.fromStatus(e).is(RefusalReason.EPOCH_WENT_BACK)) {
                return true;
            }
            throw e;
        }
    }

    private static List<OrphanedShard> orphaned(
            DriveId drive, List<ShardEntry> shards, BlobCatalogueBlockingStub catalogue) {
        Set<ByteString> orphaned = new HashSet<>(catalogue
                .classifyShards(ClassifyShardsRequest.newBuilder()
                        .setDriveId(drive.toString())
                        .addAllShardIds(
                                shards.stream().map(ShardEntry::getShardId).toList())
                        .setForVerification(true)
                        .build())
                .getUnreferencedList());
        return shards.stream()
                .filter(shard -> orphaned.contains(shard.getShardId()))
                .map(shard -> OrphanedShard.newBuilder()
                        .setShardId(shard.getShardId())
                        .setLength(shard.getLength())
                        .setBornMillis(new ShardId(UuidBytes.toUuid(shard.getShardId()))
                                .createdAt()
                                .toEpochMilli())
                        .build())
                .toList();
    }
}
