package dev.anvil.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** Clients that repeat the same operations until they are stopped, and their failures. */
final class ClientLoad implements AutoCloseable {
    private static final int PAUSE_FACTOR = 8;
    private static final Duration MAX_PAUSE = Duration.ofSeconds(3);

    private final AtomicBoolean running = new AtomicBoolean(true);

    /** Waiting for rounds must not use CPU time that the clients need. */
    private final Object lock = new Object();

    private final ConcurrentLinkedQueue<String> failures = new ConcurrentLinkedQueue<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean throttled;
    private int ended;

    @FunctionalInterface
    interface Work {
        void once(int client, int round);
    }

    static ClientLoad start(int clients, Work work) {
        ClientLoad load = new ClientLoad();
        for (int client = 0; client < clients; client++) {
            int number = client;
            load.threads.add(Thread.ofPlatform().start(() -> load.run(number, work)));
        }
        return load;
    }

    private void run(int client, Work work) {
        for (int round = 0; running.get(); round++) {
            long start = System.nanoTime();
            try {
                work.once(client, round);
            } catch (RuntimeException | AssertionError e) {
                failures.add("client " + client + ", round " + round + ": " + e);
            }
            synchronized (lock) {
                ended++;
                lock.notifyAll();
            }
            if (throttled) {
                LockSupport.parkNanos(Math.min(PAUSE_FACTOR * (System.nanoTime() - start), MAX_PAUSE.toNanos()));
            }
        }
    }

    /** Lets the clients pause between their rounds meanwhile. At full speed they leave a starting JVM no CPU time. */
    void throttledDuring(Runnable action) {
        throttled = true;
        try {
            action.run();
        } finally {
            throttled = false;
            threads.forEach(LockSupport::unpark);
        }
    }

    /** Waits until this many further rounds are complete. */
    void awaitRounds(int more) {
        synchronized (lock) {
            int goal = ended + more;
            while (ended < goal) {
                try {
                    lock.wait();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new IllegalStateException("interrupted while clients were busy", e);
                }
            }
        }
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public void close() {
        running.set(false);
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
