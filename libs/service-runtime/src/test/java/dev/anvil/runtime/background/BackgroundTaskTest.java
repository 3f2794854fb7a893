package dev.anvil.runtime.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

@Timeout(300)
final class BackgroundTaskTest {
    private final BlockingQueue<String> runs = new ArrayBlockingQueue<>(100);
    private final AtomicLong nanos = new AtomicLong();
    private boolean failing;

    @Test
    void repeatsItsWorkUntilItIsStopped() throws InterruptedException {
        try (BackgroundTask task = BackgroundTask.every(Duration.ofMillis(1), "repeated", () -> runs.offer("run"))) {
            task.start();
            for (int i = 0; i < 3; i++) {
                assertThat(runs.poll(20, TimeUnit.SECONDS)).isEqualTo("run");
            }
            task.stop();
            runs.clear();
            assertThat(task.isRunning()).isFalse();
            assertThat(runs.poll(20, TimeUnit.MILLISECONDS)).isNull();
        }
    }

    @Test
    void pauseOfZeroDisablesTheTask() throws InterruptedException {
        try (BackgroundTask task = BackgroundTask.every(Duration.ZERO, "disabled", () -> runs.offer("run"))) {
            task.start();
            assertThat(runs.poll(20, TimeUnit.MILLISECONDS)).isNull();
        }
    }

    @Test
    void reportsAFailureAndTriesAgain() throws InterruptedException {
        CountDownLatch repaired = new CountDownLatch(1);
        try (BackgroundTask task = new BackgroundTask("failing", () -> {
            runs.offer("run");
            if (repaired.getCount() > 0) {
                throw new IllegalStateException("no connection");
            }
            return Duration.ofHours(1);
        })) {
            task.start();
            assertThat(runs.poll(20, TimeUnit.SECONDS)).isEqualTo("run");
            while (task.runs() == 0) {
                Thread.onSpinWait();
            }
            assertThat(task.failure())
                    .hasValueSatisfying(text -> assertThat(text).contains("no connection"));
            repaired.countDown();
            while (task.failure().isPresent()) {
                Thread.onSpinWait();
            }
        }
    }

    @Test
    void onlyStoppingEndsTheTask() throws InterruptedException {
        AtomicInteger run = new AtomicInteger();
        try (BackgroundTask task = new BackgroundTask("unlucky", () -> {
            switch (run.incrementAndGet()) {
                case 1 -> throw new InterruptedException("injected");
                case 2 -> Thread.currentThread().interrupt();
                case 3 -> throw new StackOverflowError("injected");
                default -> runs.offer("run");
            }
            return Duration.ofMillis(1);
        })) {
            task.start();
            assertThat(runs.poll(20, TimeUnit.SECONDS)).isEqualTo("run");
        }
    }

    @Test
    void stoppingInterruptsTheWork() throws InterruptedException {
        BackgroundTask task = new BackgroundTask("slow", () -> {
            runs.offer("begun");
            new CountDownLatch(1).await();
            return Duration.ZERO;
        });
        task.start();
        assertThat(runs.poll(20, TimeUnit.SECONDS)).isEqualTo("begun");
        task.stop();
        assertThat(task.isRunning()).isFalse();
    }

    @Test
    void healthListsIntervalsAndWarnsOfFailures() throws InterruptedException {
        try (var context = new AnnotationConfigApplicationContext();
                BackgroundTask sweep = BackgroundTask.every(Duration.ofMinutes(1), "sweep", () -> {});
                BackgroundTask upkeep = BackgroundTask.every(Duration.ofMinutes(1), "upkeep", () -> {
                    throw new IllegalStateException("no connection");
                })) {
            context.registerBean("sweep", BackgroundTask.class, () -> sweep);
            context.registerBean("upkeep", BackgroundTask.class, () -> upkeep);
            context.refresh();
            while (sweep.pause().isEmpty() || upkeep.failure().isEmpty()) {
                Thread.onSpinWait();
            }
            BackgroundTaskHealth indicator = new BackgroundTaskHealth(context.getBeanProvider(BackgroundTask.class));
            indicator.afterSingletonsInstantiated();
            Health health = indicator.health();
            assertThat(health.getStatus()).isEqualTo(Status.UP);
            assertThat(health.getDetails())
                    .containsEntry("sweep", "every 60.0 s")
                    .containsEntry("upkeep", "fails: no connection")
                    .containsEntry("warning", "the background task upkeep fails: no connection");
        }
    }

    @Test
    void taskThatHangsReportsTheAgeOfItsRun() {
        var meters = new SimpleMeterRegistry();
        BackgroundTask.Work hanging = () -> {
            new CountDownLatch(1).await();
            return Duration.ZERO;
        };
        try (BackgroundTask hung = new BackgroundTask("hung", hanging);
                BackgroundTask listener = new BackgroundTask("listener", hanging).listening()) {
            BackgroundTaskMeters.register("hung", hung, meters);
            hung.start();
            listener.start();

            await().until(() ->
                    meters.get("anvil.background.task.run.age").gauge().value() >= 1);

            assertThat(hung.state()).matches("running for [1-9]\\d* s");
            assertThat(listener.state()).isEqualTo("listening");
            assertThat(listener.runAge()).isEmpty();
        }
    }

    @Test
    void tasksThatAreNotBeansAreRegisteredWhileTheyAreStarted() {
        try (BackgroundTask first = BackgroundTask.off("twin");
                BackgroundTask second = BackgroundTask.off("twin")) {
            first.start();
            second.start();
            assertThat(BackgroundTaskRegistry.outsideOfServices())
                    .containsEntry("twin", first)
                    .containsEntry("twin-2", second);
        }
        assertThat(BackgroundTaskRegistry.outsideOfServices()).doesNotContainKeys("twin", "twin-2");
    }

    @ParameterizedTest
    @CsvSource({"PT1H, PT30S", "PT5S, PT5S", "PT0.1S, PT1S"})
    void lastingFailuresBackOffAndBecomeAProblem(Duration usual, Duration longest) throws InterruptedException {
        BackgroundTask task = new BackgroundTask(
                "upkeep",
                () -> {
                    if (failing) {
                        throw new IllegalStateException("no connection");
                    }
                    return usual;
                },
                nanos::get);
        task.runOnce();
        failing = true;
        assertThat(task.runOnce()).hasSeconds(1);
        advance(59);
        task.runOnce();
        assertThat(task.problem()).isEmpty();

        advance(600);
        assertThat(task.runOnce()).isEqualTo(longest);
        assertThat(task.problem()).contains("no connection");

        failing = false;
        assertThat(task.runOnce()).isEqualTo(usual);
        assertThat(task.problem()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, true", "3600, false"})
    void theNotedFailuresOfAListenerAreAProblemIfItsRunsAreShort(int seconds, boolean problem)
            throws InterruptedException {
        BackgroundTask task = new BackgroundTask(
                        "stream",
                        () -> {
                            advance(seconds);
                            BackgroundTask.noteFailure(new IllegalStateException("closed"));
                            return BackgroundTask.NO_PAUSE;
                        },
                        nanos::get)
                .listening();
        for (int i = 0; i < 70; i++) {
            assertThat(task.runOnce()).isEqualTo(BackgroundTask.NO_PAUSE);
        }
        assertThat(task.problem().isPresent()).isEqualTo(problem);
    }

    @Test
    void aRunHangsAfterTenMinutesWithoutProgress() throws InterruptedException {
        try (BackgroundTask task = new BackgroundTask(
                "copy",
                () -> {
                    advance(600);
                    runs.add(BackgroundTaskRegistry.problems());
                    BackgroundTask.noteProgress();
                    advance(599);
                    runs.add(BackgroundTaskRegistry.problems());
                    return Duration.ZERO;
                },
                nanos::get)) {
            task.start();
            assertThat(runs.take()).contains("copy fails: no progress for more than 10 min");
            assertThat(runs.take()).doesNotContain("copy");
        }
    }

    @Test
    void anItemOfAQueueHangsAfterAnHourWithoutProgress() throws InterruptedException {
        Semaphore steps = new Semaphore(0);
        Iterator<String> items = List.of("drain").iterator();
        LeasedQueueConsumer<String> consumer = new LeasedQueueConsumer<>(
                "test",
                2,
                (_, _) -> items.hasNext() ? List.of(items.next()) : List.of(),
                item -> {
                    for (int step = 0; step < 2; step++) {
                        BackgroundTask.noteProgress();
                        runs.add(item);
                        steps.acquireUninterruptibly();
                    }
                },
                item -> item);
        BackgroundTask task = new BackgroundTask("poller", consumer, nanos::get);
        task.runOnce();
        runs.take();
        advance(3599);
        assertThat(task.problem()).isEmpty();

        advance(1);
        task.runOnce();
        assertThat(task.problem()).get().asString().startsWith("an item has made no progress");

        steps.release();
        runs.take();
        assertThat(task.problem()).isEmpty();

        advance(3600);
        steps.release();
        await().until(() -> task.problem().isEmpty());
    }

    private void advance(int seconds) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    }

    @Test
    void wakingEndsThePause() throws InterruptedException {
        try (BackgroundTask task = BackgroundTask.every(Duration.ofHours(1), "woken", () -> runs.offer("run"))) {
            task.start();
            assertThat(runs.take()).isEqualTo("run");
            task.wake();
            assertThat(runs.take()).isEqualTo("run");
        }
    }

    @Test
    void stateIsPublishedAsMetrics() {
        var meters = new SimpleMeterRegistry();
        try (var context = new AnnotationConfigApplicationContext()) {
            context.registerBean(SimpleMeterRegistry.class, () -> meters);
            context.registerBean(
                    BackgroundTask.class, () -> BackgroundTask.every(Duration.ofHours(1), "sweep", () -> {}));
            context.registerBean(
                    BackgroundTaskMeters.class,
                    () -> new BackgroundTaskMeters(
                            context.getBeanProvider(BackgroundTask.class),
                            context.getBeanProvider(io.micrometer.core.instrument.MeterRegistry.class)));
            context.refresh();
            assertThat(meters.get("anvil.background.task.failing")
                            .tag("task", "sweep")
                            .gauge()
                            .value())
                    .isZero();
        }
    }
}
