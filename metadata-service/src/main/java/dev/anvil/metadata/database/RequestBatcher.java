package dev.anvil.metadata.database;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches concurrent queries into one SQL statement. Only a few statements run at once; further callers wait for the
 * next one and share it, as in <a href="https://doi.org/10.1145/1810479.1810540">flat combining</a>. So the cost per
 * caller falls with the number of callers, and a single caller waits for no other statement.
 *
 * <p>If commits take as long as the flush of a rotating disk, the leader first waits for as many callers as there
 * were recently, like the <a href="https://docs.kernel.org/admin-guide/ext4.html">max_batch_time of ext4</a>. Puts then
 * move in one group, and their shards and their commit no longer pull the head of a disk away from each other.
 *
 * <p>If no statement has completed for a while, new callers run on their own instead of waiting behind statements that
 * hang; the connection pool then reports the problem.
 *
 * <p>One of the callers, the leader, executes the statement on its own thread for all. It starts after all of them have
 * called, so each sees everything that was committed before. If the statement fails although the database is available,
 * each caller repeats its query on its own, so that a query fails only for its own reason.
 */
public final class RequestBatcher<Q, R> {
    private static final int CORES = Runtime.getRuntime().availableProcessors();

    /** With few processors, fewer and larger statements serve more callers per second. Each occupies at most one. */
    private static final int MAX_STATEMENTS = Math.clamp(CORES / 4, Math.clamp(CORES, 2, 4), 8);

    private static final Duration STALLED_AFTER = Duration.ofMillis(500);

    private static final long SLOW_STATEMENT_NANOS = Duration.ofMillis(10).toNanos();

    private enum CallerDuty {
        LEADER,
        FOLLOWER,
        ALONE
    }

    private final int maxStatements;
    private final int maxQueries;
    private final LongSupplier nanoClock;
    private final Function<List<Q>, List<R>> statement;

    private final ReentrantLock lock = new ReentrantLock();
    private final Queue<BatchedRequest<Q, R>> waiting = new ArrayDeque<>();
    private int running;
    private long lastCompletion;
    private final long maxGatherNanos;
    private final Condition gathered = lock.newCondition();
    private boolean gathering;
    private int runningQueries;
    private int recentCallers;

    /** Falls at once and rises slowly, so it is the time that a statement takes at least. */
    private long statementNanos;

    /**
     * @param maxQueries the number of queries in one statement
     * @param statement returns the results in the order of the queries
     */
    public RequestBatcher(int maxQueries, Function<List<Q>, List<R>> statement) {
        this(maxQueries, Duration.ZERO, statement);
    }

    /** @param maxGather how long a slow statement may wait for more callers */
    public RequestBatcher(int maxQueries, Duration maxGather, Function<List<Q>, List<R>> statement) {
        this(MAX_STATEMENTS, maxQueries, maxGather, statement, System::nanoTime);
    }

    /** @param maxStatements the number of statements that run at the same time */
    RequestBatcher(
            int maxStatements,
            int maxQueries,
            Duration maxGather,
            Function<List<Q>, List<R>> statement,
            LongSupplier nanoClock) {
        this.maxGatherNanos = maxGather.toNanos();
        this.nanoClock = nanoClock;
        this.maxStatements = maxStatements;
        this.maxQueries = maxQueries;
        this.statement = statement;
    }

    public R execute(Q query) {
        BatchedRequest<Q, R> request = new BatchedRequest<>(query);
        switch (assignRole(request)) {
            case LEADER -> runBatchWith(request);
            case FOLLOWER -> {
                if (request.awaitLeadership()) {
                    runBatchWith(request);
                }
            }
            case ALONE -> run(List.of(request));
        }
        if (request.mustBeRepeated()) {
            BatchedRequest<Q, R> repetition = new BatchedRequest<>(query);
            run(List.of(repetition));
            return repetition.result();
        }
        return request.result();
    }

    /** Returns the number of callers whose statement has not started. */
    int waiting() {
        lock.lock();
        try {
            return waiting.size();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the number of callers for which a slow statement would wait. */
    int recentCallers() {
        lock.lock();
        try {
            return recentCallers;
        } finally {
            lock.unlock();
        }
    }

    private CallerDuty assignRole(BatchedRequest<Q, R> request) {
        lock.lock();
        try {
            long now = nanoClock.getAsLong();
            if (running < maxStatements && !gathering) {
                running++;
                lastCompletion = now;
                return CallerDuty.LEADER;
            }
            if (now - lastCompletion > STALLED_AFTER.toNanos()) {
                return CallerDuty.ALONE;
            }
            waiting.add(request);
            gathered.signal();
            return CallerDuty.FOLLOWER;
        } finally {
            lock.unlock();
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // The result does not depend on the scheduler, only the size of batches.
    private void runBatchWith(BatchedRequest<Q, R> request) {
        List<BatchedRequest<Q, R>> batch = List.of();
        long began = 0;
        try {
            if (Thread.currentThread().isVirtual()) {
                // If the processors are busy, requests that are ready to run can join the batch. Otherwise this thread
                // continues at once.
                Thread.yield();
            }
            batch = withWaitingRequests(request);
            began = nanoClock.getAsLong();
            run(batch);
        } finally {
            startNext(batch.size(), began);
        }
    }

    private void run(List<BatchedRequest<Q, R>> batch) {
        List<R> results = List.of();
        @Nullable RuntimeException failure = null;
        try {
            results = statement.apply(batch.stream().map(BatchedRequest::query).toList());
        } catch (RuntimeException e) {
            failure = e;
        } finally {
            // In a finally block, because the callers would otherwise wait forever after an Error.
            distribute(batch, results, failure);
        }
    }

    private static <Q, R> void distribute(
            List<BatchedRequest<Q, R>> batch, List<R> results, @Nullable RuntimeException failure) {
        if (results.size() == batch.size()) {
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).complete(results.get(i));
            }
            return;
        }
        RuntimeException reason = failure == null
                ? new IllegalStateException(results.size() + " results for " + batch.size() + " queries")
                : failure;
        boolean mayConcernOneQuery = batch.size() > 1 && !DatabaseOutageClassifier.caused(reason);
        batch.forEach(request -> request.fail(reason, mayConcernOneQuery));
    }

    private List<BatchedRequest<Q, R>> withWaitingRequests(BatchedRequest<Q, R> request) {
        lock.lock();
        try {
            if (statementNanos >= SLOW_STATEMENT_NANOS && !gathering) {
                awaitRecentCallers();
            }
            List<BatchedRequest<Q, R>> batch = new ArrayList<>(Math.min(maxQueries, waiting.size() + 1));
            batch.add(request);
            while (batch.size() < maxQueries && !waiting.isEmpty()) {
                batch.add(waiting.remove());
            }
            runningQueries += batch.size();
            return batch;
        } finally {
            lock.unlock();
        }
    }

    private void awaitRecentCallers() {
        gathering = true;
        try {
            long left = Math.min(2 * statementNanos, maxGatherNanos);
            while (left > 0 && waiting.size() + 1 < recentCallers) {
                left = gathered.awaitNanos(left);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            gathering = false;
        }
    }

    private void startNext(int completedQueries, long began) {
        lock.lock();
        try {
            lastCompletion = nanoClock.getAsLong();
            long took = lastCompletion - began;
            statementNanos = Math.min(took, statementNanos + SLOW_STATEMENT_NANOS / 4);
            int callers = runningQueries + waiting.size() + (gathering ? 1 : 0);
            // If no other caller has come during the wait and the statement, a burst has ended.
            int stillExpected = callers == 1 ? recentCallers / 2 : recentCallers - 1;
            recentCallers = Math.min(maxQueries, Math.max(callers, stillExpected));
            runningQueries -= completedQueries;
            @Nullable BatchedRequest<Q, R> next = gathering ? null : waiting.poll();
            if (next == null) {
                running--;
            } else {
                next.makeLeader();
            }
        } finally {
            lock.unlock();
        }
    }

    /** A caller in a {@link RequestBatcher}, with its query and its result. */
    private static final class BatchedRequest<Q, R> {
        private enum State {
            WAITING,
            LEADER,
            COMPLETED
        }

        private final Thread thread = Thread.currentThread();
        private final Q query;
        private @Nullable R result;
        private @Nullable RuntimeException failure;
        private boolean mustBeRepeated;
        private volatile State state = State.WAITING;

        BatchedRequest(Q query) {
            this.query = query;
        }

        Q query() {
            return query;
        }

        /**
         * Waits for a turn. Returns true if this caller must execute the next statement, or false if its result is
         * available. Waits at most as long as two statements may take.
         */
        boolean awaitLeadership() {
            boolean interrupted = false;
            while (state == State.WAITING) {
                LockSupport.park(this);
                // Other callers depend on this one once it must execute the statement, so an interrupt is deferred.
                interrupted |= Thread.interrupted();
            }
            if (interrupted) {
                thread.interrupt();
            }
            return state == State.LEADER;
        }

        void makeLeader() {
            state = State.LEADER;
            LockSupport.unpark(thread);
        }

        void complete(R result) {
            this.result = result;
            wakeCaller();
        }

        /** @param mustBeRepeated whether another query of the statement may have caused the failure */
        void fail(RuntimeException failure, boolean mustBeRepeated) {
            this.failure = failure;
            this.mustBeRepeated = mustBeRepeated;
            wakeCaller();
        }

        private void wakeCaller() {
            state = State.COMPLETED;
            LockSupport.unpark(thread);
        }

        boolean mustBeRepeated() {
            return mustBeRepeated;
        }

        R result() {
            if (result == null) {
                throw failure == null ? new IllegalStateException("the batch is not complete yet") : failure;
            }
            return result;
        }
    }
}
