package dev.anvil.metadata.rpc;

import static dev.anvil.metadata.rpc.UnaryCalls.respond;
import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.admin.v1.CancelTaskRequest;
import dev.anvil.admin.v1.CountTasksRequest;
import dev.anvil.admin.v1.CountTasksResponse;
import dev.anvil.admin.v1.GetTaskRequest;
import dev.anvil.admin.v1.ListTasksRequest;
import dev.anvil.admin.v1.ListTasksResponse;
import dev.anvil.admin.v1.RetryTaskRequest;
import dev.anvil.admin.v1.Task;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.task.LeaseTerm;
import dev.anvil.metadata.task.TaskBatchingRule;
import dev.anvil.metadata.task.TaskQueue;
import dev.anvil.metadata.task.WorkerId;
import dev.anvil.metadata.v1.CompleteTasksRequest;
import dev.anvil.metadata.v1.ExtendLeasesRequest;
import dev.anvil.metadata.v1.FailTaskRequest;
import dev.anvil.metadata.v1.HeldTasks;
import dev.anvil.metadata.v1.LeaseAnswer;
import dev.anvil.metadata.v1.LeaseRef;
import dev.anvil.metadata.v1.LeaseTasksRequest;
import dev.anvil.metadata.v1.LeaseTasksResponse;
import dev.anvil.metadata.v1.RequestTaskRequest;
import dev.anvil.metadata.v1.RequestTaskResponse;
import dev.anvil.metadata.v1.TaskQueueGrpc.TaskQueueImplBase;
import dev.anvil.model.DriveId;
import dev.anvil.model.RegionName;
import dev.anvil.model.task.RebalanceRangeId;
import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.status.TaskMessages;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.grpc.server.service.GrpcService;

@GrpcService
@ConditionalOnGlobalDatabase
final class TaskQueueService extends TaskQueueImplBase {
    private final TaskQueue queue;
    private final RegionName ownRegion;
    private final ShutdownSignal shutdown;
    private final AuditLog audit;

    TaskQueueService(TaskQueue queue, RegionName ownRegion, ShutdownSignal shutdown, AuditLog audit) {
        this.audit = audit;
        this.queue = queue;
        this.ownRegion = ownRegion;
        this.shutdown = shutdown;
    }

    @Override
    public void leaseTasks(LeaseTasksRequest request, StreamObserver<LeaseTasksResponse> observer) {
        respond(observer, () -> {
            Context call = Context.current();
            RegionName region = request.getRegion().isEmpty() ? ownRegion : read(request.getRegion(), RegionName::new);
            WorkerId worker = read(request.getWorkerId(), WorkerId::new);
            LeaseTerm term = term(request.getLeaseSeconds());
            List<Task> tasks = queue.lease(
                    region,
                    worker,
                    ClampedPageSize.of(request.getLimit(), TaskQueue.MAX_LEASES),
                    term,
                    RequestedDuration.ofMillis(request.getWaitMillis(), TaskQueue.MAX_WAIT),
                    () -> !call.isCancelled() && !shutdown.isShuttingDown());
            return LeaseTasksResponse.newBuilder()
                    .addAllTasks(tasks)
                    .addAllTasks(queue.leaseForBatches(tasks, batchPolicy(request), region, worker, term))
                    .build();
        });
    }

    @Override
    public void extendLeases(ExtendLeasesRequest request, StreamObserver<HeldTasks> observer) {
        respond(observer, () -> held(queue.extend(request.getLeasesList(), term(request.getLeaseSeconds()))));
    }

    @Override
    public void completeTasks(CompleteTasksRequest request, StreamObserver<HeldTasks> observer) {
        respond(observer, () -> held(queue.complete(request.getLeasesList())));
    }

    @Override
    public void failTask(FailTaskRequest request, StreamObserver<LeaseAnswer> observer) {
        respond(observer, () -> {
            LeaseRef lease = request.getLease();
            Optional<Duration> delay = request.getRetryInMillis() > 0
                    ? Optional.of(Duration.ofMillis(request.getRetryInMillis()))
                    : Optional.empty();
            boolean held = request.getPostponed()
                    ? queue.postpone(lease, request.getError(), delay)
                    : queue.fail(lease, request.getError(), delay);
            return LeaseAnswer.newBuilder().setHeld(held).build();
        });
    }

    @Override
    public void listTasks(ListTasksRequest request, StreamObserver<ListTasksResponse> observer) {
        respond(observer, () -> {
            Page<Task> page = queue.list(
                    request.hasState() ? request.getState() : null,
                    request.hasType() ? TaskType.ofNumber(request.getTypeValue()) : null,
                    request.getAfter(),
                    ClampedPageSize.of(request.getLimit(), TaskQueue.MAX_PAGE));
            return ListTasksResponse.newBuilder()
                    .addAllTasks(page.items())
                    .setMore(page.more())
                    .build();
        });
    }

    @Override
    public void retryTask(RetryTaskRequest request, StreamObserver<Task> observer) {
        respond(
                observer,
                () -> audit.change(
                        "task.retry",
                        String.valueOf(request.getTaskId()),
                        TaskQueueService::detail,
                        () -> queue.retry(request.getTaskId())));
    }

    @Override
    public void getTask(GetTaskRequest request, StreamObserver<Task> observer) {
        respond(observer, () -> queue.get(request.getTaskId()));
    }

    @Override
    public void cancelTask(CancelTaskRequest request, StreamObserver<Task> observer) {
        respond(
                observer,
                () -> audit.change(
                        "task.cancel",
                        String.valueOf(request.getTaskId()),
                        TaskQueueService::detail,
                        () -> queue.cancel(request.getTaskId())));
    }

    @Override
    public void requestTask(RequestTaskRequest request, StreamObserver<RequestTaskResponse> observer) {
        respond(observer, () -> {
            TaskType type = TaskType.ofNumber(request.getTypeValue());
            String subject = switch (type) {
                case SWEEP_DRIVE -> read(request.getSubject(), DriveId::parse).toString();
                case REBALANCE ->
                    read(request.getSubject(), RebalanceRangeId::parse).toString();
                case RECLAIM_BLOB, REPAIR_BLOB, EXPIRE, UNKNOWN ->
                    throw ServiceFailure.invalid("a task of type " + request.getType()
                            + " cannot be requested, because Anvil creates it after changes");
            };
            boolean added = queue.request(
                    request.getRegion().isEmpty() ? ownRegion : read(request.getRegion(), RegionName::new),
                    type,
                    subject);
            return RequestTaskResponse.newBuilder().setAdded(added).build();
        });
    }

    @Override
    public void countTasks(CountTasksRequest request, StreamObserver<CountTasksResponse> observer) {
        respond(
                observer,
                () -> CountTasksResponse.newBuilder()
                        .setOutbox(queue.countOutbox())
                        .addAllCounts(queue.count().keySet())
                        .build());
    }

    private static TaskBatchingRule batchPolicy(LeaseTasksRequest request) {
        return new TaskBatchingRule(
                request.getTogetherValueList().stream()
                        .map(TaskType::ofNumber)
                        .filter(type -> type != TaskType.UNKNOWN)
                        .collect(Collectors.toSet()),
                request.getTogetherMost());
    }

    private static String detail(Task task) {
        return TaskMessages.typeOf(task) + " of region " + task.getRegion() + ", subject " + task.getSubject();
    }

    private static HeldTasks held(List<Long> tasks) {
        return HeldTasks.newBuilder().addAllTaskIds(tasks).build();
    }

    private static LeaseTerm term(int seconds) {
        return read(Duration.ofSeconds(Integer.toUnsignedLong(seconds)), LeaseTerm::new);
    }
}
