package dev.anvil.gc;

import dev.anvil.gc.lease.Task;
import dev.anvil.gc.lease.TaskQueueClient;
import dev.anvil.metadata.v1.RequestTaskResponse;
import dev.anvil.metadata.v1.TaskQueueGrpc;
import dev.anvil.model.NodeId;
import dev.anvil.model.RegionName;
import dev.anvil.model.task.TaskType;
import dev.anvil.testkit.FakeChannel;
import java.time.Instant;
import java.util.function.Consumer;

/** Creates tasks as a worker leases them for the first time. */
public final class LeasedTasks {
    private static final RegionName REGION = new RegionName("here-1");

    private LeasedTasks() {}

    public static Task of(long id, TaskType type, Object subject, Instant created, Instant due) {
        return new Task(id, type, subject.toString(), 1, due, created, id);
    }

    public static Task of(TaskType type, Object subject, Instant now) {
        return of(1, type, subject, now, now);
    }

    /** Returns a queue that passes on the subjects of requested tasks. */
    public static TaskQueueClient queue(Consumer<String> requested) {
        FakeChannel channel = new FakeChannel().on(TaskQueueGrpc.getRequestTaskMethod(), request -> {
            requested.accept(request.getSubject());
            return RequestTaskResponse.getDefaultInstance();
        });
        return new TaskQueueClient(channel, NodeId.create(), REGION);
    }
}
