package dev.anvil.metadata.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.metadata.database.KillablePostgres;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.ServedDatabase;
import dev.anvil.model.BucketId;
import dev.anvil.model.PointInTime;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.dao.DataAccessException;

/**
 * PostgreSQL dies in the middle of a page of a restore and of a merge that are visible and partly applied. The restore
 * is applied in sets, and the merge, whose target has versioning, row by row.
 */
@Timeout(300)
@RunsIn(Level.CI)
class HistoryRecoveryIT {
    /** One page of a listing, and so one statement, has all of them. */
    private static final int KEYS = 600;

    private static final int KEYS_PER_STEP = 50;
    private static final int BLOCKED_KEY = 175;
    private static final Duration LONG_STEP = Duration.ofMillis(200);
    private static final Duration READ_PAUSE = Duration.ofMillis(50);

    @TempDir
    private Path folder;

    @FunctionalInterface
    private interface Failure {
        void happen() throws IOException;
    }

    @Test
    void changesSurviveAKilledServer() throws Exception {
        try (KillablePostgres server = new KillablePostgres(folder.resolve("server"))) {
            changeDuring(server.create("regional"), server::killAndStart);
        }
    }

    @Test
    void changesSurviveAFailover() throws Exception {
        try (KillablePostgres primary = new KillablePostgres(folder.resolve("primary"));
                KillablePostgres standby = primary.startStandby(folder.resolve("standby"))) {
            String url = primary.create("regional").replace("/regional", ",127.0.0.1:" + standby.port() + "/regional");
            changeDuring(url, () -> {
                primary.kill();
                standby.promote();
            });
        }
    }

    private static void changeDuring(String url, Failure failure) throws Exception {
        ServedDatabase database = new ServedDatabase(Schema.REGIONAL, RegionalCatalogue.CONNECTIONS, url);
        try (HistoryFixture history = new HistoryFixture(new RegionalCatalogue(RegionalCatalogue.RULES, database));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<ObservedChange> changes = List.of(restore(history), merge(history));
            CompletableFuture<Boolean> failed = new CompletableFuture<>();
            try {
                changes.forEach(change -> change.beginToRead(threads));
                changes.forEach(change -> change.stopWithinAPage(threads, failed));
                await("both steps wait")
                        .until(() -> history.count(
                                        "select count(*) from pg_stat_activity where wait_event = 'transactionid'")
                                == changes.size());

                failure.happen();
                failed.complete(true);

                changes.forEach(ObservedChange::awaitRead);
                await("the pool has no broken connection").until(() -> holdsInvariants(history));
                for (ObservedChange change : changes) {
                    assertThat(change.state().getState()).isEqualTo(BucketChange.State.APPLYING);
                }
                await("the background has ended both changes").until(() -> !history.changes.continueRunning());
                changes.forEach(ObservedChange::awaitRead);
            } finally {
                failed.complete(true);
                changes.forEach(change -> change.reading.set(false));
            }
            for (ObservedChange change : changes) {
                change.requireComplete();
                history.histories.setRetention(change.bucket, Duration.ZERO);
            }
            // The fixture compares the references of all blobs again, now that the replaced rows have released theirs.
            history.catalogue.expireHistory();
        }
    }

    private static boolean holdsInvariants(HistoryFixture history) {
        try {
            Invariants.hold(history.catalogue);
            return true;
        } catch (DataAccessException _) {
            return false;
        }
    }

    private static ObservedChange restore(HistoryFixture history) {
        BucketId bucket = history.bucket(Versioning.OFF);
        fill(history, bucket, 1);
        BucketId past = history.now(bucket);
        fill(history, bucket, 2);
        return new ObservedChange(history, ChangeRequest.restore(bucket, past, "", false));
    }

    private static ObservedChange merge(HistoryFixture history) {
        BucketId bucket = history.bucket(Versioning.ENABLED);
        fill(history, bucket, 1);
        BucketId branch = history.branch(bucket);
        fill(history, branch, 2);
        return new ObservedChange(history, ChangeRequest.merge(bucket, branch, false));
    }

    /** Each generation lacks another third of the keys, so a change adds, replaces and deletes objects. */
    private static void fill(HistoryFixture history, BucketId bucket, int generation) {
        for (int number = 0; number < KEYS; number++) {
            if (number % 3 == generation) {
                history.catalogue.delete(bucket, key(number));
            } else if (number % 20 == 0) {
                history.putMultipart(bucket, key(number), generation);
            } else {
                history.catalogue.put(bucket, key(number), generation);
            }
        }
    }

    private static String key(int number) {
        return "%04d".formatted(number);
    }

    /** A change, and the states of its bucket that a reader has seen. */
    private static final class ObservedChange {
        private final HistoryFixture history;
        private final BucketId bucket;
        private final Map<String, Long> before;
        private final Map<String, Long> after;
        private final UUID id;
        private final List<Map<String, Long>> seen = new CopyOnWriteArrayList<>();
        private final AtomicInteger reads = new AtomicInteger();
        private final AtomicBoolean reading = new AtomicBoolean(true);
        private Future<?> reader = CompletableFuture.completedFuture(true);
        private Future<?> interruptedStep = CompletableFuture.completedFuture(true);

        ObservedChange(HistoryFixture history, ChangeRequest request) {
            this.history = history;
            this.bucket = request.target();
            this.before = history.sizes(bucket);
            this.after = history.sizes(request.source());
            this.id = history.changes.start(request, null);
        }

        BucketChange state() {
            return history.state(bucket, id);
        }

        void beginToRead(ExecutorService threads) {
            reader = threads.submit(() -> {
                while (reading.get()) {
                    read();
                    LockSupport.parkNanos(READ_PAUSE.toNanos());
                }
            });
            awaitRead();
        }

        private void read() {
            try {
                Map<String, Long> sizes = history.sizes(bucket);
                if (seen.isEmpty() || !seen.getLast().equals(sizes)) {
                    seen.add(sizes);
                }
                reads.incrementAndGet();
            } catch (DataAccessException e) {
                System.out.println("A reader got no answer: " + e.getMostSpecificCause());
            }
        }

        /** Waits for a listing that begins after this call. */
        void awaitRead() {
            int goal = reads.get() + 2;
            await("the bucket is listed").until(() -> reads.get() >= goal || reader.isDone());
        }

        /** Applies some pages, and begins one that waits for the lock of a row in its middle. */
        void stopWithinAPage(ExecutorService threads, CompletableFuture<Boolean> failed) {
            await("the next page has the blocked key").until(() -> {
                history.changes.advance(id, KEYS_PER_STEP, LONG_STEP);
                return !state().getPublishedAt().isEmpty()
                        && history.count("select count(*) from object_version where bucket_id = '" + id + "'")
                                <= KEYS - BLOCKED_KEY + KEYS_PER_STEP - 1;
            });
            CompletableFuture<Boolean> locked = new CompletableFuture<>();
            var _ = threads.submit(() -> history.catalogue.database.transaction(jdbc -> {
                locked.complete(jdbc.sql("select true from object_version where bucket_id = ? and key = ? for update")
                        .params(id, key(BLOCKED_KEY))
                        .query(Boolean.class)
                        .optional()
                        .orElse(false));
                return failed.join();
            }));
            assertThat(locked.join()).as("the row is still staged").isTrue();
            interruptedStep = threads.submit(() -> await("a step has ended")
                    .until(() -> history.changes.advance(id, KEYS_PER_STEP, Duration.ofMinutes(1))));
        }

        void requireComplete() throws Exception {
            reader.get();
            assertThat(interruptedStep)
                    .failsWithin(Duration.ofMinutes(1))
                    .withThrowableThat()
                    .withCauseInstanceOf(DataAccessException.class);
            assertThat(seen).containsExactly(before, after);
            BucketChange done = state();
            assertThat(done.getState()).isEqualTo(BucketChange.State.DONE);
            assertThat(List.of(done.getAdded(), done.getReplaced(), done.getDeleted()))
                    .containsOnly(KEYS / 3L);
            PointInTime undo = PointInTime.parse(done.getUndoAt());
            assertThat(history.sizes(bucket.at(undo))).isEqualTo(before);
        }
    }
}
