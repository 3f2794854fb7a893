package dev.anvil.blob;

import dev.anvil.erasure.SlotSet;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.ByteRange;
import dev.anvil.model.DriveId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives each long read the rotating disks with the fewest other long reads, even if they have parity shards (ADR 68).
 * Otherwise all readers wait for the disk that happens to have most of their data shards. Thread-safe.
 */
final class ReadBalancer {
    private static final int MIN_STRIPES = 8;

    /** The slots that a read should use. Their disks count as busy until it is closed. */
    record Selection(SlotSet slots, Runnable release) implements AutoCloseable {
        @Override
        public void close() {
            release.run();
        }
    }

    private final DrivesClient drives;
    private final Map<DriveId, Integer> reads = new HashMap<>();

    ReadBalancer(DrivesClient drives) {
        this.drives = drives;
    }

    /** Ranges keep their slots, because a drive reads ahead for the next range of the same shard. */
    Selection select(BlobLayout blob, ByteRange range, SlotSet wanted) {
        boolean hasChoice = range.length() == blob.length()
                && StripeLayout.of(blob).count() >= MIN_STRIPES
                && blob.missingSlots().isEmpty()
                && !blob.scheme().isCopies()
                && areHealthyRotatingDisks(blob);
        return hasChoice ? leastBusy(blob) : new Selection(wanted, () -> {});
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
