package dev.anvil.client;

import com.google.protobuf.ByteString;
import dev.anvil.admin.v1.DamagedBlob;
import dev.anvil.admin.v1.OrphanedShard;
import dev.anvil.admin.v1.VerifyDriveRequest;
import dev.anvil.admin.v1.VerifyDriveResponse;
import dev.anvil.status.NodeInfo;
import io.grpc.StatusRuntimeException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/** Scans the catalogue and then each drive page by page, so that calls and memory stay bounded. */
public final class CatalogueVerifier {
    private static final int SHARD_PAGE_SIZE = 2_000;

    /**
     * Younger orphaned shards may belong to an upload that is not committed yet. The sweep waits much longer than this.
     */
    private static final Duration RECENT = Duration.ofMinutes(10);

    private final AdminClient stub;
    private final BlobVerification blobs;
    private final Consumer<String> progress;
    private final Map<String, String> silent = new LinkedHashMap<>();
    private final List<CatalogueVerificationResult.DriveFindings> drives = new ArrayList<>();
    private boolean catalogueWentBack;

    /** Does not read the contents. */
    public CatalogueVerifier(AdminClient stub, int limit, Consumer<String> progress) {
        this(stub, new BlobVerification(false, limit), progress);
    }

    /** @param blobs may have begun or ended already */
    public CatalogueVerifier(AdminClient stub, BlobVerification blobs, Consumer<String> progress) {
        this.progress = progress;
        this.stub = stub;
        this.blobs = blobs;
    }

    public CatalogueVerificationResult run() {
        while (blobs.hasNext()) {
            blobs.next(stub);
            progress.accept("checked %,d blobs".formatted(blobs.blobs()));
        }
        blobs.silent().forEach(drive -> silent.put(drive.getDriveId(), drive.getProblem()));
        List<CatalogueVerificationResult.Damaged> damaged = damagedWithObjects();
        long reduced = blobs.count(BlobVerification.State.REDUCED);
        long uncertain = blobs.count(BlobVerification.State.UNCERTAIN);
        long lost = blobs.count(BlobVerification.State.LOST);
        for (NodeInfo node : Listings.nodes(stub)) {
            for (NodeInfo.Drive drive : node.drives()) {
                if (!drive.isGone()) {
                    verifyDrive(drive.driveId(), node.nodeId());
                    if (drive.state() == NodeInfo.State.DOWN) {
                        // The index of a failed drive may still list all its shards.
                        silent.putIfAbsent(drive.driveId(), "it has failed: " + drive.problem());
                    }
                }
            }
        }
        long inBackup = blobs.count(BlobVerification.State.IN_BACKUP);
        // Drives also count shards that a repair has replaced. If the contents were read, the blobs tell the truth.
        long corrupt = blobs.readsContents()
                ? 0
                : drives.stream()
                        .mapToLong(CatalogueVerificationResult.DriveFindings::corrupt)
                        .sum();
        long orphaned = drives.stream()
                .mapToLong(drive -> drive.orphaned() - drive.recent())
                .sum();
        return new CatalogueVerificationResult(
                reduced + inBackup + uncertain + lost + corrupt + orphaned == 0
                        && silent.isEmpty()
                        && !catalogueWentBack,
                blobs.readsContents(),
                catalogueWentBack,
                new CatalogueVerificationResult.BlobCounts(
                        blobs.blobs(),
                        blobs.blobs() - reduced - inBackup - uncertain - lost,
                        reduced,
                        inBackup,
                        uncertain,
                        lost,
                        damaged),
                drives,
                silent.entrySet().stream()
                        .map(drive -> new CatalogueVerificationResult.Silent(drive.getKey(), drive.getValue()))
                        .toList());
    }

    private List<CatalogueVerificationResult.Damaged> damagedWithObjects() {
        Map<ByteString, List<CatalogueVerificationResult.StoredObject>> objects = new ObjectsByBlobLookup(stub)
                .find(blobs.damaged().stream().map(DamagedBlob::getBlobId).toList());
        return blobs.damaged().stream()
                .map(blob -> new CatalogueVerificationResult.Damaged(
                        id(blob.getBlobId()),
                        blobs.stateOf(blob).name().toLowerCase(Locale.ROOT).replace('_', ' '),
                        blob.getData(),
                        blob.getPresent(),
                        blob.getUnknown(),
                        blob.getMissingList().stream()
                                .map(shard -> new CatalogueVerificationResult.Missing(
                                        shard.getSlot(),
                                        shard.getDriveId(),
                                        id(shard.getShardId()),
                                        shard.getDamaged()))
                                .toList(),
                        objects.getOrDefault(blob.getBlobId(), List.of())))
                .toList();
    }

    private void verifyDrive(String driveId, String node) {
        long shards = 0;
        long orphaned = 0;
        long recent = 0;
        long bytes = 0;
        long corrupt = 0;
        List<CatalogueVerificationResult.Orphan> orphans = new ArrayList<>();
        Instant recentSince = Instant.now().minus(RECENT);
        ByteString after = ByteString.EMPTY;
        boolean more = true;
        try {
            while (more) {
                VerifyDriveResponse page = stub.verification()
                        .verifyDrive(VerifyDriveRequest.newBuilder()
                                .setDriveId(driveId)
                                .setAfter(after)
                                .setLimit(SHARD_PAGE_SIZE)
                                .build());
                for (OrphanedShard shard : page.getOrphanedList()) {
                    Instant created = Instant.ofEpochMilli(shard.getBornMillis());
                    orphaned++;
                    bytes += shard.getLength();
                    recent += created.isAfter(recentSince) ? 1 : 0;
                    if (orphans.size() < blobs.limit()) {
                        orphans.add(new CatalogueVerificationResult.Orphan(
                                id(shard.getShardId()), shard.getLength(), created));
                    }
                }
                catalogueWentBack |= page.getCatalogueWentBack();
                shards += page.getShards();
                progress.accept("checked %,d drives, and %,d shards of the next".formatted(drives.size(), shards));
                corrupt = page.getCorrupt();
                after = page.getNext();
                more = page.getMore();
            }
        } catch (StatusRuntimeException e) {
            silent.putIfAbsent(driveId, String.valueOf(e.getStatus().getDescription()));
        }
        drives.add(new CatalogueVerificationResult.DriveFindings(
                driveId, node, shards, orphaned, recent, bytes, corrupt, orphans));
    }

    private static String id(ByteString bytes) {
        if (bytes.isEmpty()) {
            return "";
        }
        ByteBuffer buffer = bytes.asReadOnlyByteBuffer();
        return new UUID(buffer.getLong(), buffer.getLong()).toString();
    }
}
