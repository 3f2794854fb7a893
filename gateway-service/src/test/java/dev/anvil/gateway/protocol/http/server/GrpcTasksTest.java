package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class GrpcTasksTest {
    @Test
    void aTaskCountsOnlyUntilItBegins() {
        Queue<Runnable> scheduler = new ArrayDeque<>();
        GrpcTasks tasks = new GrpcTasks(scheduler::add);
        for (int i = 0; i < GrpcTasks.MAX_WAITING; i++) {
            assertThat(tasks.isFull()).isFalse();
            tasks.execute(() -> assertThat(tasks.isFull()).isFalse());
        }
        assertThat(tasks.isFull()).isTrue();

        scheduler.remove().run();

        assertThat(tasks.isFull()).isFalse();
    }
}
