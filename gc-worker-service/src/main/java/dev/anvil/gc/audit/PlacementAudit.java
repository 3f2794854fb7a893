package dev.anvil.gc.audit;

import dev.anvil.blob.ShardException;
import dev.anvil.catalogue.blob.BlobPlacement;
import dev.anvil.gc.blob.LostDriveDetector;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import dev.anvil.model.ShardPlacement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the whole catalogue with the drives, page by page. A page costs one look-up and one call per drive. */
final class PlacementAudit {
    private static final Logger LOG = LoggerFactory.getLogger(PlacementAudit.class);

    private final ShardPlacementClient placements;
    private final DriveShardInspectionClient damageClient;
    private final LostDriveDetector lostDrives;
    private final Supplier<Set<DriveId>> writableDrives;
    private final PlacementAuditSettings settings;
    private final Set<DriveId> auditedLosses = new HashSet<>();
    private final Set<DriveId> auditedTargets = new HashSet<>();

    PlacementAudit(
            ShardPlacementClient placements,
            DriveShardInspectionClient damageClient,
            LostDriveDetector lostDrives,
            Supplier<Set<DriveId>> writableDrives,
            PlacementAuditSettings settings) {
        this.placements = placements;
        this.damageClient = damageClient;
        this.lostDrives = lostDrives;
        this.writableDrives = writableDrives;
        this.settings = settings;
    }

    /**
     * The number of checked blobs, the number of those that need a repair, and the drives on which they have shards.
     */
    record Findings(long blobs, long damaged, Set<DriveId> drives) {}

    /**
     * Returns whether a drive was lost since the last run began, or a drive that can take the shards of a lost one was
     * added. The next run then finds blobs to repair.
     */
    boolean isOutdated() {
        Set<DriveId> losses = lostDrives.lost();
        auditedLosses.retainAll(losses);
        return !losses.isEmpty()
                && !(auditedLosses.containsAll(losses) && auditedTargets.containsAll(writableDrives.get()));
    }

    Findings run(LeaseCheck lease) throws InterruptedException {
        auditedLosses.addAll(lostDrives.lost());
        auditedTargets.addAll(writableDrives.get());
        long blobs = 0;
        long damaged = 0;
        Set<DriveId> drivesInUse = new HashSet<>();
        Optional<BlobId> after = Optional.empty();
        boolean more = true;
        while (more) {
            lease.requireHeld();
            ShardPlacementClient.Page page = placements.page(after, settings.page());
            Set<ShardId> lost = findLost(page.blobs());
            for (BlobPlacement placement : page.blobs()) {
                placement.shards().values().forEach(shard -> drivesInUse.add(shard.drive()));
                List<Integer> slots = IntStream.range(0, placement.slots())
                        .filter(slot -> isLost(placement.shards().get(slot), lost))
                        .boxed()
                        .toList();
                if (!slots.isEmpty() && hasTargetDrive(placement, slots)) {
                    placements.noteDamage(placement.blob(), slots, "audit");
                    damaged++;
                }
            }
            blobs += page.blobs().size();
            more = page.more();
            after = page.blobs().isEmpty()
                    ? after
                    : Optional.of(page.blobs().getLast().blob());
            Thread.sleep(settings.pause());
        }
        return new Findings(blobs, damaged, drivesInUse);
    }

    /**
     * A missing shard was reported when the blob was committed. If it is still missing, that repair task was cancelled
     * or lost.
     */
    private static boolean isLost(@Nullable ShardPlacement shard, Set<ShardId> lost) {
        return shard == null || lost.contains(shard.shard());
    }

    /** Without a drive for the new shard a repair could only wait, and every audit would create another such task. */
    private boolean hasTargetDrive(BlobPlacement placement, List<Integer> lostSlots) {
        Set<DriveId> targets = new HashSet<>(writableDrives.get());
        placement.shards().forEach((slot, shard) -> {
            if (!lostSlots.contains(slot)) {
                targets.remove(shard.drive());
            }
        });
        return !targets.isEmpty();
    }

    private Set<ShardId> findLost(List<BlobPlacement> blobs) {
        Map<DriveId, List<ShardId>> byDrive = new HashMap<>();
        for (BlobPlacement placement : blobs) {
            placement
                    .shards()
                    .values()
                    .forEach(shard -> byDrive.computeIfAbsent(shard.drive(), _ -> new ArrayList<>())
                            .add(shard.shard()));
        }
        Set<ShardId> lost = new HashSet<>();
        byDrive.forEach((drive, shards) -> lost.addAll(findLost(drive, shards)));
        return lost;
    }

    private Set<ShardId> findLost(DriveId drive, List<ShardId> shards) {
        if (lostDrives.isLost(drive)) {
            return Set.copyOf(shards);
        }
        if (lostDrives.isAbsent(drive)) {
            return Set.of();
        }
        try {
            return damageClient.missing(drive, shards);
        } catch (ShardException e) {
            LOG.info("Cannot read the shards of drive {}: {}", drive, e.getMessage());
            return Set.of();
        }
    }
}
