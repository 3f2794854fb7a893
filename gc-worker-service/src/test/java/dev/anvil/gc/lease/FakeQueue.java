package dev.anvil.gc.lease;

import dev.anvil.catalogue.queue.Task;
import dev.anvil.gc.LeasedTasks;
import dev.anvil.model.task.TaskType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A queue in memory that records its calls. */
final class FakeQueue implements TaskQueueClient {
    final BlockingQueue<Task> due = new LinkedBlockingQueue<>();
    final Map<Long, String> results = new ConcurrentHashMap<>();
    final Set<Long> lostLeases = ConcurrentHashMap.newKeySet();
    final AtomicInteger extensions = new AtomicInteger();
    final List<Integer> limits = new CopyOnWriteArrayList<>();
    final List<Integer> completions = new CopyOnWriteArrayList<>();
    volatile boolean unavailable;
    volatile Runnable beforeLease = () -> {};

    Task add(long id, TaskType type) {
        Task task = LeasedTasks.of(id, type, "subject-" + id, Instant.now(), Instant.now());
        due.add(task);
        return task;
    }

    @Override
    public List<Task> lease(int limit, Set<TaskType> together, Duration lease, Duration wait) {
        requireAvailable();
        limits.add(limit);
        beforeLease.run();
        List<Task> tasks = new ArrayList<>();
        try {
            Task first = due.poll(wait.toMillis(), TimeUnit.MILLISECONDS);
            if (first != null) {
                tasks.add(first);
                due.drainTo(tasks, (together.contains(first.type()) ? limit * TaskBatchHandler.MAX_TASKS : limit) - 1);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return tasks;
    }

    @Override
    public Set<Long> extend(List<Task> tasks, Duration lease) {
        requireAvailable();
        extensions.addAndGet(tasks.size());
        return idsOf(tasks, task -> !lostLeases.contains(task.id()));
    }

    @Override
    public boolean complete(Task task) {
        return finish(task, "done");
    }

    @Override
    public Set<Long> complete(List<Task> tasks) {
        completions.add(tasks.size());
        return idsOf(tasks, this::complete);
    }

    private static Set<Long> idsOf(List<Task> tasks, Predicate<Task> filter) {
        return tasks.stream().filter(filter).map(Task::id).collect(Collectors.toSet());
    }

    @Override
    public boolean fail(Task task, String error) {
        return finish(task, "failed: " + error);
    }

    @Override
    public boolean postpone(Task task, String reason, Duration wait) {
        return finish(task, "postponed " + wait.toSeconds() + " s: " + reason);
    }

    private boolean finish(Task task, String result) {
        requireAvailable();
        if (lostLeases.contains(task.id())) {
            return false;
        }
        results.put(task.id(), result);
        return true;
    }

    private void requireAvailable() {
        if (unavailable) {
            throw new IllegalStateException("the queue is unavailable");
        }
    }
}
