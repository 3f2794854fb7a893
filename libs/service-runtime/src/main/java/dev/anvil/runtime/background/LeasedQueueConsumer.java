package dev.anvil.runtime.background;

import static dev.anvil.runtime.background.BackgroundTask.NO_PAUSE;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work of a {@link BackgroundTask} that several processes share: leases items from a queue and executes each in a
 * virtual thread, with a limit for the number of concurrent ones.
 *
 * @param <I> an item of the queue, or several that are executed together
 */
public final class LeasedQueueConsumer<I> implements BackgroundTask.Work {
    private static final Logger LOG = LoggerFactory.getLogger(LeasedQueueConsumer.class);
    /** Ends the background task. */
    private static final Duration DISABLED = Duration.ZERO;

    /** The queue from which the items come. */
    @FunctionalInterface
    public interface Queue<I> {
        /** Leases up to {@code limit} items. If there are none and {@code mayWait} is true, it waits for a while. */
        List<I> lease(int limit, boolean mayWait);
    }

    private final String name;
    private final int concurrency;
    private final Duration collectDelay;
    private final Queue<I> queue;
    private final Consumer<I> execution;
    private final Function<I, String> description;
    private final Semaphore permits;
    private final AtomicLong executed = new AtomicLong();
    private boolean lastLeaseFailed;

    /**
     * @param concurrency the number of items that are executed at the same time; 0 disables the work
     * @param execution executes an item and reports the result to the queue. If it fails, the lease ends, and the item
     *     is leased again
     * @param description names an item in the log, in one line
     */
    public LeasedQueueConsumer(
            String name, int concurrency, Queue<I> queue, Consumer<I> execution, Function<I, String> description) {
        this(name, concurrency, NO_PAUSE, queue, execution, description);
    }

    /** @param collectDelay the pause after a lease of fewer items than possible, so that some more become due */
    public LeasedQueueConsumer(
            String name,
            int concurrency,
            Duration collectDelay,
            Queue<I> queue,
            Consumer<I> execution,
            Function<I, String> description) {
        this.name = name;
        this.concurrency = concurrency;
        this.collectDelay = collectDelay;
        this.queue = queue;
        this.execution = execution;
        this.description = description;
        this.permits = new Semaphore(concurrency);
    }

    @Override
    public Duration run() throws InterruptedException {
        if (concurrency == 0) {
            return DISABLED;
        }
        // Long items may occupy all permits, and the wait for them must not look like a hang.
        if (!permits.tryAcquire(1, TimeUnit.MINUTES)) {
            return NO_PAUSE;
        }
        int free = 1 + permits.drainPermits();
        List<I> leased = List.of();
        // A task counts as failing until a run ends, so the attempt after a failure does not wait for items.
        boolean mayWait = !lastLeaseFailed;
        lastLeaseFailed = true;
        try {
            leased = queue.lease(free, mayWait);
            lastLeaseFailed = false;
        } finally {
            permits.release(free - leased.size());
        }
        leased.forEach(item -> Thread.ofVirtual().name(name).start(BackgroundTask.watched(() -> execute(item))));
        return !leased.isEmpty() && leased.size() < free ? collectDelay : NO_PAUSE;
    }

    private void execute(I item) {
        try {
            execution.accept(item);
            executed.incrementAndGet();
        } catch (RuntimeException | Error e) {
            LOG.warn("Background task {} will repeat {}", name, description.apply(item), e);
        } finally {
            permits.release();
        }
    }

    /** Waits until nothing is executed any more. Returns false after the timeout. Nothing is executed afterwards. */
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
        return permits.tryAcquire(concurrency, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public String progress() {
        return executed + " done";
    }
}
