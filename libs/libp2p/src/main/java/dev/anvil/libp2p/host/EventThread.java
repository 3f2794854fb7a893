package dev.anvil.libp2p.host;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread for events and timers. It outlives their failures, and keeps the last one for {@link #check}. */
public final class EventThread implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(EventThread.class);

    private final String name;
    private final ScheduledExecutorService executor;
    private volatile @Nullable Thread thread;

    /** Only the thread uses this. */
    private @Nullable Throwable failure;

    public EventThread(String name) {
        this.name = name;
        this.executor = Executors.newSingleThreadScheduledExecutor(work -> {
            Thread created = Thread.ofPlatform().daemon().name(name).unstarted(work);
            thread = created;
            return created;
        });
    }

    public void run(Runnable work) {
        runAfter(Duration.ZERO, work);
    }

    void runAfter(Duration delay, Runnable work) {
        try {
            var _ = executor.schedule(() -> attempt(work), delay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException _) {
            log.trace("Thread is closing: {}", name);
        }
    }

    public void every(Duration pause, Runnable work) {
        var _ = executor.scheduleAtFixedRate(
                () -> attempt(work), pause.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void attempt(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            log.error("Work has failed on the thread {}", name, e);
            failure = e;
        }
    }

    /** Returns the last failure since the previous check. If the thread hangs, so does this method. */
    public Optional<Throwable> check() throws InterruptedException {
        return call(() -> {
            Optional<Throwable> last = Optional.ofNullable(failure);
            failure = null;
            return last;
        });
    }

    /** Runs the work and waits for it, which slows down callers that are faster than the thread. */
    public <T> T call(Callable<T> work) throws InterruptedException {
        CompletableFuture<T> done = new CompletableFuture<>();
        Runnable task = () -> {
            try {
                done.complete(work.call());
            } catch (Throwable e) {
                // Includes Errors, otherwise the caller would wait forever.
                done.completeExceptionally(e);
            }
        };
        if (Thread.currentThread() == thread) {
            task.run();
        } else {
            try {
                executor.execute(task);
            } catch (RejectedExecutionException e) {
                throw new IllegalStateException(name + " is closed", e);
            }
        }
        try {
            return done.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
        }
    }

    /** Completes the queued work, because callers may be waiting for it. */
    @Override
    public void close() {
        executor.shutdown();
    }
}
