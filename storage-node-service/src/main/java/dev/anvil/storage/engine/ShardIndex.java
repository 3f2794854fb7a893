package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.segment.RecordLocation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The index of sealed shards: an open-addressing hash table with four longs per slot (two for the id, location,
 * length), which takes 43 to 86 bytes of heap for a shard with one record. The location is a packed
 * {@link RecordLocation} or, if negative, the index in {@code spans} of the locations of a shard with several records.
 */
final class ShardIndex {
    private static final int LONGS_PER_SLOT = 4;
    private static final int LOCATION = 2;
    private static final int LENGTH = 3;
    private static final int MIN_BITS = 10;
    /** The largest table that fits in an array. */
    private static final int MAX_BITS = 28;

    /** The header of an array, and the reference to it. */
    private static final int SPAN_OVERHEAD_BYTES = 24;

    /** Adding a record to a page takes about as long as scanning this many slots. */
    private static final int INSERTION_COST = 32;

    private static final int SLOTS_PER_SCAN_STEP = 1 << 16;
    private static final long SCAN_PAUSE_NANOS = 50_000;
    private static final Comparator<SealedShard> BY_ID = Comparator.<SealedShard, Long>comparing(
                    shard -> shard.id().value().getMostSignificantBits(), Long::compareUnsigned)
            .thenComparing(shard -> shard.id().value().getLeastSignificantBits(), Long::compareUnsigned);

    private volatile long maxHeapBytes;
    private final int slotsPerScanStep;
    private final Runnable scanPause;

    private int bits = MIN_BITS;
    private long[] table = new long[LONGS_PER_SLOT << MIN_BITS];
    private int count;
    private long bytes;

    private long[] @Nullable [] spans = new long[16][];
    private int spansUsed;
    private long spanBytes;
    private final ArrayList<Integer> freeSpans = new ArrayList<>();

    ShardIndex() {
        this(Long.MAX_VALUE);
    }

    /** @param maxHeapBytes the memory within which the index has room for new shards */
    ShardIndex(long maxHeapBytes) {
        // Without a pause, the scanning thread would often take the monitor again before a waiting thread wakes up.
        this(maxHeapBytes, SLOTS_PER_SCAN_STEP, () -> LockSupport.parkNanos(SCAN_PAUSE_NANOS));
    }

    /** @param scanPause runs between two steps of a scan, while other threads can use the index */
    ShardIndex(long maxHeapBytes, int slotsPerScanStep, Runnable scanPause) {
        this.maxHeapBytes = maxHeapBytes;
        this.slotsPerScanStep = slotsPerScanStep;
        this.scanPause = scanPause;
    }

    synchronized int size() {
        return count;
    }

    /**
     * The number of shards from which the drive refuses new ones. The index accepts more, so that shards that are
     * already durable can always be found.
     */
    synchronized int maxShards() {
        return maxShardsBeside(spanBytes);
    }

    /** Returns whether the index would be full with a quarter more shards of the same sizes. */
    synchronized boolean isAlmostFull() {
        return count + count / 4 >= maxShardsBeside(spanBytes + spanBytes / 4);
    }

    /** Tells an operator what limits the index, and what helps. */
    String describeLimit() {
        return maxShards() == maxCount(MAX_BITS)
                ? "a drive can have " + maxCount(MAX_BITS) + " shards; add drives"
                : "it may use " + Math.ceilDiv(maxHeapBytes, 1 << 20)
                        + " MiB of the heap; double the memory of the node, or its -Xmx";
    }

    void limitTo(long heapBytes) {
        maxHeapBytes = heapBytes;
    }

    private int maxShardsBeside(long otherBytes) {
        long slots = Math.clamp((maxHeapBytes - otherBytes) / (LONGS_PER_SLOT * Long.BYTES), 1, 1 << MAX_BITS);
        return maxCount(Long.numberOfTrailingZeros(Long.highestOneBit(slots)));
    }

    private static long bytesOf(long[] span) {
        return SPAN_OVERHEAD_BYTES + (long) Long.BYTES * span.length;
    }

    /** Returns an upper limit of the number of units. */
    synchronized long estimatedUnits() {
        return count + spanBytes / Long.BYTES;
    }

    private static int maxCount(int bits) {
        return (int) ((1L << bits) * 3 / 4);
    }

    /** Returns the total payload size of all shards. */
    synchronized long bytes() {
        return bytes;
    }

    synchronized boolean contains(ShardId shard) {
        return locationAt(slotOf(shard)) != 0;
    }

    synchronized Optional<ShardRecordLocations> find(ShardId shard) {
        return recordsAt(slotOf(shard));
    }

    /** Adds a shard that is not in the index. */
    synchronized void add(ShardId shard, ShardRecordLocations records) {
        if (count >= maxCount(bits) && bits < MAX_BITS) {
            grow();
        }
        if (count + 1 == 1 << bits) {
            throw new IllegalStateException("the index of the drive has no slot left for shard " + shard);
        }
        int slot = slotOf(shard);
        if (locationAt(slot) != 0) {
            throw new IllegalStateException("shard " + shard + " is already in the index");
        }
        put(slot, shard, records.isSingleRecord() ? records.packed()[0] : ~addSpan(records.packed()), records.length());
        count++;
        bytes += records.length();
    }

    synchronized Optional<ShardRecordLocations> remove(ShardId shard) {
        int slot = slotOf(shard);
        long location = locationAt(slot);
        Optional<ShardRecordLocations> records = recordsAt(slot);
        if (records.isPresent()) {
            if (location < 0) {
                spans[(int) ~location] = null;
                spanBytes -= bytesOf(records.get().packed());
                freeSpans.add((int) ~location);
            }
            closeGapAt(slot);
            count--;
            bytes -= records.get().length();
        }
        return records;
    }

    /** Updates the location of a record that was copied. Its shard must be in the index with the old location. */
    synchronized void move(ShardId shard, long from, long to) {
        int slot = slotOf(shard);
        long location = locationAt(slot);
        if (location == from) {
            table[slot * LONGS_PER_SLOT + LOCATION] = to;
            return;
        }
        long[] span = location < 0 ? spans[(int) ~location] : null;
        if (span == null) {
            throw new IllegalStateException("shard " + shard + " has no record at " + RecordLocation.unpack(from));
        }
        // Readers may be using the old array, so it is replaced.
        spans[(int) ~location] =
                Arrays.stream(span).map(packed -> packed == from ? to : packed).toArray();
    }

    /**
     * Returns the next shards in the order of their ids. Scans all slots, about 10 ms for a million shards; designed
     * for the sweep, which requests pages of thousands. Reads and writes continue between the steps of the scan.
     */
    List<SealedShard> page(@Nullable ShardId after, int limit) {
        PriorityQueue<SealedShard> smallest = new PriorityQueue<>(BY_ID.reversed());
        scan(smallest::clear, slot -> {
            if (isCandidate(slot, after, smallest, limit)) {
                if (smallest.size() == limit) {
                    smallest.remove();
                }
                smallest.add(new SealedShard(shardAt(slot), table[slot * LONGS_PER_SLOT + LENGTH]));
            }
            return 1;
        });
        List<SealedShard> page = new ArrayList<>(smallest);
        page.sort(BY_ID);
        return page;
    }

    /** A unit of a shard with its packed {@link RecordLocation}. */
    record LocatedUnit(ShardId shard, int stripe, long location) {}

    /** Returns the next units in the order of their locations. Scans all slots, like {@link #page}. */
    List<LocatedUnit> unitsAfter(long after, int limit) {
        Comparator<LocatedUnit> byLocation = Comparator.comparingLong(LocatedUnit::location);
        PriorityQueue<LocatedUnit> first = new PriorityQueue<>(byLocation.reversed());
        scan(first::clear, slot -> {
            long entry = locationAt(slot);
            long[] span = entry < 0 ? spans[(int) ~entry] : null;
            int units = span == null ? 1 : span.length - 1;
            int cost = units;
            for (int stripe = 0; stripe < units; stripe++) {
                long location = span == null ? entry : span[stripe];
                if (location > after
                        && (first.size() < limit || location < first.element().location())) {
                    if (first.size() == limit) {
                        first.remove();
                    }
                    first.add(new LocatedUnit(shardAt(slot), stripe, location));
                    cost += INSERTION_COST;
                }
            }
            return cost;
        });
        return first.stream().sorted(byLocation).toList();
    }

    /** @param visit receives each occupied slot, and returns its work as a number of slots */
    private void scan(Runnable begin, IntUnaryOperator visit) {
        Scan scan = new Scan();
        while (!advance(scan, begin, visit)) {
            scanPause.run();
        }
    }

    /**
     * The progress of a scan. It starts and pauses at empty slots: a removal moves other shards towards their home
     * slots, but never across a slot that was empty, so no shard is missed or found twice.
     */
    private static final class Scan {
        private int bits;
        private int start;
        private int scanned;
    }

    /** Scans the next slots. Returns whether the scan is complete. */
    private synchronized boolean advance(Scan scan, Runnable begin, IntUnaryOperator visit) {
        if (scan.bits != bits) {
            // The scan begins, or begins again because the table has grown and all shards have moved.
            scan.bits = bits;
            scan.start = firstEmptySlot();
            scan.scanned = 0;
            begin.run();
        }
        int slots = 1 << bits;
        long work = 0;
        while (scan.scanned < slots) {
            int slot = (scan.start + scan.scanned) & (slots - 1);
            boolean empty = locationAt(slot) == 0;
            if (empty && work >= slotsPerScanStep) {
                return false;
            }
            work += empty ? 1 : visit.applyAsInt(slot);
            scan.scanned++;
        }
        return true;
    }

    private int firstEmptySlot() {
        int slot = 0;
        while (locationAt(slot) != 0) {
            slot++;
        }
        return slot;
    }

    private boolean isCandidate(int slot, @Nullable ShardId after, PriorityQueue<SealedShard> smallest, int limit) {
        if (after != null && compare(slot, after) <= 0) {
            return false;
        }
        SealedShard largest = smallest.peek();
        return largest == null || smallest.size() < limit || compare(slot, largest.id()) < 0;
    }

    private int compare(int slot, ShardId other) {
        UUID id = other.value();
        int high = Long.compareUnsigned(table[slot * LONGS_PER_SLOT], id.getMostSignificantBits());
        return high != 0 ? high : Long.compareUnsigned(table[slot * LONGS_PER_SLOT + 1], id.getLeastSignificantBits());
    }

    private Optional<ShardRecordLocations> recordsAt(int slot) {
        long location = locationAt(slot);
        long length = table[slot * LONGS_PER_SLOT + LENGTH];
        if (location == 0) {
            return Optional.empty();
        }
        if (location > 0) {
            return Optional.of(ShardRecordLocations.ofSingle(length, location));
        }
        long[] span = spans[(int) ~location];
        return span == null ? Optional.empty() : Optional.of(new ShardRecordLocations(length, span));
    }

    private long addSpan(long[] span) {
        spanBytes += bytesOf(span);
        if (!freeSpans.isEmpty()) {
            int free = freeSpans.removeLast();
            spans[free] = span;
            return free;
        }
        if (spansUsed == spans.length) {
            spans = Arrays.copyOf(spans, spans.length * 2);
        }
        spans[spansUsed] = span;
        return spansUsed++;
    }

    /** Returns the slot of the shard, or the empty slot where it would be added. */
    private int slotOf(ShardId shard) {
        long high = shard.value().getMostSignificantBits();
        long low = shard.value().getLeastSignificantBits();
        int mask = (1 << bits) - 1;
        int slot = homeOf(hashOf(shard));
        while (locationAt(slot) != 0
                && (table[slot * LONGS_PER_SLOT] != high || table[slot * LONGS_PER_SLOT + 1] != low)) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void put(int slot, ShardId shard, long location, long length) {
        table[slot * LONGS_PER_SLOT] = shard.value().getMostSignificantBits();
        table[slot * LONGS_PER_SLOT + 1] = shard.value().getLeastSignificantBits();
        table[slot * LONGS_PER_SLOT + LOCATION] = location;
        table[slot * LONGS_PER_SLOT + LENGTH] = length;
    }

    private long locationAt(int slot) {
        return table[slot * LONGS_PER_SLOT + LOCATION];
    }

    private ShardId shardAt(int slot) {
        return new ShardId(new UUID(table[slot * LONGS_PER_SLOT], table[slot * LONGS_PER_SLOT + 1]));
    }

    private void grow() {
        long[] old = table;
        table = new long[2 * old.length];
        bits++;
        for (int at = 0; at < old.length; at += LONGS_PER_SLOT) {
            if (old[at + LOCATION] != 0) {
                ShardId shard = new ShardId(new UUID(old[at], old[at + 1]));
                put(slotOf(shard), shard, old[at + LOCATION], old[at + LENGTH]);
            }
        }
    }

    /** Empties a slot and moves the following entries that could not be found any more. */
    private void closeGapAt(int emptied) {
        int mask = (1 << bits) - 1;
        int gap = emptied;
        int slot = emptied;
        while (true) {
            table[gap * LONGS_PER_SLOT + LOCATION] = 0;
            do {
                slot = (slot + 1) & mask;
                if (locationAt(slot) == 0) {
                    return;
                }
            } while (((slot - homeOf(hashOf(shardAt(slot)))) & mask) < ((slot - gap) & mask));
            System.arraycopy(table, slot * LONGS_PER_SLOT, table, gap * LONGS_PER_SLOT, LONGS_PER_SLOT);
            gap = slot;
        }
    }

    private int homeOf(long hash) {
        return (int) (hash >>> (Long.SIZE - bits));
    }

    private static long hashOf(ShardId shard) {
        long hash = shard.value().getMostSignificantBits() * 0x9e37_79b9_7f4a_7c15L
                ^ shard.value().getLeastSignificantBits();
        hash = (hash ^ hash >>> 32) * 0xd6e8_feb8_6659_fd93L;
        hash = (hash ^ hash >>> 32) * 0xd6e8_feb8_6659_fd93L;
        return hash ^ hash >>> 32;
    }
}
