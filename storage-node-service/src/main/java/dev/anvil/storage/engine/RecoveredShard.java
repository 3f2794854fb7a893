package dev.anvil.storage.engine;

import dev.anvil.storage.engine.segment.RecordLocation;
import dev.anvil.storage.engine.segment.Segment;
import dev.anvil.storage.engine.segment.SegmentEntry;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongConsumer;

/** The records of a shard that recovery has found so far, from the last to the first. */
final class RecoveredShard {
    private long[] units = new long[4];
    private long seal;
    private int sealedUnits = -1;
    private long length;

    /** Returns false if a newer copy of the record was found before. */
    boolean add(SegmentEntry entry, Segment segment) {
        long location = entry.locationIn(segment).pack();
        return switch (entry.type()) {
            case UNIT -> addUnit(entry.number(), location);
            case LAST_UNIT -> {
                boolean isNew = addUnit(entry.number(), location);
                yield addSeal(entry.number() + 1, entry.total(), location) && isNew;
            }
            case SEAL -> addSeal(entry.number(), entry.total(), location);
            case SEGMENT, FOOTER, DELETE -> throw new IllegalArgumentException("invalid record of a shard: " + entry);
        };
    }

    boolean isSealed() {
        return sealedUnits >= 0;
    }

    boolean isSealedIn(Segment segment) {
        return isSealed() && RecordLocation.segmentOf(seal) == segment.key();
    }

    /** Returns the records if the shard is sealed and complete. */
    Optional<ShardRecordLocations> records() {
        if (!isSealed() || sealedUnits > units.length) {
            return Optional.empty();
        }
        long[] records = Arrays.copyOf(units, sealedUnits + 1);
        records[sealedUnits] = seal;
        boolean complete = Arrays.stream(records).allMatch(location -> location != 0);
        return complete ? Optional.of(new ShardRecordLocations(length, records)) : Optional.empty();
    }

    void forEachRecord(LongConsumer action) {
        forEachUnit(action);
        if (isSealed()) {
            action.accept(seal);
        }
    }

    void forEachUnit(LongConsumer action) {
        Arrays.stream(units).filter(location -> location != 0).forEach(action);
    }

    private boolean addUnit(int stripe, long location) {
        if (stripe >= units.length) {
            units = Arrays.copyOf(units, Math.max(stripe + 1, units.length * 2));
        }
        if (units[stripe] != 0) {
            return false;
        }
        units[stripe] = location;
        return true;
    }

    private boolean addSeal(int count, long total, long location) {
        if (isSealed()) {
            return false;
        }
        sealedUnits = count;
        length = total;
        seal = location;
        return true;
    }
}
