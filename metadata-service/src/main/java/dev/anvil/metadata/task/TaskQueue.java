package dev.anvil.metadata.task;

import dev.anvil.admin.v1.Task;
import dev.anvil.admin.v1.TaskCount;
import dev.anvil.admin.v1.TaskState;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.v1.LeaseRef;
import dev.anvil.model.RegionName;
import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.failure.ServiceFailure.Kind;
import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionTemplate;

public final class TaskQueue {
    public static final int MAX_LEASES = 100;
    public static final int MAX_PAGE = 1_000;
    private static final int MAX_LEASES_PER_UPDATE = 1_000;
    private static final int MAX_ADDITIONAL_LEASES = 1_000;
    public static final Duration MAX_WAIT = Duration.ofSeconds(20);
    private static final Duration MAX_DELAY = Duration.ofDays(7);
    private static final int MAX_ERROR_CHARACTERS = 4_096;

    /** One in this many leases starts with the lowest priority, so that urgent tasks cannot starve the others. */
    private static final int LOWEST_PRIORITY_INTERVAL = 8;

    /**
     * The first pause between two queries for tasks that another replica added or that have become due. It doubles with
     * each query, because an idle queue should cost little.
     */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(500);

    private final TaskRows rows;
    private final TransactionTemplate transactions;
    private final IntervalFunction backoff;
    private final int maxAttempts;
    private final WakeupSignal newTasks;
    private final Optional<OutboxReader> outbox;
    private final AtomicInteger leaseCalls = new AtomicInteger();

    TaskQueue(
            TaskRows rows,
            TransactionTemplate transactions,
            IntervalFunction backoff,
            int maxAttempts,
            WakeupSignal newTasks,
            Optional<OutboxReader> outbox) {
        this.rows = rows;
        this.transactions = transactions;
        this.backoff = backoff;
        this.maxAttempts = maxAttempts;
        this.newTasks = newTasks;
        this.outbox = outbox;
    }

    /** Waits until tasks are available, the wait time is over or the caller has cancelled. */
    public List<Task> lease(
            RegionName region,
            WorkerId worker,
            int limit,
            LeaseTerm term,
            Duration wait,
            BooleanSupplier isCallerWaiting)
            throws InterruptedException {
        long end = System.nanoTime() + wait.toNanos();
        for (Duration pause = FIRST_PAUSE; ; pause = pause.multipliedBy(2)) {
            long lastSignal = newTasks.lastSignal();
            List<Task> leased = rows.lease(region, worker, limit, term.length(), maxAttempts, isTurnOfLowestPriority());
            Duration remaining = Duration.ofNanos(end - System.nanoTime());
            if (!leased.isEmpty() || !remaining.isPositive() || !isCallerWaiting.getAsBoolean()) {
                return leased;
            }
            newTasks.await(lastSignal, remaining.compareTo(pause) < 0 ? remaining : pause);
            if (!isCallerWaiting.getAsBoolean()) {
                return List.of();
            }
        }
    }

    /** Leases more tasks of the same types, which the worker processes in batches with those just leased. */
    public List<Task> leaseForBatches(
            List<Task> leased, TaskBatchingRule batching, RegionName region, WorkerId worker, LeaseTerm term) {
        List<Task> additional = new ArrayList<>();
        for (TaskType type : batching.types()) {
            long leasedCount = leased.stream()
                    .filter(task -> task.getTypeValue() == type.number())
                    .count();
            int more = (int) Math.min(leasedCount * (batching.maxSize() - 1), MAX_ADDITIONAL_LEASES);
            if (more > 0) {
                additional.addAll(rows.lease(type, region, worker, more, term.length(), maxAttempts));
            }
        }
        return additional;
    }

    private boolean isTurnOfLowestPriority() {
        return leaseCalls.updateAndGet(turn -> (turn + 1) % LOWEST_PRIORITY_INTERVAL) == 0;
    }

    /** Returns the ids of the tasks whose leases are still valid. */
    public List<Long> extend(List<LeaseRef> leases, LeaseTerm term) {
        return rows.extend(requireAllowedCount(leases), term.length());
    }

    /** Returns the ids of the tasks whose leases were still valid. */
    public List<Long> complete(List<LeaseRef> leases) {
        return rows.delete(requireAllowedCount(leases));
    }

    /**
     * Postponing is not a failure and resets the count of consecutive failures. Only tasks that fail repeatedly become
     * dead letters, not those that run for years and fail occasionally.
     */
    public boolean postpone(LeaseRef lease, String reason, Optional<Duration> delay) {
        return release(
                lease,
                _ -> rows.release(
                        lease,
                        TaskState.TASK_STATE_PENDING,
                        0,
                        capped(delay.orElseGet(() -> Duration.ofMillis(backoff.apply(1)))),
                        truncate(reason)));
    }

    public boolean fail(LeaseRef lease, String error, Optional<Duration> delay) {
        return release(
                lease,
                attempts -> rows.release(
                        lease,
                        attempts < maxAttempts ? TaskState.TASK_STATE_PENDING : TaskState.TASK_STATE_DEAD_LETTER,
                        attempts,
                        capped(delay.orElseGet(() -> Duration.ofMillis(backoff.apply(Math.max(1, attempts))))),
                        truncate(error)));
    }

    public Page<Task> list(@Nullable TaskState state, @Nullable TaskType type, long after, int limit) {
        return Page.of(rows.list(state, type, after, limit + 1), limit, task -> task);
    }

    public Task get(long id) {
        return rows.find(id).orElseThrow(() -> unknown(id));
    }

    /** Removes a task that is not leased. */
    public Task cancel(long id) {
        return rows.deleteIdle(id)
                .orElseThrow(() -> rows.find(id)
                        .map(_ -> new ServiceFailure(
                                Kind.PRECONDITION,
                                "CONFLICT",
                                "task " + id + " is running and cannot be cancelled; cancel it after it has failed"))
                        .orElseGet(() -> unknown(id)));
    }

    private static ServiceFailure unknown(long id) {
        return RefusalReason.NOT_FOUND.failure("unknown task " + id);
    }

    /** Restarts a dead letter or a waiting task. */
    public Task retry(long id) {
        Task task = rows.retryNow(id)
                .orElseThrow(() -> rows.find(id)
                        .map(_ -> new ServiceFailure(
                                Kind.PRECONDITION, "CONFLICT", "task " + id + " is running and needs no retry"))
                        .orElseGet(() -> unknown(id)));
        newTasks.signal();
        return task;
    }

    /** Adds a task unless an equal one is pending or running. Returns whether it was added. */
    public boolean request(RegionName region, TaskType type, String subject) {
        boolean added = rows.request(region, type, subject);
        newTasks.signal();
        return added;
    }

    /** Returns the counts, each with the time at which its oldest task was due. */
    public Map<TaskCount, Instant> count() {
        return rows.count();
    }

    /** The number of entries in the outbox of this process's region. */
    public long countOutbox() {
        return outbox.map(OutboxReader::count).orElse(0L);
    }

    private boolean release(LeaseRef lease, IntConsumer update) {
        return transactions.execute(_ -> {
            OptionalInt attempts = rows.attemptsOf(lease);
            attempts.ifPresent(update);
            return attempts.isPresent();
        });
    }

    private static List<LeaseRef> requireAllowedCount(List<LeaseRef> leases) {
        if (leases.size() > MAX_LEASES_PER_UPDATE) {
            throw ServiceFailure.invalid("at most " + MAX_LEASES_PER_UPDATE + " tasks are allowed per request");
        }
        return leases;
    }

    private static Duration capped(Duration delay) {
        return delay.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : delay;
    }

    private static String truncate(String error) {
        String storable = error.replace('\0', ' ');
        return storable.length() <= MAX_ERROR_CHARACTERS ? storable : storable.substring(0, MAX_ERROR_CHARACTERS);
    }
}
