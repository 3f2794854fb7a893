package dev.anvil.gc.move;

import dev.anvil.gc.lease.LeaseCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** Executes moves in virtual threads, a limited number at a time. */
public final class ParallelMoveExecutor {
    private ParallelMoveExecutor() {}

    /** Returns the results in the order of the moves. */
    public static <T> List<MoveResult> run(
            List<T> moves, int concurrency, LeaseCheck lease, Function<T, MoveResult> execute)
            throws InterruptedException {
        Semaphore slots = new Semaphore(concurrency);
        List<Future<MoveResult>> running = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (T move : moves) {
                slots.acquire();
                running.add(threads.submit(() -> {
                    try {
                        lease.requireHeld();
                        return execute.apply(move);
                    } finally {
                        slots.release();
                    }
                }));
            }
            List<MoveResult> results = new ArrayList<>();
            for (Future<MoveResult> result : running) {
                results.add(result.get());
            }
            return results;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException("a move failed unexpectedly", e);
        }
    }
}
