package dev.anvil.blob;

import dev.anvil.model.DriveId;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The drives on which a write has given up. Other writes avoid them until the overdue answer arrives, so that no
 * request has to test whether they have recovered.
 */
final class HangingDrives {
    private static final Logger LOG = LoggerFactory.getLogger(HangingDrives.class);

    private final DrivesClient drives;
    private final Map<DriveId, CompletableFuture<?>> overdue = new ConcurrentHashMap<>();

    HangingDrives(DrivesClient drives) {
        this.drives = drives;
    }

    void add(DriveId drive, CompletableFuture<?> answer) {
        if (overdue.putIfAbsent(drive, answer) == null) {
            LOG.info("Drive gets no new shards until it answers: {}", drive);
            // The end of the connection completes the answer too.
            var _ = answer.handle((_, _) -> drive)
                    .thenCompose(drives::probeNode)
                    .thenRun(() -> overdue.remove(drive));
        }
    }

    boolean contains(DriveId drive) {
        return !overdue.isEmpty()
                && (overdue.containsKey(drive)
                        || (drives.isSuspect(drive)
                                && overdue.keySet().stream().anyMatch(silent -> hangsWith(silent, drive))));
    }

    boolean containsAnyOfItsNode(DriveId drive) {
        return overdue.keySet().stream().map(drives::nodeOf).anyMatch(drives.nodeOf(drive)::equals);
    }

    /** One silent drive confirms a suspicion, which concerns all drives of the node. */
    boolean hangsWith(DriveId silent, DriveId other) {
        return silent.equals(other)
                || (drives.isSuspect(other) && drives.nodeOf(silent).equals(drives.nodeOf(other)));
    }
}
