package dev.anvil.gc.lease;

import dev.anvil.runtime.background.BackgroundTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Extends the leases of running tasks, and stops those whose lease is lost. */
final class LeaseRenewer {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseRenewer.class);
    private static final int EXTENSIONS_PER_LEASE = 3;
    private static final int MAX_PER_REQUEST = 500;

    private final TaskQueueClient queue;
    private final Duration length;
    private final Set<HeldLease> held = ConcurrentHashMap.newKeySet();
    private final BackgroundTask task;

    LeaseRenewer(TaskQueueClient queue, Duration length) {
        this.queue = queue;
        this.length = length;
        this.task = BackgroundTask.every(length.dividedBy(EXTENSIONS_PER_LEASE), "lease-extensions", this::extendAll);
    }

    BackgroundTask task() {
        return task;
    }

    HeldLease keep(Task task, Runnable onLoss) {
        HeldLease lease = new HeldLease(task, onLoss, length);
        held.add(lease);
        return lease;
    }

    void release(HeldLease lease) {
        held.remove(lease);
    }

    Set<HeldLease> held() {
        return held;
    }

    private void extendAll() {
        List<HeldLease> leases = new ArrayList<>(held);
        for (int from = 0; from < leases.size(); from += MAX_PER_REQUEST) {
            extend(leases.subList(from, Math.min(leases.size(), from + MAX_PER_REQUEST)));
        }
    }

    private void extend(List<HeldLease> leases) {
        long requestedAt = System.nanoTime();
        Set<Long> extended;
        try {
            extended = queue.extend(leases.stream().map(HeldLease::task).toList(), length);
        } catch (RuntimeException e) {
            BackgroundTask.noteFailure(e);
            LOG.warn("Cannot extend the leases of {} tasks; will be retried: {}", leases.size(), e.getMessage());
            // If the queue does not answer, the leases remain valid until they expire.
            leases.stream().filter(lease -> !lease.isHeld()).forEach(this::markLost);
            return;
        }
        for (HeldLease lease : leases) {
            if (extended.contains(lease.task().id())) {
                lease.extended(requestedAt, length);
            } else {
                markLost(lease);
            }
        }
    }

    private void markLost(HeldLease lease) {
        if (held.remove(lease)) {
            LOG.warn("Lease lost; another worker will run the task: {}", lease.task());
            lease.markLost();
        }
    }
}
