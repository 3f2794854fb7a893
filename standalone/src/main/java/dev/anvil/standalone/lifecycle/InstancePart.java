package dev.anvil.standalone.lifecycle;

import dev.anvil.model.FailureMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/**
 * A bean that starts a part of an instance in its {@link StartPhase}, and closes it when the instance stops.
 *
 * <p>A start can wait for other nodes without a limit, so a stop does not wait for it, unless it can be
 * {@linkplain #interruptibly interrupted}. A part whose start ends after its stop is closed at once.
 *
 * @param <T> the result of the start, which is closed at the stop if it is {@link AutoCloseable}
 */
public final class InstancePart<T> implements SmartLifecycle, ApplicationListener<ContextClosedEvent> {
    /** A step of the start that leaves nothing to stop. */
    @FunctionalInterface
    public interface Step {
        void run() throws IOException, InterruptedException;
    }

    private static final Duration INTERRUPT_TIMEOUT = Duration.ofSeconds(30);

    private final StartPhase phase;
    private final String name;
    private final Callable<T> start;
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private boolean concurrent;
    private List<InstancePart<?>> prerequisites = List.of();
    private boolean interruptible;
    private volatile @Nullable Thread starter;
    private volatile boolean running;

    public InstancePart(StartPhase phase, String name, Callable<T> start) {
        this.phase = phase;
        this.name = name;
        this.start = start;
    }

    public static InstancePart<Step> step(StartPhase phase, String name, Step step) {
        return new InstancePart<>(phase, name, () -> {
            step.run();
            return step;
        });
    }

    /**
     * Makes the part start on a thread of its own, while the next phases begin. A later part must {@link #await} it,
     * because only that reports its failure.
     *
     * @param after the concurrent parts that must have started before
     */
    public InstancePart<T> concurrently(InstancePart<?>... after) {
        concurrent = true;
        prerequisites = List.of(after);
        return this;
    }

    /**
     * Makes a stop interrupt the concurrent start, and wait until it has cleaned up. This is for a part that starts
     * other processes, which would outlive this one.
     */
    public InstancePart<T> interruptibly() {
        interruptible = true;
        return this;
    }

    /** Returns the result when the part has started, or throws its failure in a {@link CompletionException}. */
    public T await() {
        return result.join();
    }

    /** Also after a failure, waits for the other parts, so that the following stop finds them started. */
    public static void awaitAll(List<InstancePart<?>> parts) {
        CompletableFuture.allOf(parts.stream().map(part -> part.result).toArray(CompletableFuture<?>[]::new))
                .join();
    }

    @Override
    public void start() {
        synchronized (this) {
            if (result.isDone()) {
                throw InstanceContext.stoppedEarly();
            }
            running = true;
        }
        if (concurrent) {
            Thread.ofPlatform().daemon().name(name).start(this::run);
        } else {
            run();
            var _ = await();
        }
    }

    private void run() {
        starter = Thread.currentThread();
        try {
            awaitAll(prerequisites);
            if (running) {
                T started = start.call();
                if (!complete(started)) {
                    close(started);
                }
            }
        } catch (Throwable e) {
            // Other parts wait for the result, whatever it is.
            result.completeExceptionally(e);
        }
    }

    /** An interrupt that came too late for the start must not end the closing. */
    private synchronized boolean complete(T started) {
        if (result.complete(started)) {
            return true;
        }
        boolean _ = Thread.interrupted();
        return false;
    }

    /** Spring stops only the parts that have begun, and would go on to start the others. */
    @Override
    public synchronized void onApplicationEvent(ContextClosedEvent event) {
        if (!running) {
            result.completeExceptionally(InstanceContext.stoppedEarly());
        }
    }

    @Override
    public void stop() {
        running = false;
        if (cancel() instanceof Thread interrupted) {
            closeOrReport(name, () -> {
                if (!interrupted.join(INTERRUPT_TIMEOUT)) {
                    throw new IOException("its start does not end: run `anvil down`");
                }
            });
        } else if (!result.isCompletedExceptionally()) {
            close(result.resultNow());
        }
    }

    /** Returns the thread of the start, if it was interrupted. */
    private synchronized @Nullable Thread cancel() {
        if (result.completeExceptionally(InstanceContext.stoppedEarly())
                && interruptible
                && starter instanceof Thread thread) {
            thread.interrupt();
            return thread;
        }
        return null;
    }

    private void close(T started) {
        if (started instanceof AutoCloseable closeable) {
            closeOrReport(name, closeable);
        }
    }

    /** A part that fails to close must not prevent the others from closing. */
    public static void closeOrReport(String name, AutoCloseable closeable) {
        try {
            closeable.close();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            System.out.println("anvil: " + name + " did not stop cleanly: " + FailureMessage.of(e));
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return phase.getPhase();
    }
}
