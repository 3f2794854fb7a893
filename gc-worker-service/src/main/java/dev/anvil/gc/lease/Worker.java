package dev.anvil.gc.lease;

import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.background.LeasedQueueConsumer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leases as many tasks as it has free permits and executes each in a virtual thread. Tasks of batched types are leased
 * and executed as batches, each with one permit.
 * <pre>
 *   a permit is free → lease batches for all free permits (the queue waits a little) → one thread per batch
 *   done → complete        postponed → postpone        exception → fail (the queue backs off)
 *   service unavailable → postpone
 *   lease lost → stop, report nothing      worker stops → running tasks finish, the rest is returned
 * </pre>
 */
public final class Worker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
    /**
     * Tasks that become due one by one are collected, because each request to the queue has a cost and they are not
     * urgent.
     */
    private static final Duration COLLECT_DELAY = Duration.ofMillis(100);

    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration LONG_TASK_DELAY = Duration.ofSeconds(10);

    private final TaskQueueClient queue;
    private final Map<TaskType, TaskHandler> handlers;
    private final Map<TaskType, TaskBatchHandler> batchHandlers;
    private final WorkerSettings settings;
    private final InstantSource clock;
    private final TaskMeters meters;
    private final LeaseRenewer renewer;
    private final TaskOutcomeReporter reporter;
    private final LeasedQueueConsumer<List<Task>> consumer;
    /** Long tasks hold at most a quarter of the permits, so that urgent repairs and deletions do not wait for them. */
    private final Semaphore scans;

    private final BackgroundTask poller;
    private volatile boolean stopping;

    Worker(
            TaskQueueClient queue,
            List<TaskHandler> handlers,
            List<TaskBatchHandler> batchHandlers,
            WorkerSettings settings,
            InstantSource clock,
            TaskMeters meters) {
        this.queue = queue;
        this.handlers = byType(handlers, TaskHandler::type);
        this.batchHandlers = byType(batchHandlers, TaskBatchHandler::type);
        if (!Collections.disjoint(this.handlers.keySet(), this.batchHandlers.keySet())) {
            throw new IllegalArgumentException("more than one handler for one of " + this.batchHandlers.keySet());
        }
        this.settings = settings;
        this.clock = clock;
        this.meters = meters;
        this.renewer = new LeaseRenewer(queue, settings.lease());
        this.reporter = new TaskOutcomeReporter(queue, clock);
        this.consumer = new LeasedQueueConsumer<>(
                "task", settings.concurrency(), COLLECT_DELAY, this::lease, this::perform, List::toString);
        this.poller = new BackgroundTask("task-poller", consumer);
        this.scans = new Semaphore(Math.max(1, settings.concurrency() / 4));
        // Counts running tasks instead of occupied permits, because permits are also occupied while waiting for tasks.
        meters.running(() -> renewer.held().size());
    }

    private static <H> Map<TaskType, H> byType(List<H> handlers, Function<H, TaskType> type) {
        Map<TaskType, H> byType = new EnumMap<>(TaskType.class);
        for (H handler : handlers) {
            if (byType.put(type.apply(handler), handler) != null) {
                throw new IllegalArgumentException("more than one handler for " + type.apply(handler));
            }
        }
        return byType;
    }

    public void start() {
        renewer.task().start();
        poller.start();
    }

    BackgroundTask leaseExtensions() {
        return renewer.task();
    }

    BackgroundTask poller() {
        return poller;
    }

    /** Takes no more tasks, waits for the running ones for a while, and returns the rest to the queue. */
    @Override
    public void close() {
        if (stopping) {
            return;
        }
        stopping = true;
        poller.stop();
        try {
            if (!consumer.awaitEnd(settings.drain())) {
                renewer.held().forEach(HeldLease::markLost);
                consumer.awaitEnd(CANCEL_TIMEOUT);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            renewer.task().stop();
        }
    }

    /** Leases as many tasks as fit into the free permits. Each batch occupies one. */
    private List<List<Task>> lease(int free, boolean mayWait) {
        Set<TaskType> batched = batchHandlers.values().stream()
                .filter(TaskBatchHandler::wantsBatches)
                .map(TaskBatchHandler::type)
                .collect(Collectors.toSet());
        List<Task> tasks = queue.lease(free, batched, settings.lease(), mayWait ? settings.poll() : Duration.ZERO);
        if (stopping) {
            // The worker stopped while the queue was answering. Without this, the tasks would wait until their leases
            // expire.
            tasks.forEach(reporter::returnTask);
            return List.of();
        }
        return batch(tasks, batched);
    }

    private void perform(List<Task> batch) {
        long startedNanos = System.nanoTime();
        TaskBatchHandler batchHandler = batchHandlers.get(batch.getFirst().type());
        if (batchHandler == null) {
            batch.forEach(task -> ended(task, perform(task), startedNanos));
        } else {
            new TaskBatchRunner(batchHandler, renewer, reporter, (task, outcome) -> ended(task, outcome, startedNanos))
                    .perform(batch);
        }
    }

    private String perform(Task task) {
        HeldLease lease = renewer.keep(task, Thread.currentThread()::interrupt);
        try {
            return reporter.report(task, lease, handle(task, lease));
        } catch (LeaseLostException | InterruptedException _) {
            return TaskOutcomeReporter.LOST;
        } catch (RuntimeException e) {
            LOG.warn("Task failed: {}, attempt {}", task, task.attempts(), e);
            return reporter.fail(task, lease, e);
        } finally {
            renewer.release(lease);
        }
    }

    private void ended(Task task, String outcome, long startedNanos) {
        String result = outcome.equals(TaskOutcomeReporter.LOST) && stopping ? reporter.returnTask(task) : outcome;
        meters.ended(task, result, Duration.ofNanos(System.nanoTime() - startedNanos), clock.instant());
    }

    private TaskOutcome handle(Task task, LeaseCheck lease) throws InterruptedException {
        TaskHandler handler = handlers.get(task.type());
        if (handler == null) {
            return new TaskOutcome.Postponed(settings.unknownAfter(), "this worker has no handler for " + task.type());
        }
        // Drains and rebalancing can take days, so their handler has a permit of its own.
        if (!task.type().isScan() || task.type() == TaskType.REBALANCE) {
            return handler.handle(task, lease);
        }
        if (!scans.tryAcquire()) {
            return new TaskOutcome.Postponed(LONG_TASK_DELAY, "this worker is busy with other long tasks");
        }
        try {
            return handler.handle(task, lease);
        } finally {
            scans.release();
        }
    }

    /**
     * Returns batches of one task, or of several of a type that is processed together, in the order of their first
     * tasks.
     */
    static List<List<Task>> batch(List<Task> tasks, Set<TaskType> batchedTypes) {
        List<List<Task>> batches = new ArrayList<>();
        Map<TaskType, List<Task>> open = new EnumMap<>(TaskType.class);
        for (Task task : tasks) {
            List<Task> batch = open.get(task.type());
            if (batch == null || batch.size() == TaskBatchHandler.MAX_TASKS) {
                batch = new ArrayList<>();
                batches.add(batch);
                if (batchedTypes.contains(task.type())) {
                    open.put(task.type(), batch);
                }
            }
            batch.add(task);
        }
        return batches;
    }
}
