package dev.anvil.gateway.protocol.http.server;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts the virtual threads of requests, so that a flood of new requests does not stall those that have begun.
 *
 * <p>The admission bounds only requests that hold a permit while they wait for something. Health checks, refusals and
 * answers from a cache just compute, so a client with a thousand connections could keep a thousand threads ready to
 * run. The scheduler of the JDK is not fair: a carrier thread stays with one of its queues until that is empty. The
 * queues that the event loops fill would never be, and the threads that a drive or the catalogue has woken would wait
 * in other queues for seconds.
 *
 * <p>Therefore only one <em>batch</em> of new threads may wait for a carrier. Further requests wait here, where their
 * addresses take turns. The next batch starts when all threads of the previous one have begun, and a timer starts it.
 * Like a drive, the timer reaches the scheduler from outside, so a carrier has to choose among the queues again.
 *
 * <p>A request leaves the queue when its connection or stream closes, so the limits of those bound the queue. The tasks
 * of gRPC do not pass through here, because those of a cancelled call could not be taken back.
 */
final class RequestThreads {
    /** A request that has begun waits for about one batch whenever it continues. A smaller one costs more timers. */
    private static final int BATCH_PER_PROCESSOR = 16;

    private final int batch;
    private final ThreadFactory factory;
    private final AddressQueue<Thread> waiting = new AddressQueue<>();

    /** The threads that were started and have not begun to run. */
    private int starting;

    RequestThreads() {
        this(
                BATCH_PER_PROCESSOR * Runtime.getRuntime().availableProcessors(),
                Thread.ofVirtual().name("request-", 0).factory());
    }

    RequestThreads(int batch, ThreadFactory factory) {
        this.batch = batch;
        this.factory = factory;
    }

    /** A request that was not started at once. */
    interface Queued {
        /** Returns true if the request was still waiting, and will now never run. */
        boolean withdraw();
    }

    /**
     * @param address called only if the request has to wait
     * @return null if the thread was started at once
     */
    @Nullable
    Queued start(Supplier<String> address, Runnable request) {
        Thread thread = factory.newThread(() -> {
            begin();
            request.run();
        });
        synchronized (this) {
            if (starting >= batch || !waiting.isEmpty()) {
                String sender = address.get();
                waiting.add(sender, thread);
                return () -> withdraw(sender, thread);
            }
            starting++;
        }
        thread.start();
        return null;
    }

    private synchronized boolean withdraw(String address, Thread thread) {
        return waiting.remove(address, thread);
    }

    private void begin() {
        synchronized (this) {
            if (--starting > 0 || waiting.isEmpty()) {
                return;
            }
        }
        Thread.startVirtualThread(() -> {
            LockSupport.parkNanos(1);
            nextBatch().forEach(Thread::start);
        });
    }

    private synchronized List<Thread> nextBatch() {
        List<Thread> next = new ArrayList<>(batch);
        for (; starting < batch && !waiting.isEmpty(); starting++) {
            next.add(waiting.removeNext());
        }
        return next;
    }
}
