package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.StorageFailure.ShardCorrupt;
import dev.anvil.storage.engine.StorageFailure.ShardNotFound;
import dev.anvil.storage.engine.disk.DriveDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * Reads and verifies every record of every sealed shard, so that damage is found while the other shards of the blob
 * still exist. The order is that of the ids, which contain the creation time: nearly the order on the drive. Corrupt
 * shards are put into {@link CorruptShardSet} by the read itself. Runs on one thread.
 */
final class Scrub {
    private static final int PAGE = 1_000;
    private static final Duration SAVE_EVERY = Duration.ofMinutes(1);

    private final DriveDirectory disk;
    private final ShardIndex index;
    private final ShardReader reader;
    private final CorruptShardSet quarantine;
    private final ScrubSettings settings;
    private final InstantSource clock;
    private final LongAdder verifiedBytes = new LongAdder();
    private volatile ScrubProgress progress;
    private Instant saved;
    private long bytesSincePause;
    private boolean stopped;

    Scrub(
            DriveDirectory disk,
            ShardIndex index,
            ShardReader reader,
            CorruptShardSet quarantine,
            ScrubSettings settings,
            InstantSource clock) {
        this.disk = disk;
        this.index = index;
        this.reader = reader;
        this.quarantine = quarantine;
        this.settings = settings;
        this.clock = clock;
        this.progress = ScrubProgress.readFrom(disk);
        this.saved = clock.instant();
    }

    /** Returns the time until the next scrub; zero if a scrub was interrupted. */
    Duration dueIn() {
        if (progress.after().isPresent()) {
            return Duration.ZERO;
        }
        Duration left = Duration.between(clock.instant(), progress.finished().plus(settings.every()));
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** Continues an interrupted scrub, until it is complete or the rate limiter returns false. */
    void run(Compaction.RateLimiter rateLimiter) {
        stopped = false;
        try {
            List<SealedShard> page = index.page(progress.after().orElse(null), PAGE);
            while (!page.isEmpty() && !stopped) {
                verify(page, rateLimiter);
                page = index.page(progress.after().orElse(null), PAGE);
            }
            if (!stopped) {
                progress = new ScrubProgress(Optional.empty(), clock.instant());
            }
        } finally {
            // Also saved if the drive fails. Otherwise the next scrub would fail at the same place.
            save();
        }
    }

    private void verify(List<SealedShard> page, Compaction.RateLimiter rateLimiter) {
        for (SealedShard shard : page) {
            if (verify(shard.id(), rateLimiter)) {
                progress = new ScrubProgress(Optional.of(shard.id()), progress.finished());
            }
            if (stopped) {
                return;
            }
        }
        if (saved.plus(SAVE_EVERY).isBefore(clock.instant())) {
            save();
        }
    }

    long verifiedBytes() {
        return verifiedBytes.sum();
    }

    /** Returns when the last complete scrub ended, or the epoch if there was none. */
    Instant finished() {
        return progress.finished();
    }

    /**
     * Returns false if the rate limiter stops the scrub before the shard's last unit. The next scrub starts with this
     * shard.
     */
    private boolean verify(ShardId shard, Compaction.RateLimiter rateLimiter) {
        // Reading damaged places again takes long and has no benefit.
        if (quarantine.contains(shard)) {
            return true;
        }
        try {
            int units = reader.units(shard);
            for (int stripe = 0; stripe < units; stripe++) {
                if (stopped) {
                    return false;
                }
                long bytes = reader.read(shard, stripe, ByteBuffer::allocate)
                        .buffer()
                        .remaining();
                verifiedBytes.add(bytes);
                stopped = !pauseIfDue(bytes, rateLimiter);
            }
            return true;
        } catch (ShardNotFound | ShardCorrupt _) {
            // The shard was deleted in the meantime, or it is corrupt and the reader has recorded that.
            return true;
        }
    }

    /** Short sleeps are imprecise on most machines, so several are combined. */
    private boolean pauseIfDue(long bytes, Compaction.RateLimiter rateLimiter) {
        bytesSincePause += bytes;
        if (bytesSincePause < settings.bytesPerSecond() / 20) {
            return true;
        }
        long slice = bytesSincePause;
        bytesSincePause = 0;
        return rateLimiter.pauseAfter(slice);
    }

    private void save() {
        saved = clock.instant();
        try {
            progress.writeTo(disk);
        } catch (IOException _) {
            // The drive is full or broken. The next scrub starts a little earlier than necessary.
            return;
        }
    }
}
