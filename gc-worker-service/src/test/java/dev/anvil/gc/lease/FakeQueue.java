package dev.anvil.gc.lease;

import dev.anvil.gc.LeasedTasks;
import dev.anvil.metadata.v1.CompleteTasksRequest;
import dev.anvil.metadata.v1.ExtendLeasesRequest;
import dev.anvil.metadata.v1.FailTaskRequest;
import dev.anvil.metadata.v1.HeldTasks;
import dev.anvil.metadata.v1.LeaseAnswer;
import dev.anvil.metadata.v1.LeaseRef;
import dev.anvil.metadata.v1.LeaseTasksRequest;
import dev.anvil.metadata.v1.LeaseTasksResponse;
import dev.anvil.metadata.v1.TaskQueueGrpc;
import dev.anvil.model.NodeId;
import dev.anvil.model.RegionName;
import dev.anvil.model.task.TaskType;
import dev.anvil.testkit.FakeChannel;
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

/** A queue in memory that records its calls. */
final class FakeQueue {
    final BlockingQueue<Task> due = new LinkedBlockingQueue<>();
    final Map<Long, String> results = new ConcurrentHashMap<>();
    final Set<Long> lostLeases = ConcurrentHashMap.newKeySet();
    final AtomicInteger extensions = new AtomicInteger();
    final List<Integer> limits = new CopyOnWriteArrayList<>();
    final List<Integer> completions = new CopyOnWriteArrayList<>();
    volatile boolean unavailable;
    volatile Runnable beforeLease = () -> {};

    final TaskQueueClient client = new TaskQueueClient(
            new FakeChannel()
                    .on(TaskQueueGrpc.getLeaseTasksMethod(), this::lease)
                    .on(TaskQueueGrpc.getExtendLeasesMethod(), this::extend)
                    .on(TaskQueueGrpc.getCompleteTasksMethod(), this::complete)
                    .on(TaskQueueGrpc.getFailTaskMethod(), this::fail),
            NodeId.create(),
            new RegionName("here-1"));

    Task add(long id, TaskType type) {
        Task task = LeasedTasks.of(id, type, "subject-" + id, Instant.now(), Instant.now());
        due.add(task);
        return task;
    }

    private LeaseTasksResponse lease(LeaseTasksRequest request) {
        int limit = request.getLimit();
        requireAvailable();
        limits.add(limit);
        beforeLease.run();
        List<Task> tasks = new ArrayList<>();
        try {
            Task first = due.poll(request.getWaitMillis(), TimeUnit.MILLISECONDS);
            if (first != null) {
                tasks.add(first);
                boolean batched = request.getTogetherValueList()
                        .contains((int) first.type().number());
                due.drainTo(tasks, (batched ? limit * TaskBatchHandler.MAX_TASKS : limit) - 1);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        LeaseTasksResponse.Builder response = LeaseTasksResponse.newBuilder();
        for (Task task : tasks) {
            response.addTasksBuilder()
                    .setTaskId(task.id())
                    .setTypeValue(task.type().number())
                    .setSubject(task.subject())
                    .setAttempts(task.attempts())
                    .setDueMillis(task.due().toEpochMilli())
                    .setCreatedMillis(task.created().toEpochMilli());
        }
        return response.build();
    }

    private HeldTasks extend(ExtendLeasesRequest request) {
        requireAvailable();
        extensions.addAndGet(request.getLeasesCount());
        return held(request.getLeasesList(), task -> !lostLeases.contains(task));
    }

    private HeldTasks complete(CompleteTasksRequest request) {
        completions.add(request.getLeasesCount());
        return held(request.getLeasesList(), task -> finish(task, "done"));
    }

    private static HeldTasks held(List<LeaseRef> leases, Predicate<Long> isHeld) {
        return HeldTasks.newBuilder()
                .addAllTaskIds(
                        leases.stream().map(LeaseRef::getTaskId).filter(isHeld).toList())
                .build();
    }

    private LeaseAnswer fail(FailTaskRequest request) {
        String outcome = request.getPostponed() ? "postponed " + request.getRetryInMillis() / 1_000 + " s" : "failed";
        return LeaseAnswer.newBuilder()
                .setHeld(finish(request.getLease().getTaskId(), outcome + ": " + request.getError()))
                .build();
    }

    private boolean finish(long task, String result) {
        requireAvailable();
        if (lostLeases.contains(task)) {
            return false;
        }
        results.put(task, result);
        return true;
    }

    private void requireAvailable() {
        if (unavailable) {
            throw new IllegalStateException("the queue is unavailable");
        }
    }
}
