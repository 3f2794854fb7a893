package dev.anvil.gc.sweep;

import dev.anvil.blob.DriveContentsClient;
import dev.anvil.blob.DrivesClient;
import dev.anvil.blob.ShardDeletionReason;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Deletes shards of one drive that the catalogue does not reference. The first pass checks every shard against the
 * catalogue. The second pass checks each page again and then deletes.
 *
 * <p>Nothing is deleted if too many old shards are unknown to the catalogue. This indicates that the catalogue has lost
 * rows, and clients cannot cause it (docs/adr/0022-a-sweep-stops-for-old-shards.md). Shards that repairs have
 * left behind, as on a drive that was away for long, are expected in addition.
 */
@Component
public final class GarbageSweep {
    private static final Logger LOG = LoggerFactory.getLogger(GarbageSweep.class);
    private static final Duration DELETE_TIMEOUT = Duration.ofSeconds(30);

    /** Younger unreferenced shards come from rejected or abandoned writes, whose number depends on the clients. */
    private static final Duration OLD_AGE = Duration.ofDays(14);

    /** Bounds the memory. If there is more garbage, the drive is listed again from there. */
    private static final int MAX_GARBAGE_PAGES = 10;

    /** The most shards that the catalogue checks, or a drive deletes, in one call. */
    private static final int SHARDS_PER_CALL = 1_000;

    private final BlobCatalogue catalogue;
    private final DriveContentsClient contents;
    private final DrivesClient drives;
    private final SweepSettings settings;
    private final InstantSource clock;

    public GarbageSweep(
            BlobCatalogue catalogue,
            DriveContentsClient contents,
            DrivesClient drives,
            SweepSettings settings,
            InstantSource clock) {
        this.catalogue = catalogue;
        this.contents = contents;
        this.drives = drives;
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * @return the number of deleted shards
     * @throws TooManyUnknownShardsException if too many old shards are unknown to the catalogue
     */
    public long sweep(DriveId drive, LeaseCheck lease) throws InterruptedException {
        long abandoned = catalogue.settleAbandonedShards(drive, 0);
        Instant oldBefore = clock.instant().minus(OLD_AGE);
        Findings all = scan(drive, Optional.empty(), oldBefore, true, lease);
        long limit = settings.limitFor(all.old) + abandoned;
        requirePlausible(drive, all.old, all.oldGarbage, limit);
        long deleted = delete(drive, all.garbage, lease);
        long oldGarbage = createdBefore(oldBefore, all.garbage);
        for (Findings part = all; part.garbage.size() == maxGarbage(); ) {
            part = scan(drive, Optional.of(part.garbage.getLast()), oldBefore, false, lease);
            // The catalogue may have lost rows since the first pass.
            oldGarbage += createdBefore(oldBefore, part.garbage);
            requirePlausible(drive, all.old, oldGarbage, limit);
            deleted += delete(drive, part.garbage, lease);
        }
        if (abandoned > 0) {
            var _ = catalogue.settleAbandonedShards(drive, abandoned);
        }
        return deleted;
    }

    /** The numbers of old shards in a scan, and its first garbage in the order of the ids. */
    private static final class Findings {
        private final List<ShardId> garbage = new ArrayList<>();
        private long old;
        private long oldGarbage;
    }

    private int maxGarbage() {
        return MAX_GARBAGE_PAGES * settings.page();
    }

    /** @param toTheEnd whether to continue counting when no more garbage can be remembered */
    private Findings scan(DriveId drive, Optional<ShardId> start, Instant oldBefore, boolean toTheEnd, LeaseCheck lease)
            throws InterruptedException {
        Findings findings = new Findings();
        Optional<ShardId> after = start;
        boolean more = true;
        while (more && (toTheEnd || findings.garbage.size() < maxGarbage())) {
            lease.requireHeld();
            DriveContentsClient.Page page = contents.list(drive, after, settings.page());
            List<ShardId> garbage = page.unneeded(range -> catalogue.garbage(drive, range));
            findings.old += createdBefore(oldBefore, page.shards());
            findings.oldGarbage += createdBefore(oldBefore, garbage);
            garbage.stream().limit(maxGarbage() - findings.garbage.size()).forEach(findings.garbage::add);
            more = page.more();
            after = page.last();
            Thread.sleep(settings.pause());
        }
        return findings;
    }

    private List<ShardId> garbageAmong(DriveId drive, List<ShardId> shards) {
        return shards.stream()
                .filter(catalogue.garbage(drive, shards)::contains)
                .toList();
    }

    private static long createdBefore(Instant time, Collection<ShardId> shards) {
        return shards.stream().filter(shard -> shard.createdAt().isBefore(time)).count();
    }

    private void requirePlausible(DriveId drive, long old, long oldGarbage, long limit) {
        if (oldGarbage > limit) {
            throw new TooManyUnknownShardsException(
                    "the catalogue does not contain " + oldGarbage + " of the " + old
                            + " shards on drive " + drive + " that are older than " + OLD_AGE.toDays()
                            + " days. This is more than the "
                            + limit
                            + " that a sweep may delete, so they are kept. Run `anvil admin verify`"
                            + " to check whether the catalogue lost entries. If it is correct, increase ANVIL_SWEEP_MAX_SHARE once."
                            + " That deletes these shards for good, so the objects of lost entries could no longer be restored");
        }
    }

    private int delete(DriveId drive, List<ShardId> garbage, LeaseCheck lease) throws InterruptedException {
        int step = Math.min(settings.page(), SHARDS_PER_CALL);
        int deleted = 0;
        for (int from = 0; from < garbage.size(); from += step) {
            lease.requireHeld();
            List<ShardId> page = garbage.subList(from, Math.min(from + step, garbage.size()));
            List<ShardId> confirmed = garbageAmong(drive, page);
            if (!confirmed.isEmpty()) {
                for (ShardId shard : confirmed) {
                    LOG.info(
                            "Sweep deletes shard {} on drive {}: created {}, not referenced",
                            shard,
                            drive,
                            shard.createdAt());
                }
                drives.delete(drive, confirmed, ShardDeletionReason.SWEEP, DELETE_TIMEOUT);
                deleted += confirmed.size();
            }
            Thread.sleep(settings.pause());
        }
        return deleted;
    }
}
