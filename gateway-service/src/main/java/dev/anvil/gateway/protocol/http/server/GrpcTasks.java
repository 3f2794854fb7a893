package dev.anvil.gateway.protocol.http.server;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the callbacks of the gRPC calls of clients, and counts those that wait for a processor. A cancelled call is no
 * longer charged to any account, but its callbacks keep it in memory until they have run. New calls are therefore
 * refused while too many wait.
 */
final class GrpcTasks implements Executor {
    /** Each keeps about 2 KiB. */
    static final int MAX_WAITING = 10_000;

    private final Executor threads;
    private final AtomicInteger waiting = new AtomicInteger();

    GrpcTasks(Executor threads) {
        this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
        waiting.incrementAndGet();
        threads.execute(() -> {
            waiting.decrementAndGet();
            task.run();
        });
    }

    boolean isFull() {
        return waiting.get() >= MAX_WAITING;
    }
}
