package dev.anvil.gc.peer;

import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.TaskProtoConverter;
import dev.anvil.catalogue.queue.Task;
import dev.anvil.gc.drain.DrainTaskCreator;
import dev.anvil.gc.lease.TaskBatchHandler;
import dev.anvil.gc.lease.TaskQueueClient;
import dev.anvil.metadata.v1.CompleteTasksRequest;
import dev.anvil.metadata.v1.ExtendLeasesRequest;
import dev.anvil.metadata.v1.FailTaskRequest;
import dev.anvil.metadata.v1.LeaseRef;
import dev.anvil.metadata.v1.LeaseTasksRequest;
import dev.anvil.metadata.v1.RequestTaskRequest;
import dev.anvil.metadata.v1.TaskQueueGrpc;
import dev.anvil.metadata.v1.TaskQueueGrpc.TaskQueueBlockingStub;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RegionName;
import dev.anvil.model.task.TaskType;
import io.grpc.Channel;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Accesses the task queue through the metadata service. */
@Component
final class GrpcTaskQueueClient implements TaskQueueClient, DrainTaskCreator {
    private final TaskQueueBlockingStub stub;
    private final NodeId worker;
    private final RegionName region;

    GrpcTaskQueueClient(Channel channel, NodeId worker, WorkerCatalogueSettings settings) {
        this.stub = TaskQueueGrpc.newBlockingStub(channel);
        this.worker = worker;
        this.region = settings.regionName();
    }

    @Override
    public List<Task> lease(int limit, Set<TaskType> batchedTypes, Duration lease, Duration wait) {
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
        return CatalogueCallExecutor.callOnce(stub, wait, queue -> queue.leaseTasks(request)).getTasksList().stream()
                .map(TaskProtoConverter::task)
                .toList();
    }

    @Override
    public Set<Long> extend(List<Task> tasks, Duration lease) {
        ExtendLeasesRequest request = ExtendLeasesRequest.newBuilder()
                .addAllLeases(references(tasks))
                .setLeaseSeconds((int) lease.toSeconds())
                .build();
        return Set.copyOf(
                CatalogueCallExecutor.callOnce(() -> stub.extendLeases(request)).getTaskIdsList());
    }

    @Override
    public Set<Long> complete(List<Task> tasks) {
        CompleteTasksRequest request = CompleteTasksRequest.newBuilder()
                .addAllLeases(references(tasks))
                .build();
        return Set.copyOf(CatalogueCallExecutor.callOnce(() -> stub.completeTasks(request))
                .getTaskIdsList());
    }

    @Override
    public boolean fail(Task task, String error) {
        FailTaskRequest request = FailTaskRequest.newBuilder()
                .setLease(reference(task))
                .setError(error)
                .build();
        return CatalogueCallExecutor.callOnce(() -> stub.failTask(request).getHeld());
    }

    @Override
    public boolean postpone(Task task, String reason, Duration wait) {
        FailTaskRequest request = FailTaskRequest.newBuilder()
                .setLease(reference(task))
                .setError(reason)
                .setPostponed(true)
                .setRetryInMillis(wait.toMillis())
                .build();
        return CatalogueCallExecutor.callOnce(() -> stub.failTask(request).getHeld());
    }

    @Override
    public void request(DriveId drive) {
        request(TaskType.DRAIN, drive.toString());
    }

    void request(TaskType type, String subject) {
        RequestTaskRequest request = RequestTaskRequest.newBuilder()
                .setTypeValue(type.number())
                .setRegion(region.value())
                .setSubject(subject)
                .build();
        var _ = CatalogueCallExecutor.callOnce(() -> stub.requestTask(request));
    }

    private static List<LeaseRef> references(List<Task> tasks) {
        return tasks.stream().map(GrpcTaskQueueClient::reference).toList();
    }

    private static LeaseRef reference(Task task) {
        return LeaseRef.newBuilder().setTaskId(task.id()).setFence(task.fence()).build();
    }
}
