package dev.anvil.blob;

import dev.anvil.erasure.SlotSet;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import dev.anvil.model.DriveId;
import dev.anvil.model.ShardPlacement;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Chooses the shards that a read starts with. {@link StripeReader} replaces those that are unhealthy or late.
 * Thread-safe.
 *
 * <ul>
 *   <li>Of whole copies, it takes the nearest one, unless that drive is much busier than another. So the readers of a
 *       hot object spread over its drives.
 *   <li>For whole stripes, it takes the nearest shards even if they are parity, because decoding a unit costs a
 *       fraction of fetching it from another node.
 *   <li>Rotating disks are slower than both. A long read gets those with the fewest other long reads (ADR 68).
 *       Otherwise all readers wait for the disk that happens to have most of their data shards.
 * </ul>
 */
final class ReadBalancer {
    private static final int MIN_STRIPES = 8;

    /** The next copy is used when its drive has this many reads fewer. A disk serves one at a time, and an SSD many. */
    private static final int ROTATING_MARGIN = 2;

    private static final int SOLID_STATE_MARGIN = 64;

    /** The slots that a read should use. Their disks count as busy until it is closed. */
    record Selection(SlotSet slots, Runnable release) implements AutoCloseable {
        @Override
        public void close() {
            release.run();
        }
    }

    private final DrivesClient drives;
    private final Map<DriveId, Integer> reads = new HashMap<>();
    private final Map<DriveId, Integer> readsOfCopies = new ConcurrentHashMap<>();

    ReadBalancer(DrivesClient drives) {
        this.drives = drives;
    }

    /** On rotating disks, ranges keep their slots, because a drive reads ahead for the next range of the same shard. */
    Selection select(BlobLayout blob, ByteRange range, SlotSet wanted) {
        if (blob.scheme().isCopies()) {
            return bestCopy(blob, wanted.positions()[0]);
        }
        if (wanted.size() < blob.scheme().data() || !blob.missingSlots().isEmpty()) {
            return new Selection(wanted, () -> {});
        }
        boolean isLong =
                range.length() == blob.length() && StripeLayout.of(blob).count() >= MIN_STRIPES;
        return isLong && areHealthyRotatingDisks(blob)
                ? leastBusy(blob)
                : new Selection(nearest(blob, wanted), () -> {});
    }

    /** @param first wins among equals, so that an object is cached by one drive */
    private Selection bestCopy(BlobLayout blob, int first) {
        int best = first;
        DriveId bestDrive = null;
        Distance bestDistance = Distance.OTHER_ZONE;
        int bestReads = 0;
        for (int i = 0; i < blob.scheme().shards(); i++) {
            int slot = (first + i) % blob.scheme().shards();
            ShardPlacement shard = blob.shards().get(slot);
            if (shard == null) {
                continue;
            }
            Distance distance = drives.distanceTo(shard.drive());
            int busy = readsOfCopies.getOrDefault(shard.drive(), 0);
            if (bestDrive == null
                    || (distance.compareTo(bestDistance) < 0
                            ? busy < bestReads + margin(shard.drive())
                            : busy + margin(bestDrive) <= bestReads)) {
                best = slot;
                bestDrive = shard.drive();
                bestDistance = distance;
                bestReads = busy;
            }
        }
        return bestDrive == null ? new Selection(SlotSet.of(first), () -> {}) : countCopy(best, bestDrive);
    }

    private int margin(DriveId drive) {
        return drives.isRotating(drive) ? ROTATING_MARGIN : SOLID_STATE_MARGIN;
    }

    private Selection countCopy(int slot, DriveId drive) {
        readsOfCopies.merge(drive, 1, Integer::sum);
        return new Selection(
                SlotSet.of(slot),
                () -> readsOfCopies.computeIfPresent(drive, (_, count) -> count == 1 ? null : count - 1));
    }

    private SlotSet nearest(BlobLayout blob, SlotSet data) {
        Distance[] distances = new Distance[blob.scheme().shards()];
        for (int slot = 0; slot < distances.length; slot++) {
            DriveId drive = Objects.requireNonNull(blob.shards().get(slot)).drive();
            if (drives.isRotating(drive)) {
                return data;
            }
            distances[slot] = drives.distanceTo(drive);
        }
        SlotSet nearest = SlotSet.NONE;
        for (Distance distance : Distance.values()) {
            for (int slot = 0; slot < distances.length && nearest.size() < data.size(); slot++) {
                nearest = distances[slot] == distance ? nearest.with(slot) : nearest;
            }
        }
        return nearest;
    }

    private boolean areHealthyRotatingDisks(BlobLayout blob) {
        for (DriveId drive : blob.drives().values()) {
            if (!drives.isRotating(drive) || drives.isSlow(drive) || !drives.isLikelyReachable(drive)) {
                return false;
            }
        }
        return true;
    }

    private synchronized Selection leastBusy(BlobLayout blob) {
        Comparator<Map.Entry<Integer, DriveId>> byReads =
                Comparator.comparingInt(shard -> reads.getOrDefault(shard.getValue(), 0));
        List<Map.Entry<Integer, DriveId>> shards = blob.drives().entrySet().stream()
                .sorted(byReads.thenComparing(Map.Entry.comparingByKey()))
                .limit(blob.scheme().data())
                .toList();
        count(shards, 1);
        return new Selection(
                SlotSet.of(shards.stream().mapToInt(Map.Entry::getKey).toArray()), () -> count(shards, -1));
    }

    private synchronized void count(List<Map.Entry<Integer, DriveId>> shards, int change) {
        for (Map.Entry<Integer, DriveId> shard : shards) {
            reads.merge(shard.getValue(), change, Integer::sum);
            reads.remove(shard.getValue(), 0);
        }
    }
}
