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
import dev.anvil.catalogue.peer.TaskProtoConverter;
import dev.anvil.catalogue.queue.Task;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.audit.AuditLog;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.task.LeaseId;
import dev.anvil.metadata.task.LeaseTerm;
import dev.anvil.metadata.task.TaskBatchingRule;
import dev.anvil.metadata.task.TaskCount;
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
                    waitTime(request.getWaitMillis()),
                    () -> !call.isCancelled() && !shutdown.isShuttingDown());
            LeaseTasksResponse.Builder response = LeaseTasksResponse.newBuilder();
            tasks.forEach(task -> response.addTasks(TaskProtoConverter.message(task)));
            queue.leaseForBatches(tasks, batchPolicy(request), region, worker, term)
                    .forEach(task -> response.addTasks(TaskProtoConverter.message(task)));
            return response.build();
        });
    }

    @Override
    public void extendLeases(ExtendLeasesRequest request, StreamObserver<HeldTasks> observer) {
        respond(observer, () -> held(queue.extend(leases(request.getLeasesList()), term(request.getLeaseSeconds()))));
    }

    @Override
    public void completeTasks(CompleteTasksRequest request, StreamObserver<HeldTasks> observer) {
        respond(observer, () -> held(queue.complete(leases(request.getLeasesList()))));
    }

    @Override
    public void failTask(FailTaskRequest request, StreamObserver<LeaseAnswer> observer) {
        respond(observer, () -> {
            LeaseId lease = lease(request.getLease());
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
                    request.hasState() ? TaskProtoConverter.state(request.getState()) : null,
                    request.hasType() ? TaskProtoConverter.type(request.getType()) : null,
                    request.getAfter(),
                    ClampedPageSize.of(request.getLimit(), TaskQueue.MAX_PAGE));
            ListTasksResponse.Builder response = ListTasksResponse.newBuilder().setMore(page.more());
            page.items().forEach(task -> response.addTasks(TaskProtoConverter.message(task)));
            return response.build();
        });
    }

    @Override
    public void retryTask(RetryTaskRequest request, StreamObserver<dev.anvil.admin.v1.Task> observer) {
        respond(
                observer,
                () -> TaskProtoConverter.message(audit.change(
                        "task.retry",
                        String.valueOf(request.getTaskId()),
                        TaskQueueService::detail,
                        () -> queue.retry(request.getTaskId()))));
    }

    @Override
    public void getTask(GetTaskRequest request, StreamObserver<dev.anvil.admin.v1.Task> observer) {
        respond(observer, () -> TaskProtoConverter.message(queue.get(request.getTaskId())));
    }

    @Override
    public void cancelTask(CancelTaskRequest request, StreamObserver<dev.anvil.admin.v1.Task> observer) {
        respond(
                observer,
                () -> TaskProtoConverter.message(audit.change(
                        "task.cancel",
                        String.valueOf(request.getTaskId()),
                        TaskQueueService::detail,
                        () -> queue.cancel(request.getTaskId()))));
    }

    @Override
    public void requestTask(RequestTaskRequest request, StreamObserver<RequestTaskResponse> observer) {
        respond(observer, () -> {
            TaskType type = TaskProtoConverter.type(request.getType());
            String subject = switch (type) {
                case DRAIN, SWEEP_DRIVE ->
                    read(request.getSubject(), DriveId::parse).toString();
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
        respond(observer, () -> {
            CountTasksResponse.Builder response =
                    CountTasksResponse.newBuilder().setOutbox(queue.countOutbox());
            queue.count().forEach(count -> response.addCounts(message(count)));
            return response.build();
        });
    }

    private static TaskBatchingRule batchPolicy(LeaseTasksRequest request) {
        return new TaskBatchingRule(
                request.getTogetherList().stream()
                        .map(TaskProtoConverter::type)
                        .filter(type -> type != TaskType.UNKNOWN)
                        .collect(Collectors.toSet()),
                request.getTogetherMost());
    }

    private static dev.anvil.admin.v1.TaskCount message(TaskCount count) {
        return dev.anvil.admin.v1.TaskCount.newBuilder()
                .setTypeValue(count.type().number())
                .setState(TaskProtoConverter.message(count.state()))
                .setCount(count.count())
                .build();
    }

    private static String detail(Task task) {
        return task.type() + " of region " + task.region() + ", subject " + task.subject();
    }

    private static HeldTasks held(List<Long> tasks) {
        return HeldTasks.newBuilder().addAllTaskIds(tasks).build();
    }

    private static List<LeaseId> leases(List<LeaseRef> leases) {
        return leases.stream().map(TaskQueueService::lease).toList();
    }

    private static LeaseId lease(LeaseRef lease) {
        return new LeaseId(lease.getTaskId(), lease.getFence());
    }

    private static LeaseTerm term(int seconds) {
        return read(Duration.ofSeconds(Integer.toUnsignedLong(seconds)), LeaseTerm::new);
    }

    private static Duration waitTime(int millis) {
        Duration requested = Duration.ofMillis(Integer.toUnsignedLong(millis));
        return requested.compareTo(TaskQueue.MAX_WAIT) > 0 ? TaskQueue.MAX_WAIT : requested;
    }
}
