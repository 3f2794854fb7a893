package dev.anvil.storage.engine;

import dev.anvil.model.ShardId;
import dev.anvil.storage.engine.segment.RecordLocation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A private copy of what the index knows about a shard, which is unknown, incomplete, sealed or deleted. An
 * incomplete shard is being written, unless a start has found and <i>kept</i> it.
 *
 * <p>Each row is a page with the locations of 64 units, so the cost of a read or a move does not depend on the length
 * of the shard. Locations are stored as extents: a first record, and the number of adjacent records of that size. The
 * first page begins with the fields of this class. All numbers are unsigned LEB128.
 */
final class IndexedShard {
    private static final int PAGE_UNITS = 64;
    private static final int FIELDS = 7;
    private static final int MAX_NUMBER_BYTES = 9;
    private static final int HAS_SEAL = 1;
    private static final int KEPT = 2;
    private static final byte[] NO_ROW = {};
    private static final byte[] MARK = {1};

    interface RowSource {
        byte @Nullable [] get(byte[] key);
    }

    private final ShardId id;
    private final RowSource rows;
    private final Map<Integer, long[]> pages = new TreeMap<>();
    private final Set<Integer> segmentsWithDeadRecords = new TreeSet<>();
    private final boolean wasStored;
    private final boolean wasIncomplete;

    private boolean hasSeal;
    private boolean kept;
    private long length;
    private int units;
    private int presentUnits;
    private long seal;
    private long deletion;

    IndexedShard(ShardId id, byte @Nullable [] firstPage, RowSource rows) {
        this.id = id;
        this.rows = rows;
        wasStored = firstPage != null;
        ByteBuffer row = ByteBuffer.wrap(firstPage == null ? new byte[FIELDS] : firstPage);
        long flags = readNumber(row);
        hasSeal = (flags & HAS_SEAL) != 0;
        kept = (flags & KEPT) != 0;
        length = readNumber(row);
        units = (int) readNumber(row);
        presentUnits = (int) readNumber(row);
        seal = readNumber(row);
        deletion = readNumber(row);
        for (long left = readNumber(row); left > 0; left--) {
            segmentsWithDeadRecords.add((int) readNumber(row));
        }
        pages.put(0, readExtents(row));
        wasIncomplete = isIncomplete();
    }

    ShardId id() {
        return id;
    }

    /** After compaction, the seal may precede units in the log. It counts when all of them are known. */
    boolean isSealed() {
        return hasSeal && presentUnits == units;
    }

    /** Returns whether the shard is listed, read and deleted on request, although it may lack units. */
    boolean isStored() {
        return kept || isSealed();
    }

    void keep() {
        kept = true;
    }

    boolean isIncomplete() {
        return hasSeal ? presentUnits < units : presentUnits > 0;
    }

    /** A deleted shard becomes unknown when the record of its deletion is no longer needed. */
    boolean isDeleted() {
        return deletion != 0;
    }

    boolean hasSeal() {
        return hasSeal;
    }

    /** Returns the number of units according to the seal, or else to the highest stripe. */
    int units() {
        return units;
    }

    /** Returns 0 if there is no seal. */
    long length() {
        return length;
    }

    /** The numbers of the segments from which a rebuild would revive the shard unless it also found the deletion. */
    Set<Integer> segmentsWithDeadRecords() {
        return segmentsWithDeadRecords;
    }

    /** Returns the location of the live record in a {@linkplain ShardRecord#slot() slot}, or 0 if there is none. */
    long locationOf(int slot) {
        if (slot < 0) {
            return slot == ShardRecord.SEAL ? seal : deletion;
        }
        if (slot >= units) {
            return 0;
        }
        long[] page = page(slot / PAGE_UNITS);
        return slot % PAGE_UNITS < page.length ? page[slot % PAGE_UNITS] : 0;
    }

    List<ShardRecord> liveRecords() {
        List<ShardRecord> records = new ArrayList<>();
        for (int slot = ShardRecord.DELETION; slot < units; slot++) {
            long location = locationOf(slot);
            if (location != 0) {
                records.add(new ShardRecord(id, slot, location));
            }
        }
        return records;
    }

    /** Puts a location, or 0, in a slot and returns the previous one. */
    long replace(int slot, long location) {
        long previous = locationOf(slot);
        switch (slot) {
            case ShardRecord.SEAL -> seal = location;
            case ShardRecord.DELETION -> deletion = location;
            default -> {
                long[] page = page(slot / PAGE_UNITS);
                if (slot % PAGE_UNITS >= page.length) {
                    page = Arrays.copyOf(page, slot % PAGE_UNITS + 1);
                    pages.put(slot / PAGE_UNITS, page);
                }
                page[slot % PAGE_UNITS] = location;
                presentUnits += Long.signum(location) - Long.signum(previous);
                // A unit beyond the seal belongs to a later attempt to write the shard.
                hasSeal &= slot < units;
                units = Math.max(units, slot + 1);
            }
        }
        return previous;
    }

    /** The slots from {@code sealedUnits} on must be empty. */
    void seal(int sealedUnits, long sealedLength) {
        hasSeal = true;
        units = sealedUnits;
        length = sealedLength;
    }

    /** The slots of all units must be empty. */
    void reset() {
        hasSeal = false;
        kept = false;
        units = 0;
        length = 0;
    }

    /** Passes on the keys and values of the rows that may have changed. An empty value deletes its row. */
    void writeTo(BiConsumer<byte[], byte[]> changes) {
        boolean known = hasSeal || presentUnits > 0 || isDeleted();
        if (known || wasStored) {
            pages.forEach((number, page) ->
                    changes.accept(IndexKey.SHARD.of(id, number), known ? encode(number, page) : NO_ROW));
        }
        if (isIncomplete() != wasIncomplete) {
            changes.accept(IndexKey.INCOMPLETE.of(id, 0), wasIncomplete ? NO_ROW : MARK);
        }
    }

    private long[] page(int number) {
        return pages.computeIfAbsent(number, _ -> {
            byte[] row = rows.get(IndexKey.SHARD.of(id, number));
            return readExtents(ByteBuffer.wrap(row == null ? NO_ROW : row));
        });
    }

    private byte[] encode(int number, long[] page) {
        ByteBuffer row =
                ByteBuffer.allocate(MAX_NUMBER_BYTES * (FIELDS + segmentsWithDeadRecords.size() + 2 * page.length));
        if (number == 0) {
            writeNumber(row, (hasSeal ? HAS_SEAL : 0) | (kept && isIncomplete() ? KEPT : 0));
            writeNumber(row, length);
            writeNumber(row, units);
            writeNumber(row, presentUnits);
            writeNumber(row, seal);
            writeNumber(row, deletion);
            writeNumber(row, segmentsWithDeadRecords.size());
            segmentsWithDeadRecords.forEach(segment -> writeNumber(row, segment));
        }
        writeExtents(row, page);
        return Arrays.copyOf(row.array(), row.position());
    }

    /** Empty slots form an extent with the location 0, which is left out at the end. */
    private static void writeExtents(ByteBuffer row, long[] page) {
        int first = 0;
        for (int next = 1; next <= page.length; next++) {
            if (next == page.length ? page[first] != 0 : page[next] != RecordLocation.following(page[next - 1])) {
                writeNumber(row, page[first]);
                writeNumber(row, next - first);
                first = next;
            }
        }
    }

    private static long[] readExtents(ByteBuffer row) {
        long[] page = {};
        int filled = 0;
        while (row.hasRemaining()) {
            long location = readNumber(row);
            int end = filled + (int) readNumber(row);
            if (end > page.length) {
                page = Arrays.copyOf(page, filled == 0 ? end : PAGE_UNITS);
            }
            while (filled < end) {
                page[filled++] = location;
                location = RecordLocation.following(location);
            }
        }
        return page;
    }

    private static void writeNumber(ByteBuffer row, long number) {
        long rest = number;
        while (rest >= 0x80) {
            row.put((byte) (rest | 0x80));
            rest >>>= 7;
        }
        row.put((byte) rest);
    }

    private static long readNumber(ByteBuffer row) {
        long number = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = row.get();
            number |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return number;
            }
        }
    }
}
