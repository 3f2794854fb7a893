package dev.anvil.gc.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.model.task.TaskType;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class WorkerTest {
    private final FakeQueue queue = new FakeQueue();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private volatile Handling handling = (_, _) -> new TaskOutcome.Done("");
    private Worker worker = worker(4, Duration.ofSeconds(30), Duration.ofSeconds(5));

    private interface Handling {
        TaskOutcome handle(Task task, LeaseCheck lease) throws InterruptedException;
    }

    @AfterEach
    void stop() {
        worker.close();
    }

    @Test
    void reportsTheOutcomeOfEachTask() {
        handling = (task, _) -> switch ((int) task.id()) {
            case 1 -> new TaskOutcome.Done("all of it");
            case 2 -> new TaskOutcome.Postponed(Duration.ofSeconds(9), "a drive is unavailable");
            default -> throw new IllegalStateException("unexpected");
        };
        queue.add(1, TaskType.RECLAIM_BLOB);
        queue.add(2, TaskType.RECLAIM_BLOB);
        queue.add(3, TaskType.RECLAIM_BLOB);
        worker.start();

        await().until(() -> queue.results.size() == 3);

        assertThat(queue.results)
                .containsEntry(1L, "done")
                .containsEntry(2L, "postponed 9 s: a drive is unavailable")
                .containsEntry(3L, "failed: unexpected");
        await().until(() -> meters.find("anvil.tasks").tag("outcome", "done").timer() != null);
        assertThat(meters.get("anvil.tasks")
                        .tags("type", "reclaim_blob", "outcome", "done")
                        .timer()
                        .count())
                .isEqualTo(1);
    }

    @Test
    void postponesTasksWhileAServiceIsUnavailable() {
        handling = (_, _) -> {
            throw ServiceFailure.unavailable("the catalogue is unavailable", new IllegalStateException());
        };
        queue.add(1, TaskType.RECLAIM_BLOB);
        worker.start();

        await().until(() -> queue.results.containsKey(1L));

        assertThat(queue.results.get(1L)).matches("postponed [56] s: the catalogue is unavailable");
    }

    @Test
    void postponesTasksOfUnknownTypes() {
        queue.add(1, TaskType.UNKNOWN);
        worker.start();

        await().until(() -> queue.results.containsKey(1L));

        assertThat(queue.results.get(1L)).startsWith("postponed 60 s: this worker has no handler");
    }

    @Test
    void limitsConcurrentTasks() {
        Semaphore mayEnd = new Semaphore(0);
        AtomicInteger running = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        handling = (_, _) -> {
            most.accumulateAndGet(running.incrementAndGet(), Math::max);
            mayEnd.acquire();
            running.decrementAndGet();
            return new TaskOutcome.Done("");
        };
        for (int i = 0; i < 50; i++) {
            queue.add(i, TaskType.RECLAIM_BLOB);
        }
        worker.start();
        await().until(() -> running.get() == 4);
        assertThat(running()).isEqualTo(4);
        mayEnd.release(50);

        await().until(() -> queue.results.size() == 50);

        assertThat(most).hasValue(4);
        assertThat(queue.limits).allMatch(limit -> limit >= 1 && limit <= 4);
    }

    @Test
    void longTasksLeavePermitsForUrgentOnes() {
        worker = worker(2, Duration.ofSeconds(30), Duration.ofMillis(50));
        handling = (task, _) -> {
            if (task.type() == TaskType.SWEEP_DRIVE) {
                new CountDownLatch(1).await();
            }
            return new TaskOutcome.Done("");
        };
        queue.add(1, TaskType.SWEEP_DRIVE);
        queue.add(2, TaskType.SWEEP_DRIVE);
        worker.start();
        await().until(() -> queue.due.isEmpty());
        queue.add(3, TaskType.REPAIR_BLOB);

        await().until(() -> queue.results.containsKey(3L));

        assertThat(queue.results).containsEntry(3L, "done").hasSize(2);
        assertThat(queue.results.values()).contains("postponed 10 s: this worker is busy with other long tasks");
    }

    @Test
    void waitingPlacesDoNotCountAsRunningTasks() {
        List<Double> whileWaiting = new CopyOnWriteArrayList<>();
        queue.beforeLease = () -> whileWaiting.add(running());
        worker.start();

        await().until(() -> whileWaiting.size() > 1);

        assertThat(whileWaiting).containsOnly(0.0);
    }

    private double running() {
        return meters.get("anvil.tasks.running").gauge().value();
    }

    @RunsIn(Level.CI)
    @Test
    void extendsTheLeaseOfARunningTask() {
        worker = worker(1, Duration.ofSeconds(3), Duration.ofSeconds(5));
        handling = (_, lease) -> {
            // Longer than one lease, so the task is kept only by extensions.
            long end = System.nanoTime() + Duration.ofSeconds(4).toNanos();
            await().until(() -> System.nanoTime() > end && queue.extensions.get() >= 3);
            lease.requireHeld();
            return new TaskOutcome.Done("");
        };
        queue.add(1, TaskType.RECLAIM_BLOB);
        worker.start();

        await().until(() -> queue.results.containsKey(1L));

        assertThat(queue.results).containsEntry(1L, "done");
    }

    @Test
    void stopsATaskWithoutReportWhenItsLeaseIsLost() {
        worker = worker(1, Duration.ofSeconds(3), Duration.ofSeconds(5));
        CountDownLatch interrupted = new CountDownLatch(1);
        handling = (task, _) -> {
            if (task.id() == 2) {
                return new TaskOutcome.Done("");
            }
            queue.lostLeases.add(1L);
            try {
                new CountDownLatch(1).await();
            } finally {
                interrupted.countDown();
            }
            return new TaskOutcome.Done("");
        };
        queue.add(1, TaskType.RECLAIM_BLOB);
        worker.start();
        await().until(() -> interrupted.getCount() == 0);
        queue.add(2, TaskType.RECLAIM_BLOB);

        await().until(() -> queue.results.containsKey(2L));

        assertThat(queue.results).doesNotContainKey(1L);
    }

    @Test
    void continuesAfterAnOutageOfTheQueue() {
        queue.unavailable = true;
        worker.start();
        await().until(() -> meters.find("anvil.tasks.running").gauge() != null);
        queue.unavailable = false;
        queue.add(1, TaskType.RECLAIM_BLOB);

        await().until(() -> queue.results.containsKey(1L));
    }

    @Test
    void letsRunningTasksFinishWhenItStops() {
        CountDownLatch begun = new CountDownLatch(1);
        Semaphore mayEnd = new Semaphore(0);
        Set<Long> handled = ConcurrentHashMap.newKeySet();
        handling = (task, _) -> {
            handled.add(task.id());
            begun.countDown();
            mayEnd.acquire();
            return new TaskOutcome.Done("");
        };
        queue.add(1, TaskType.RECLAIM_BLOB);
        worker.start();
        await().until(() -> begun.getCount() == 0);
        Thread closing = Thread.ofPlatform().start(worker::close);
        await().until(() -> closing.getState() == Thread.State.TIMED_WAITING);
        queue.add(2, TaskType.RECLAIM_BLOB);
        mayEnd.release();

        await().until(() -> !closing.isAlive());

        assertThat(queue.results).containsEntry(1L, "done");
        // The queue may have answered the last lease request at the same time. That task is returned without being
        // executed.
        assertThat(handled).containsOnly(1L);
        assertThat(queue.results.getOrDefault(2L, "never leased"))
                .isIn("never leased", "postponed 0 s: the worker stopped");
    }

    @Test
    void returnsTasksThatDoNotFinishInTime() {
        worker = worker(1, Duration.ofSeconds(30), Duration.ofMillis(50));
        CountDownLatch begun = new CountDownLatch(1);
        handling = (_, _) -> {
            begun.countDown();
            new CountDownLatch(1).await();
            return new TaskOutcome.Done("");
        };
        queue.add(1, TaskType.RECLAIM_BLOB);
        worker.start();
        await().until(() -> begun.getCount() == 0);

        worker.close();

        assertThat(queue.results.get(1L)).startsWith("postponed 0 s");
    }

    @Test
    void batchOccupiesOnePermit() {
        Semaphore mayEnd = new Semaphore(0);
        Queue<Integer> portions = new ConcurrentLinkedQueue<>();
        worker = together(2, Duration.ofSeconds(5), tasks -> {
            portions.add(tasks.size());
            mayEnd.acquire();
        });
        for (int i = 0; i < 3 * TaskBatchHandler.MAX_TASKS; i++) {
            queue.add(i, TaskType.RECLAIM_BLOB);
        }
        worker.start();
        await().until(() -> portions.size() == 2);
        assertThat(meters.get("anvil.tasks.running").gauge().value()).isEqualTo(2.0 * TaskBatchHandler.MAX_TASKS);
        mayEnd.release(3);

        await().until(() -> queue.results.size() == 3 * TaskBatchHandler.MAX_TASKS);

        assertThat(portions)
                .containsExactly(TaskBatchHandler.MAX_TASKS, TaskBatchHandler.MAX_TASKS, TaskBatchHandler.MAX_TASKS);
        assertThat(queue.completions).hasSize(3);
        await().until(() -> meters.find("anvil.tasks").tag("outcome", "done").timer() != null
                && meters.get("anvil.tasks").tag("outcome", "done").timer().count() == 3 * TaskBatchHandler.MAX_TASKS);
    }

    @Test
    void returnsAWholeBatchThatDoesNotFinishInTime() {
        CountDownLatch begun = new CountDownLatch(1);
        worker = together(1, Duration.ofMillis(50), _ -> {
            begun.countDown();
            new CountDownLatch(1).await();
        });
        for (int i = 0; i < 5; i++) {
            queue.add(i, TaskType.RECLAIM_BLOB);
        }
        worker.start();
        await().until(() -> begun.getCount() == 0);

        worker.close();

        assertThat(queue.results)
                .hasSize(5)
                .allSatisfy((_, what) -> assertThat(what).startsWith("postponed 0 s"));
    }

    private interface Doing {
        void all(Set<Task> tasks) throws InterruptedException;
    }

    private Worker together(int permits, Duration drain, Doing doing) {
        TaskBatchHandler handler = new TaskBatchHandler() {
            @Override
            public TaskType type() {
                return TaskType.RECLAIM_BLOB;
            }

            @Override
            public Map<Task, TaskOutcome> handle(Map<Task, LeaseCheck> tasks) throws InterruptedException {
                doing.all(tasks.keySet());
                return tasks.keySet().stream()
                        .collect(Collectors.toMap(Function.identity(), _ -> new TaskOutcome.Done("")));
            }
        };
        meters.clear();
        return new Worker(
                queue.client,
                List.of(),
                List.of(handler),
                new WorkerSettings(
                        permits, Duration.ofSeconds(30), Duration.ofMillis(50), Duration.ofMinutes(1), drain),
                InstantSource.system(),
                new TaskMeters(meters));
    }

    private TaskHandler handler(TaskType type) {
        return new TaskHandler() {
            @Override
            public TaskType type() {
                return type;
            }

            @Override
            public TaskOutcome handle(Task task, LeaseCheck held) throws InterruptedException {
                return handling.handle(task, held);
            }
        };
    }

    private Worker worker(int permits, Duration lease, Duration drain) {
        return new Worker(
                queue.client,
                List.of(handler(TaskType.RECLAIM_BLOB), handler(TaskType.REPAIR_BLOB), handler(TaskType.SWEEP_DRIVE)),
                List.of(),
                new WorkerSettings(permits, lease, Duration.ofMillis(50), Duration.ofMinutes(1), drain),
                InstantSource.system(),
                new TaskMeters(meters));
    }
}
