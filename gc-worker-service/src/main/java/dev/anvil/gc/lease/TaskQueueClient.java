package dev.anvil.gc.lease;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callOnce;

import dev.anvil.metadata.v1.CompleteTasksRequest;
import dev.anvil.metadata.v1.ExtendLeasesRequest;
import dev.anvil.metadata.v1.FailTaskRequest;
import dev.anvil.metadata.v1.LeaseRef;
import dev.anvil.metadata.v1.LeaseTasksRequest;
import dev.anvil.metadata.v1.RequestTaskRequest;
import dev.anvil.metadata.v1.TaskQueueGrpc;
import dev.anvil.metadata.v1.TaskQueueGrpc.TaskQueueBlockingStub;
import dev.anvil.model.NodeId;
import dev.anvil.model.RegionName;
import dev.anvil.model.task.TaskType;
import io.grpc.Channel;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Calls the task queue in the name of this worker. If a task is missing in a response, or the result for it is
 * {@code false}, this worker no longer holds its lease.
 */
public final class TaskQueueClient {
    private final TaskQueueBlockingStub stub;
    private final NodeId worker;
    private final RegionName region;

    public TaskQueueClient(Channel channel, NodeId worker, RegionName region) {
        this.stub = TaskQueueGrpc.newBlockingStub(channel);
        this.worker = worker;
        this.region = region;
    }

    /**
     * Leases due tasks. Waits for a while if there is none.
     *
     * @param limit the maximum number; up to {@link TaskBatchHandler#MAX_TASKS} batched tasks count as one
     */
    List<Task> lease(int limit, Set<TaskType> batchedTypes, Duration lease, Duration wait) {
        LeaseTasksRequest request = LeaseTasksRequest.newBuilder()
                .setWorkerId(worker.toString())
                .setRegion(region.value())
                .setLimit(limit)
                .setLeaseSeconds((int) lease.toSeconds())
                .setWaitMillis((int) wait.toMillis())
                .addAllTogetherValue(
                        batchedTypes.stream().map(type -> (int) type.number()).toList())
                .setTogetherMost(TaskBatchHandler.MAX_TASKS)
                .build();
        return callOnce(stub, wait, queue -> queue.leaseTasks(request)).getTasksList().stream()
                .map(Task::of)
                .toList();
    }

    /** Returns the ids of the tasks whose leases were extended. */
    Set<Long> extend(List<Task> tasks, Duration lease) {
        ExtendLeasesRequest request = ExtendLeasesRequest.newBuilder()
                .addAllLeases(references(tasks))
                .setLeaseSeconds((int) lease.toSeconds())
                .build();
        return Set.copyOf(callOnce(() -> stub.extendLeases(request)).getTaskIdsList());
    }

    /** Returns false if another worker may have the task. */
    boolean complete(Task task) {
        return complete(List.of(task)).contains(task.id());
    }

    /** Returns the ids of the tasks that were completed. */
    Set<Long> complete(List<Task> tasks) {
        CompleteTasksRequest request = CompleteTasksRequest.newBuilder()
                .addAllLeases(references(tasks))
                .build();
        return Set.copyOf(callOnce(() -> stub.completeTasks(request)).getTaskIdsList());
    }

    /** The task is retried with exponential backoff, up to a maximum number of attempts. */
    boolean fail(Task task, String error) {
        FailTaskRequest request = FailTaskRequest.newBuilder()
                .setLease(reference(task))
                .setError(error)
                .build();
        return callOnce(() -> stub.failTask(request).getHeld());
    }

    /** The task is retried after the delay, without a limit. */
    boolean postpone(Task task, String reason, Duration wait) {
        FailTaskRequest request = FailTaskRequest.newBuilder()
                .setLease(reference(task))
                .setError(reason)
                .setPostponed(true)
                .setRetryInMillis(wait.toMillis())
                .build();
        return callOnce(() -> stub.failTask(request).getHeld());
    }

    /** Creates a task, unless it exists already. */
    public void request(TaskType type, String subject) {
        RequestTaskRequest request = RequestTaskRequest.newBuilder()
                .setTypeValue(type.number())
                .setRegion(region.value())
                .setSubject(subject)
                .build();
        var _ = callOnce(() -> stub.requestTask(request));
    }

    private static List<LeaseRef> references(List<Task> tasks) {
        return tasks.stream().map(TaskQueueClient::reference).toList();
    }

    private static LeaseRef reference(Task task) {
        return LeaseRef.newBuilder().setTaskId(task.id()).setFence(task.fence()).build();
    }
}
