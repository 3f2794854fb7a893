package dev.anvil.gc.sweep;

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
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Deletes shards of one drive that the catalogue does not reference. The first pass checks every shard against the
 * catalogue. The second pass checks each page again and then deletes.
 *
 * <p>Nothing is deleted if too many old shards are unknown to the catalogue. This indicates that the catalogue has lost
 * rows, and clients cannot cause it (docs/adr/0022-a-sweep-stops-for-old-shards.md).
 */
@Component
public final class OrphanedShardSweep {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanedShardSweep.class);
    private static final Duration DELETE_TIMEOUT = Duration.ofSeconds(30);

    /** Younger unreferenced shards come from rejected or abandoned writes, whose number depends on the clients. */
    private static final Duration OLD_AGE = Duration.ofDays(14);

    /** Bounds the memory. The remaining shards are left to the next sweep. */
    private static final int MAX_GARBAGE = 100_000;

    /** The most shards that a drive deletes in one call. */
    private static final int MAX_DELETED_AT_ONCE = 1_000;

    private final BlobCatalogue catalogue;
    private final DriveContentsClient contents;
    private final DrivesClient drives;
    private final SweepSettings settings;
    private final InstantSource clock;

    public OrphanedShardSweep(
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
     * @throws TooManyUnknownShardsException if too many old shards are unknown to the catalogue; nothing was deleted
     * then
     */
    public int sweep(DriveId drive, LeaseCheck lease) throws InterruptedException {
        List<ShardId> garbage = new ArrayList<>();
        Instant oldBefore = clock.instant().minus(OLD_AGE);
        long old = 0;
        long oldGarbage = 0;
        Optional<ShardId> after = Optional.empty();
        boolean more = true;
        while (more) {
            lease.requireHeld();
            DriveContentsClient.Page page = contents.list(drive, after, settings.page());
            Set<ShardId> pageGarbage = page.shards().isEmpty() ? Set.of() : catalogue.garbage(drive, page.shards());
            old += createdBefore(oldBefore, page.shards());
            oldGarbage += createdBefore(oldBefore, pageGarbage);
            pageGarbage.stream().limit(MAX_GARBAGE - garbage.size()).forEach(garbage::add);
            more = page.more();
            after = page.shards().isEmpty() ? after : Optional.of(page.shards().getLast());
            Thread.sleep(settings.pause());
        }
        requirePlausible(drive, old, oldGarbage);
        return delete(drive, garbage, lease);
    }

    private static long createdBefore(Instant time, Collection<ShardId> shards) {
        return shards.stream().filter(shard -> shard.createdAt().isBefore(time)).count();
    }

    private void requirePlausible(DriveId drive, long old, long oldGarbage) {
        if (oldGarbage > settings.limitFor(old)) {
            throw new TooManyUnknownShardsException(
                    "the catalogue does not contain " + oldGarbage + " of the " + old
                            + " shards on drive " + drive + " that are older than " + OLD_AGE.toDays()
                            + " days. This is more than the "
                            + settings.limitFor(old)
                            + " that a sweep may delete, so nothing was deleted. Run `anvil admin verify`"
                            + " to check whether the catalogue lost entries. If it is correct, increase ANVIL_SWEEP_MAX_SHARE once");
        }
    }

    private int delete(DriveId drive, List<ShardId> garbage, LeaseCheck lease) throws InterruptedException {
        int step = Math.min(settings.page(), MAX_DELETED_AT_ONCE);
        int deleted = 0;
        for (int from = 0; from < garbage.size(); from += step) {
            lease.requireHeld();
            List<ShardId> page = garbage.subList(from, Math.min(from + step, garbage.size()));
            List<ShardId> confirmed = page.stream()
                    .filter(catalogue.garbage(drive, page)::contains)
                    .toList();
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
