package dev.anvil.gc.repair;

import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.gc.blob.BlobCatalogue;
import dev.anvil.gc.lease.LeaseCheck;
import dev.anvil.gc.lease.LeaseLostException;
import dev.anvil.gc.lease.Task;
import dev.anvil.gc.lease.TaskBatchHandler;
import dev.anvil.gc.lease.TaskOutcome;
import dev.anvil.gc.lease.UrgentWork;
import dev.anvil.gc.lease.WorkerSettings;
import dev.anvil.model.BlobId;
import dev.anvil.model.task.TaskType;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Repairs the blobs of a batch at the same time. For a small blob, the transactions and the sync of the drive cost more
 * than its bytes. A batch is therefore leased, looked up and completed with one statement each, and its concurrent
 * repairs share the syncs of the drives and the transactions that record the new shards.
 */
@Component
final class RepairBatchHandler implements TaskBatchHandler {
    /** Each slot of the worker has memory for one large blob, which is read in stripes, or for this many small ones. */
    private static final int PERMITS_PER_SLOT = 8;

    private static final int BYTES_PER_PERMIT = 256 << 10;

    /** Larger blobs gain nothing from batches. */
    private static final long MAX_BATCHED_BYTES = 4 << 20;

    private final BlobCatalogue catalogue;
    private final RepairHandler handler;
    private final UrgentWork urgentWork;

    /** Fair, so that the blobs are repaired in the order of the queue. */
    private final Semaphore permits;

    /** The moving average of the sizes of recent blobs. */
    private final AtomicLong averageBytes = new AtomicLong(MAX_BATCHED_BYTES);

    RepairBatchHandler(BlobCatalogue catalogue, RepairHandler handler, UrgentWork urgentWork, WorkerSettings settings) {
        this.catalogue = catalogue;
        this.handler = handler;
        this.urgentWork = urgentWork;
        this.permits = new Semaphore(settings.concurrency() * PERMITS_PER_SLOT, true);
    }

    @Override
    public TaskType type() {
        return TaskType.REPAIR_BLOB;
    }

    @Override
    public boolean wantsBatches() {
        return averageBytes.get() < MAX_BATCHED_BYTES;
    }

    @Override
    public Map<Task, TaskOutcome> handle(Map<Task, LeaseCheck> tasks) throws InterruptedException {
        Map<BlobId, BlobStatus> statuses = catalogue.lookUp(tasks.keySet().stream()
                .map(task -> BlobId.parse(task.subject()))
                .collect(Collectors.toSet()));
        Map<Task, TaskOutcome> outcomes = new ConcurrentHashMap<>();
        // An interrupt of this thread while it waits for the others is passed on to them.
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            tasks.forEach((task, lease) -> {
                BlobStatus status = statuses.getOrDefault(BlobId.parse(task.subject()), new BlobStatus.Unknown());
                threads.execute(() -> repair(task, status, lease).ifPresent(outcome -> outcomes.put(task, outcome)));
            });
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return outcomes;
    }

    /** Returns empty if the lease is lost. */
    private Optional<TaskOutcome> repair(Task task, BlobStatus status, LeaseCheck lease) {
        long bytes = status instanceof BlobStatus.Live live ? live.layout().length() : 0;
        averageBytes.updateAndGet(average -> average + (bytes - average) / MAX_TASKS);
        int needed = Math.clamp(Math.ceilDiv(bytes, BYTES_PER_PERMIT), 1, PERMITS_PER_SLOT);
        try {
            permits.acquire(needed);
            try {
                return Optional.of(urgentWork.track(() -> handler.handle(task, status, lease)));
            } finally {
                permits.release(needed);
            }
        } catch (LeaseLostException | InterruptedException _) {
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(new TaskOutcome.Failed(e));
        }
    }
}
