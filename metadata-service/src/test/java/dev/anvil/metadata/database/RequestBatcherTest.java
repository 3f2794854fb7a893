package dev.anvil.metadata.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.DataIntegrityViolationException;

@Timeout(300)
class RequestBatcherTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    /** The requests of each statement at the time of its start. */
    private final BlockingQueue<List<Integer>> statements = new LinkedBlockingQueue<>();

    private final Semaphore mayEnd = new Semaphore(0);
    private final AtomicLong now = new AtomicLong();
    private final Semaphore clockReads = new Semaphore(0);
    private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();

    @AfterEach
    void end() {
        mayEnd.release(1_000);
        callers.close();
    }

    @Test
    void singleCallerDoesNotWait() {
        RequestBatcher<Integer, Integer> batcher =
                new RequestBatcher<>(1, 8, Duration.ZERO, this::doubled, this::readClock);
        mayEnd.release(2);
        assertThat(batcher.execute(4)).isEqualTo(8);
        assertThat(batcher.execute(5)).isEqualTo(10);
        assertThat(statements).containsExactly(List.of(4), List.of(5));
    }

    @Test
    void callersShareTheNextStatementWhileAllAreRunning() throws Exception {
        RequestBatcher<Integer, Integer> batcher =
                new RequestBatcher<>(1, 3, Duration.ZERO, this::held, this::readClock);
        Future<Integer> first = submit(batcher, 0);
        assertThat(nextStatement()).containsExactly(0);
        List<Future<Integer>> others = new ArrayList<>();
        for (int query = 1; query <= 4; query++) {
            others.add(submit(batcher, query));
            awaitWaiting(batcher, query);
        }
        mayEnd.release();
        // In the order of the calls, up to the maximum size.
        assertThat(nextStatement()).containsExactly(1, 2, 3);
        mayEnd.release();
        assertThat(nextStatement()).containsExactly(4);
        mayEnd.release();
        assertThat(first.get()).isZero();
        for (int query = 1; query <= 4; query++) {
            assertThat(others.get(query - 1).get()).isEqualTo(2 * query);
        }
    }

    /** Each statement is a flush on the disks of the standbys. */
    @Test
    void slowCommitWaitsForAsManyCallersAsThereWereRecently() throws Exception {
        RequestBatcher<Integer, Integer> batcher = new RequestBatcher<>(
                1,
                8,
                LONG,
                queries -> {
                    List<Integer> results = held(queries);
                    now.addAndGet(LONG.toNanos());
                    return results;
                },
                this::readClock);
        // The batcher learns how slow commits are from a single caller, which never waits.
        for (int query = 0; query < 10_000; query++) {
            mayEnd.release();
            batcher.execute(query);
        }
        statements.clear();
        Future<Integer> first = callers.submit(() -> batcher.execute(0));
        nextStatement();
        for (int query : List.of(1, 2)) {
            var _ = callers.submit(() -> batcher.execute(query));
            awaitWaiting(batcher, query);
        }
        mayEnd.release();
        first.get();
        assertThat(statements.poll(50, TimeUnit.MILLISECONDS)).isNull();

        var _ = callers.submit(() -> batcher.execute(3));

        assertThat(nextStatement()).containsExactly(1, 2, 3);
    }

    @Test
    void aSingleCallerSoonStopsWaitingForABurstThatHasEnded() throws Exception {
        RequestBatcher<Integer, Integer> batcher = new RequestBatcher<>(1, 32, Duration.ZERO, this::held, now::get);
        List<Future<Integer>> burst = new ArrayList<>(List.of(callers.submit(() -> batcher.execute(0))));
        nextStatement();
        for (int waiting = 1; waiting < 32; waiting++) {
            burst.add(callers.submit(() -> batcher.execute(1)));
        }
        await().until(() -> batcher.waiting() == 31);
        mayEnd.release(100);
        for (Future<Integer> caller : burst) {
            caller.get();
        }
        assertThat(batcher.recentCallers()).isEqualTo(31);

        for (int query = 0; query < 4; query++) {
            batcher.execute(query);
        }

        assertThat(batcher.recentCallers()).isOne();
    }

    @Test
    void numberOfConcurrentStatementsIsLimited() throws Exception {
        AtomicInteger underWay = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        RequestBatcher<Integer, Integer> batcher = new RequestBatcher<>(
                2,
                4,
                Duration.ZERO,
                queries -> {
                    most.accumulateAndGet(underWay.incrementAndGet(), Math::max);
                    Thread.yield();
                    underWay.decrementAndGet();
                    return doubled(queries);
                },
                System::nanoTime);
        List<Future<Integer>> futures = new ArrayList<>();
        for (int query = 0; query < 2_000; query++) {
            futures.add(submit(batcher, query));
        }
        for (int query = 0; query < 2_000; query++) {
            assertThat(futures.get(query).get()).isEqualTo(2 * query);
        }
        assertThat(most).hasValueLessThanOrEqualTo(2);
        assertThat(statements.stream().mapToInt(List::size).sum()).isEqualTo(2_000);
        assertThat(statements).allSatisfy(carried -> assertThat(carried).hasSizeLessThanOrEqualTo(4));
    }

    @Test
    void failingQueryDoesNotAffectOthersInItsStatement() throws Exception {
        RequestBatcher<Integer, Integer> batcher = new RequestBatcher<>(
                1,
                8,
                Duration.ZERO,
                queries -> {
                    List<Integer> answers = held(queries);
                    if (queries.contains(2)) {
                        throw new DataIntegrityViolationException("2 violates a constraint");
                    }
                    return answers;
                },
                this::readClock);
        Future<Integer> first = submit(batcher, 1);
        nextStatement();
        Future<Integer> second = submit(batcher, 2);
        awaitWaiting(batcher, 1);
        Future<Integer> third = submit(batcher, 3);
        awaitWaiting(batcher, 2);
        mayEnd.release(4);
        assertThat(first.get()).isEqualTo(2);
        assertThat(nextStatement()).containsExactly(2, 3);
        assertThat(third.get()).isEqualTo(6);
        assertThatThrownBy(second::get).hasRootCauseMessage("2 violates a constraint");
    }

    @Test
    void outageAffectsAllCallersOfItsStatementOnly() throws Exception {
        RequestBatcher<Integer, Integer> batcher = new RequestBatcher<>(
                1,
                8,
                Duration.ZERO,
                queries -> {
                    List<Integer> answers = held(queries);
                    if (queries.contains(2)) {
                        throw new DataAccessResourceFailureException("the database is unavailable");
                    }
                    return answers;
                },
                this::readClock);
        Future<Integer> first = submit(batcher, 1);
        nextStatement();
        Future<Integer> second = submit(batcher, 2);
        awaitWaiting(batcher, 1);
        Future<Integer> third = submit(batcher, 3);
        awaitWaiting(batcher, 2);
        mayEnd.release(2);
        assertThat(first.get()).isEqualTo(2);
        for (Future<Integer> failed : List.of(second, third)) {
            assertThatThrownBy(failed::get)
                    .isInstanceOf(ExecutionException.class)
                    .hasRootCauseMessage("the database is unavailable");
        }
        mayEnd.release();
        assertThat(batcher.execute(4)).isEqualTo(8);
    }

    @Test
    void callersDoNotWaitForHangingStatements() throws Exception {
        RequestBatcher<Integer, Integer> batcher = new RequestBatcher<>(
                1,
                8,
                Duration.ZERO,
                queries -> queries.contains(1) ? held(queries) : doubled(queries),
                this::readClock);
        Future<Integer> hangs = submit(batcher, 1);
        nextStatement();
        now.addAndGet(Duration.ofMillis(400).toNanos());
        Future<Integer> waits = submit(batcher, 2);
        awaitWaiting(batcher, 1);
        now.addAndGet(Duration.ofMillis(400).toNanos());
        assertThat(batcher.execute(3)).isEqualTo(6);
        assertThat(nextStatement()).containsExactly(3);
        assertThat(batcher.waiting()).isEqualTo(1);
        mayEnd.release();
        assertThat(hangs.get()).isEqualTo(2);
        assertThat(waits.get()).isEqualTo(4);
    }

    @Test
    void interruptedCallerStillExecutesTheStatement() throws Exception {
        RequestBatcher<Integer, Integer> batcher =
                new RequestBatcher<>(1, 8, Duration.ZERO, this::held, this::readClock);
        Future<Integer> first = submit(batcher, 1);
        nextStatement();
        ConcurrentLinkedQueue<Object> results = new ConcurrentLinkedQueue<>();
        CountDownLatch ended = new CountDownLatch(1);
        Thread interrupted = Thread.ofVirtual().start(() -> {
            results.add(batcher.execute(2));
            results.add(Thread.currentThread().isInterrupted());
            ended.countDown();
        });
        awaitWaiting(batcher, 1);
        Future<Integer> third = submit(batcher, 3);
        awaitWaiting(batcher, 2);
        interrupted.interrupt();
        mayEnd.release(2);
        assertThat(first.get()).isEqualTo(2);
        assertThat(third.get()).isEqualTo(6);
        assertThat(ended.await(LONG.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(results).containsExactly(4, true);
    }

    private Future<Integer> submit(RequestBatcher<Integer, Integer> batcher, int query) {
        return callers.submit(() -> batcher.execute(query));
    }

    /** A caller reads the clock while it holds the lock, and is counted as waiting afterwards. */
    private void awaitWaiting(RequestBatcher<Integer, Integer> batcher, int callers) throws InterruptedException {
        while (batcher.waiting() < callers) {
            assertThat(clockReads.tryAcquire(LONG.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
        }
    }

    private long readClock() {
        clockReads.release();
        return now.get();
    }

    private List<Integer> nextStatement() throws InterruptedException {
        List<Integer> carried = statements.poll(LONG.toSeconds(), TimeUnit.SECONDS);
        assertThat(carried).isNotNull();
        return carried;
    }

    private List<Integer> held(List<Integer> queries) {
        List<Integer> answers = doubled(queries);
        mayEnd.acquireUninterruptibly();
        return answers;
    }

    private List<Integer> doubled(List<Integer> queries) {
        statements.add(queries);
        return queries.stream().map(query -> 2 * query).toList();
    }
}
