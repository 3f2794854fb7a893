package dev.anvil.gateway.admin;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.DamagedBlob;
import dev.anvil.admin.v1.MissingShard;
import dev.anvil.admin.v1.SilentDrive;
import dev.anvil.admin.v1.VerifyBlobsRequest;
import dev.anvil.admin.v1.VerifyBlobsResponse;
import dev.anvil.metadata.v1.BlobCatalogueGrpc.BlobCatalogueBlockingStub;
import dev.anvil.metadata.v1.BlobPlacement;
import dev.anvil.metadata.v1.BlobState;
import dev.anvil.metadata.v1.BlobStatus;
import dev.anvil.metadata.v1.ListPlacementsRequest;
import dev.anvil.metadata.v1.ListPlacementsResponse;
import dev.anvil.metadata.v1.LookUpBlobsRequest;
import dev.anvil.metadata.v1.ShardPlacement;
import dev.anvil.model.DriveId;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.storage.v1.CheckShardsRequest;
import dev.anvil.storage.v1.ListCorruptShardsRequest;
import dev.anvil.storage.v1.ShardServiceGrpc.ShardServiceBlockingStub;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Compares the blobs in the catalogue with the drives, page by page. */
@Component
final class DamagedBlobFinder {
    private static final int MAX_PAGE = 1_000;
    private static final int DEFAULT_PAGE = 500;

    private final StorageNodeClients storageNodes;

    DamagedBlobFinder(StorageNodeClients storageNodes) {
        this.storageNodes = storageNodes;
    }

    VerifyBlobsResponse findPage(VerifyBlobsRequest request, BlobCatalogueBlockingStub catalogue) {
        if (request.getLimit() > MAX_PAGE) {
            throw ServiceFailure.invalid("a page has at most " + MAX_PAGE + " blobs");
        }
        ListPlacementsResponse page = catalogue.listPlacements(ListPlacementsRequest.newBuilder()
                .setAfter(request.getAfter())
                .setLimit(request.getLimit() == 0 ? DEFAULT_PAGE : request.getLimit())
                .build());
        VerifyBlobsResponse.Builder response =
                VerifyBlobsResponse.newBuilder().setBlobs(page.getBlobsCount()).setMore(page.getMore());
        ShardCheckResult check = checkShards(page.getBlobsList(), response);
        for (BlobPlacement blob : page.getBlobsList()) {
            response.setNext(blob.getBlobId());
            if (blob.getShardsList().stream().anyMatch(check::mayBeMissing)) {
                describeDamage(blob, check, catalogue).ifPresent(response::addDamaged);
            }
        }
        return response.build();
    }

    /**
     * @param missing shards that the drives lack or report as corrupt
     * @param unknown shards on drives that did not respond
     */
    private record ShardCheckResult(Set<ByteString> missing, Set<ByteString> unknown) {
        boolean mayBeMissing(ShardPlacement shard) {
            return isMissing(shard) || unknown.contains(shard.getShardId());
        }

        boolean isMissing(ShardPlacement shard) {
            return shard.getShardId().isEmpty() || missing.contains(shard.getShardId());
        }
    }

    private ShardCheckResult checkShards(List<BlobPlacement> blobs, VerifyBlobsResponse.Builder response) {
        Map<String, List<ByteString>> byDrive = new HashMap<>();
        for (BlobPlacement blob : blobs) {
            for (ShardPlacement shard : blob.getShardsList()) {
                if (!shard.getShardId().isEmpty()) {
                    byDrive.computeIfAbsent(shard.getDriveId(), _ -> new ArrayList<>())
                            .add(shard.getShardId());
                }
            }
        }
        ShardCheckResult check = new ShardCheckResult(new HashSet<>(), new HashSet<>());
        byDrive.forEach((id, shards) -> {
            DriveId drive = DriveId.parse(id);
            try {
                check.missing().addAll(missing(drive, shards));
            } catch (ServiceFailure e) {
                check.unknown().addAll(shards);
                response.addSilent(
                        SilentDrive.newBuilder().setDriveId(drive.toString()).setProblem(e.message()));
            }
        });
        return check;
    }

    private Set<ByteString> missing(DriveId drive, List<ByteString> shards) {
        ShardServiceBlockingStub node = storageNodes.clientFor(drive);
        try {
            Set<ByteString> missing = new HashSet<>(node.checkShards(CheckShardsRequest.newBuilder()
                            .setDriveId(drive.toString())
                            .addAllShardIds(shards)
                            .build())
                    .getMissingList());
            missing.addAll(node.listCorruptShards(ListCorruptShardsRequest.newBuilder()
                            .setDriveId(drive.toString())
                            .build())
                    .getShardIdsList());
            return missing;
        } catch (StatusRuntimeException e) {
            throw GrpcStatusConverter.fromStatus(e);
        }
    }

    /** Looks the blob up again, because it may have been deleted or repaired during the comparison. */
    private static Optional<DamagedBlob> describeDamage(
            BlobPlacement listed, ShardCheckResult check, BlobCatalogueBlockingStub catalogue) {
        BlobStatus current = catalogue
                .lookUpBlobs(LookUpBlobsRequest.newBuilder()
                        .addBlobIds(listed.getBlobId())
                        .build())
                .getBlobs(0);
        List<ShardPlacement> shards = current.getLayout().getShardsList();
        if (current.getState() != BlobState.BLOB_STATE_LIVE || !shards.equals(listed.getShardsList())) {
            return Optional.empty();
        }
        DamagedBlob.Builder damaged = DamagedBlob.newBuilder()
                .setBlobId(listed.getBlobId())
                .setData(current.getLayout().getScheme().getData());
        int present = 0;
        for (int slot = 0; slot < shards.size(); slot++) {
            ShardPlacement shard = shards.get(slot);
            if (check.isMissing(shard)) {
                damaged.addMissing(MissingShard.newBuilder()
                        .setSlot(slot)
                        .setDriveId(shard.getDriveId())
                        .setShardId(shard.getShardId()));
            } else if (check.mayBeMissing(shard)) {
                damaged.setUnknown(damaged.getUnknown() + 1);
            } else {
                present++;
            }
        }
        return Optional.of(damaged.setPresent(present).build());
    }
}
