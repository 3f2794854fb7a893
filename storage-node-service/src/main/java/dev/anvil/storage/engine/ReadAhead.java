package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.disk.DriveDirectory;
import dev.anvil.storage.engine.disk.RunBuffers;
import dev.anvil.storage.engine.segment.Segment;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets the kernel read the next units of a shard into the page cache in one access, so that concurrent readers of a
 * rotating disk do not seek for each unit (ADR 68). Thread-safe.
 *
 * <p>Like the <a href="https://docs.kernel.org/core-api/mm-api.html#readahead">read-ahead of Linux</a>, it
 * recognizes a reader by its position, so a slow download need not keep a call open.
 */
final class ReadAhead {
    private static final int SHORT_WINDOW = 2 << 20;

    /** The pages of a long window might be evicted before a slower reader arrives at them. */
    private static final long MAX_MILLIS_PER_UNIT = 1_000;

    /** A disk cannot deliver more long windows in a second, so further readers begin with a short one. */
    private static final int MAX_NEW_READERS = 12;

    private static final int REGION_BYTES = 4 << 20;

    private record UnitPosition(ShardId shard, int stripe) {}

    /**
     * The units that were last requested for a reader.
     *
     * @param renewAt the stripe at which the next window is requested, so that the disk stays busy
     * @param slowAfter the time by which a fast reader is there
     * @param readEnd where the reader's call ended at that time
     */
    private record Window(int end, int renewAt, long slowAfter, int readEnd) {}

    private record SegmentRegion(int segment, long offset) {}

    private final DriveDirectory directory;
    private final SegmentTable segments;
    private final InstantSource clock;
    private final Map<UnitPosition, Window> readers = latest(4_096);
    private final Map<SegmentRegion, Integer> shardsPerRegion = latest(64);
    private long second;
    private int newReaders;

    ReadAhead(DriveDirectory directory, SegmentTable segments, InstantSource clock) {
        this.directory = directory;
        this.segments = segments;
        this.clock = clock;
    }

    /** Called before a unit is read by a call that continues up to {@code readEnd}, exclusive. */
    void beforeRead(IndexedShard shard, int stripe, int readEnd) {
        if (!directory.isRotating() || stripe + 1 == shard.units()) {
            return;
        }
        Window window = readers.remove(new UnitPosition(shard.id(), stripe));
        if (window == null) {
            window = request(shard, stripe, firstWindow(readEnd - stripe), readEnd, readEnd);
        } else if (stripe >= window.renewAt) {
            // A reader that has come back with another call will probably do so again.
            int limit = stripe >= window.readEnd ? shard.units() : readEnd;
            if (window.end < limit) {
                int bytes = clock.millis() < window.slowAfter ? RunWriter.RUN_BYTES : SHORT_WINDOW;
                window = request(shard, Math.max(stripe, window.end), bytes, limit, readEnd);
            }
        }
        if (stripe + 2 < shard.units()) {
            readers.putIfAbsent(new UnitPosition(shard.id(), stripe + 1), window);
        }
    }

    private synchronized int firstWindow(int units) {
        if (units <= SHORT_WINDOW / RunBuffers.BYTES) {
            return SHORT_WINDOW;
        }
        long now = clock.instant().getEpochSecond();
        newReaders = now == second ? newReaders + 1 : 1;
        second = now;
        return newReaders <= MAX_NEW_READERS ? RunWriter.RUN_BYTES : SHORT_WINDOW;
    }

    private Window request(IndexedShard shard, int first, int bytes, int limit, int readEnd) {
        List<ShardRecord> units = new ArrayList<>();
        long total = 0;
        int end = first;
        // A shard that is being deleted has no further locations.
        for (; end < limit && shard.locationOf(end) != 0; end++) {
            ShardRecord unit = new ShardRecord(shard.id(), end, shard.locationOf(end));
            boolean runEnds = total >= SHORT_WINDOW && !isShortlyBehind(unit, units.getLast());
            if (runEnds || (total >= bytes && end + 1 < limit)) {
                break;
            }
            units.add(unit);
            total += unit.size();
        }
        prefetch(units);
        return new Window(
                end, end - units.size() / 4, clock.millis() + (units.size() - 1) * MAX_MILLIS_PER_UNIT, readEnd);
    }

    /**
     * Called before background work reads a shard. A rebuild reads most shards, roughly in the order of the disk. The
     * second shard in a region shows this, and then that region and the next one are read as a whole.
     */
    void beforeScan(ShardRecord first) {
        SegmentRegion region = new SegmentRegion(first.segmentKey(), first.offset() / REGION_BYTES * REGION_BYTES);
        if (shardsPerRegion.merge(region, 1, Integer::sum) == 2) {
            prefetch(region.segment, region.offset, region.offset + 2L * REGION_BYTES);
        }
    }

    /** Requests the records without waiting for them. */
    void prefetch(List<ShardRecord> records) {
        int first = 0;
        for (int next = 1; next <= records.size() && records.size() > 1; next++) {
            ShardRecord last = records.get(next - 1);
            if (next == records.size() || !isShortlyBehind(records.get(next), last)) {
                prefetch(last.segmentKey(), records.get(first).offset(), last.offset() + last.size());
                first = next;
            }
        }
    }

    private void prefetch(int segmentKey, long from, long upTo) {
        Segment segment = segments.withKey(segmentKey);
        // Each attempt to read a bad sector takes seconds.
        if (directory.isRotating() && segment != null && !segment.is(Segment.Flag.DAMAGED)) {
            directory.prefetch(segment.name(), from, Math.min(upTo, segment.indexedEnd()));
        }
    }

    /** Gaps are read too, but they at most double the bytes. */
    private static boolean isShortlyBehind(ShardRecord record, ShardRecord previous) {
        long gap = record.offset() - previous.offset() - previous.size();
        return record.segmentKey() == previous.segmentKey() && gap >= 0 && gap <= record.size();
    }

    private static <K, V> Map<K, V> latest(int maxEntries) {
        return Collections.synchronizedMap(new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > maxEntries;
            }
        });
    }
}
