package dev.anvil.gateway.protocol.s3.select;

import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * Runs queries on platform threads. On a virtual thread, a long calculation would keep other requests from running,
 * because virtual threads are not preempted.
 */
final class QueryRunner {
    private QueryRunner() {}

    @FunctionalInterface
    interface RunningQuery {
        void run() throws IOException;
    }

    /** Does not return before the thread has ended, because the thread writes to the response. */
    static void run(RunningQuery task) throws IOException {
        FutureTask<Boolean> result = new FutureTask<>(() -> {
            task.run();
            return true;
        });
        Thread thread = Thread.ofPlatform().daemon().name("select").start(result);
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException _) {
                interrupted = true;
                thread.interrupt();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        if (result.state() == Future.State.FAILED) {
            switch (result.exceptionNow()) {
                case IOException e -> throw e;
                case RuntimeException e -> throw e;
                case Error e -> throw e;
                case Throwable e -> throw new IllegalStateException(e);
            }
        }
    }
}
