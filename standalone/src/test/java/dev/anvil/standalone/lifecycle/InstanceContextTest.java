package dev.anvil.standalone.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.background.BackgroundTaskRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
final class InstanceContextTest {
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final InstanceContext context = new InstanceContext();
    private final CountDownLatch released = new CountDownLatch(1);

    @AfterEach
    void close() {
        released.countDown();
        context.close();
    }

    @Test
    void partsStartInTheOrderOfTheirPhasesAndStopInReverse() throws Exception {
        add(StartPhase.HANDOVER, () -> {});
        add(StartPhase.DATABASES, () -> {});
        add(StartPhase.GATEWAY, () -> {});
        context.refresh();
        assertThat(events).isEmpty();

        context.startParts();
        context.close();

        assertThat(events)
                .containsExactly(
                        "start DATABASES",
                        "start GATEWAY",
                        "start HANDOVER",
                        "stop HANDOVER",
                        "stop GATEWAY",
                        "stop DATABASES");
    }

    @Test
    void concurrentPartDelaysOnlyThoseThatNeedIt() throws Exception {
        InstancePart<?> databases = add(StartPhase.DATABASES, released::await).concurrently();
        InstancePart<?> metadata = add(StartPhase.METADATA, () -> {}).concurrently(databases);
        add(StartPhase.STORAGE, () -> {});
        context.refresh();

        context.startParts();
        assertThat(events).contains("start STORAGE").doesNotContain("start METADATA");

        released.countDown();
        InstancePart.awaitAll(List.of(metadata));
        assertThat(events).contains("start METADATA");
    }

    @Test
    void failureIsThrownUnwrappedAndTheStartedPartsStop() {
        IOException failure = new IOException("the disk is full");
        InstancePart<?> databases = add(StartPhase.DATABASES, () -> {
                    throw failure;
                })
                .concurrently();
        add(StartPhase.MEMBERSHIP, () -> {});
        InstancePart<?> metadata = add(StartPhase.METADATA, () -> {}).concurrently(databases);
        add(StartPhase.ALL_SERVICES, metadata::await);
        add(StartPhase.READY_FILES, () -> {});
        context.refresh();

        assertThatThrownBy(context::startParts).isSameAs(failure);
        context.close();

        assertThat(events)
                .containsExactlyInAnyOrder(
                        "start DATABASES", "start MEMBERSHIP", "start ALL_SERVICES", "stop MEMBERSHIP");
    }

    @Test
    void stopDoesNotWaitForAStartAndNothingStartsAfterIt() {
        add(StartPhase.DATABASES, () -> {});
        add(StartPhase.STORE_SETUP, released::await);
        add(StartPhase.READY_FILES, () -> {});
        context.refresh();
        FutureTask<Boolean> start = new FutureTask<>(() -> {
            context.startParts();
            return true;
        });
        Thread.ofPlatform().start(start);
        await().until(() -> events.contains("start STORE_SETUP"));

        context.close();
        released.countDown();

        assertThatThrownBy(start::get).hasRootCauseMessage("anvil was stopped before it was ready");
        assertThat(events)
                .containsExactly("start DATABASES", "start STORE_SETUP", "stop DATABASES", "stop STORE_SETUP");
    }

    @Test
    void stopInterruptsTheStartOfProcessesAndWaitsUntilTheyAreClosed() throws Exception {
        add(StartPhase.DATABASES, () -> {
                    while (!Thread.currentThread().isInterrupted()) {
                        LockSupport.park();
                    }
                })
                .concurrently()
                .interruptibly();
        context.refresh();
        context.startParts();
        await().until(() -> events.contains("start DATABASES"));

        context.close();

        assertThat(events).containsExactly("start DATABASES", "stop DATABASES");
    }

    @Test
    void partThatStartedBeforeTheContextIsStoppedWithIt() {
        InstancePart<AutoCloseable> early =
                new InstancePart<AutoCloseable>(StartPhase.DATABASES, "early", () -> () -> events.add("stop"));
        early.start();
        context.provide(early);
        context.refresh();

        context.close();

        assertThat(events).containsExactly("stop");
    }

    @Test
    void taskIsOneBeanThatRunsWhileTheInstanceIsReady() throws Exception {
        BackgroundTask task = BackgroundTask.every(Duration.ofHours(1), "example", () -> {});
        context.registerBean(BackgroundTask.class, () -> task);
        add(StartPhase.READY_MESSAGE, () -> assertThat(task.isRunning()).isFalse());
        context.refresh();

        context.startParts();
        assertThat(BackgroundTaskRegistry.outsideOfServices()).containsEntry("example", task);

        context.close();
        assertThat(BackgroundTaskRegistry.outsideOfServices()).doesNotContainValue(task);
    }

    private InstancePart<?> add(StartPhase phase, InstancePart.Step start) {
        InstancePart<AutoCloseable> part = new InstancePart<AutoCloseable>(phase, phase.name(), () -> {
            events.add("start " + phase);
            start.run();
            return () -> events.add("stop " + phase);
        });
        context.registerBean(phase.name(), InstancePart.class, () -> part);
        return part;
    }
}
