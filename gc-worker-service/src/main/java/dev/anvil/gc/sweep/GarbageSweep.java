package dev.anvil.gc.sweep;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.blob.DriveContentsClient;
import dev.anvil.blob.DrivesClient;
import dev.anvil.blob.ShardDeletionReason;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.metadata.v1.AdvanceSweepRequest;
import dev.anvil.metadata.v1.AdvanceSweepResponse;
import dev.anvil.metadata.v1.ScanCatalogueGrpc;
import dev.anvil.metadata.v1.ScanCatalogueGrpc.ScanCatalogueBlockingStub;
import dev.anvil.metadata.v1.ShardRange;
import dev.anvil.metadata.v1.SweepProgress;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardId;
import io.grpc.Channel;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Deletes shards of one drive that the catalogue does not reference. The first pass compares summaries of ranges
 * (ADR 76), and usually finds no garbage. Otherwise, a second pass counts it, and a third one checks each shard again
 * and deletes it. An interrupted count continues at its position, and interrupted deletions need a new count.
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

    /** A drive with this many old shards collects its garbage until the oldest is about to reach the following age. */
    private static final long LARGE_DRIVE = 1_000_000;

    private static final Duration MAX_GARBAGE_AGE = Duration.ofDays(9);
    private static final int RANGES_PER_SAVE = 16;

    private final ScanCatalogueBlockingStub scans;
    private final RangeComparer comparer;
    private final BlobCatalogue catalogue;
    private final DriveContentsClient contents;
    private final DrivesClient drives;
    private final SweepSettings settings;
    private final InstantSource clock;

    public GarbageSweep(
            Channel metadata,
            RangeComparer comparer,
            BlobCatalogue catalogue,
            DriveContentsClient contents,
            DrivesClient drives,
            SweepSettings settings,
            InstantSource clock) {
        this.scans = ScanCatalogueGrpc.newBlockingStub(metadata);
        this.comparer = comparer;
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
        return new Run(drive, lease).finish();
    }

    /** One sweep, or the rest of one that was interrupted. */
    private final class Run {
        private final DriveId drive;
        private final LeaseCheck lease;
        private final SweepProgress.Builder progress;
        private final Instant oldBefore = clock.instant().minus(OLD_AGE);
        private long ranges;
        private long deleted;

        Run(DriveId drive, LeaseCheck lease) {
            this.drive = drive;
            this.lease = lease;
            AdvanceSweepResponse saved = advance(AdvanceSweepRequest.newBuilder());
            SweepProgress earlier = saved.getProgress();
            if (earlier.getDeleting()) {
                // The catalogue may have lost rows since the count. Deleted shards have used up their allowance.
                saved = advance(AdvanceSweepRequest.newBuilder()
                        .setProgress(SweepProgress.newBuilder().setThorough(true))
                        .setSettled(Math.min(earlier.getOldGarbage(), earlier.getAbandoned())));
            }
            this.progress = saved.getProgress().toBuilder();
            if (saved.getAbandoned() > progress.getAbandoned()) {
                // An abandoned shard has left the catalogue, but neither its drive nor a stored summary.
                // An interrupted sweep begins again, or it would take the new ones for rows that were lost.
                progress.clear().setAbandoned(saved.getAbandoned()).setThorough(true);
            }
        }

        long finish() throws InterruptedException {
            while (!progress.getDeleting() || progress.getFromMillis() < progress.getGarbageUntilMillis()) {
                long deletedBefore = deleted;
                ShardRange range = checkRange();
                progress.setFromMillis(range.getUntilMillis());
                if (!progress.getDeleting() && !range.getClosed()) {
                    endCount();
                }
                if (++ranges % RANGES_PER_SAVE == 0 || deleted > deletedBefore) {
                    save(progress.build(), 0);
                }
            }
            save(SweepProgress.getDefaultInstance(), progress.getAbandoned());
            return deleted;
        }

        /**
         * Stored summaries also hide rows that the catalogue has lost. As they expire one by one, each sweep would find
         * too few unknown shards to stop, and delete them. So a count without them precedes every deletion.
         */
        private void endCount() {
            Instant overdue =
                    Instant.ofEpochMilli(progress.getOldestGarbageMillis()).plus(MAX_GARBAGE_AGE);
            boolean mayWait = progress.getOldShards() >= LARGE_DRIVE
                    && clock.instant().plus(settings.every()).isBefore(overdue);
            if (progress.getThorough()) {
                requirePlausible();
                progress.setDeleting(true).setOldGarbage(0).setFromMillis(progress.getGarbageFromMillis());
            } else if (progress.getGarbageUntilMillis() == 0 || mayWait) {
                progress.setDeleting(true).clearGarbageUntilMillis();
            } else {
                progress.clear().setThorough(true);
            }
        }

        private ShardRange checkRange() throws InterruptedException {
            lease.requireHeld();
            RangeComparer.Result result = comparer.compare(progress.getFromMillis(), Set.of(drive));
            ShardRange range = result.range();
            boolean mayHideGarbage = range.getStored() && progress.getThorough();
            if (mayHideGarbage
                    || !result.differing().isEmpty()
                    || !result.silent().isEmpty()) {
                checkShards(range);
            } else if (range.getUntilMillis() <= oldBefore.toEpochMilli()) {
                countOld(RangeComparer.expectedOn(drive, range).getCount());
            }
            if (!range.getStored()) {
                Thread.sleep(settings.pause());
            }
            return range;
        }

        private void checkShards(ShardRange range) throws InterruptedException {
            Optional<ShardId> after = ShardId.lastBefore(range.getFromMillis());
            boolean more = true;
            while (more) {
                lease.requireHeld();
                DriveContentsClient.Page page = contents.list(drive, after, settings.page())
                        .before(Instant.ofEpochMilli(range.getUntilMillis()));
                List<ShardId> garbage = page.unneeded(shards -> catalogue.garbage(drive, shards));
                countOld(oldAmong(page.shards()));
                progress.setOldGarbage(progress.getOldGarbage() + oldAmong(garbage));
                if (progress.getDeleting()) {
                    // The catalogue may have lost rows since the first pass.
                    requirePlausible();
                    delete(garbage);
                } else if (!garbage.isEmpty()) {
                    if (progress.getGarbageUntilMillis() == 0) {
                        progress.setGarbageFromMillis(range.getFromMillis())
                                .setOldestGarbageMillis(
                                        garbage.getFirst().createdAt().toEpochMilli());
                    }
                    progress.setGarbageUntilMillis(garbage.getLast().createdAt().toEpochMilli() + 1);
                }
                more = page.more();
                after = page.last();
                Thread.sleep(settings.pause());
            }
        }

        private void countOld(long shards) {
            if (!progress.getDeleting()) {
                progress.setOldShards(progress.getOldShards() + shards);
            }
        }

        private long oldAmong(Collection<ShardId> shards) {
            return shards.stream()
                    .filter(shard -> shard.createdAt().isBefore(oldBefore))
                    .count();
        }

        private void requirePlausible() {
            long limit = settings.limitFor(progress.getOldShards()) + progress.getAbandoned();
            if (progress.getOldGarbage() > limit) {
                save(SweepProgress.getDefaultInstance(), 0);
                throw new TooManyUnknownShardsException("""
                        the catalogue does not contain %s of the %s shards on drive %s that are older than %s days. \
                        This is more than the %s that a sweep may delete, so they are kept. Run `anvil admin verify` \
                        to check whether the catalogue lost entries. If it is correct, increase ANVIL_SWEEP_MAX_SHARE \
                        once. That deletes these shards for good, so the objects of lost entries could no longer be \
                        restored""".formatted(
                                progress.getOldGarbage(), progress.getOldShards(), drive, OLD_AGE.toDays(), limit));
            }
        }

        private void delete(List<ShardId> garbage) {
            if (!garbage.isEmpty()) {
                lease.requireHeld();
                for (ShardId shard : garbage) {
                    LOG.info(
                            "Sweep deletes shard {} on drive {}: created {}, not referenced",
                            shard,
                            drive,
                            shard.createdAt());
                }
                drives.delete(drive, garbage, ShardDeletionReason.SWEEP, DELETE_TIMEOUT);
                deleted += garbage.size();
            }
        }

        private void save(SweepProgress position, long settled) {
            var _ = advance(
                    AdvanceSweepRequest.newBuilder().setProgress(position).setSettled(settled));
        }

        private AdvanceSweepResponse advance(AdvanceSweepRequest.Builder request) {
            return callOnce(() ->
                    scans.advanceSweep(request.setDriveId(drive.toString()).build()));
        }
    }
}
