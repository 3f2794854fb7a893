package dev.anvil.metadata.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.api.v1.BucketChange;
import dev.anvil.api.v1.Snapshot;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.PointInTime;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.dao.DataAccessException;

/**
 * Snapshots, restores and merges while clients read and write, the history expires, and connections break.
 * {@code -Danvil.history.rounds=N} sets the number of snapshots and changes in each test.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@RunsIn({Level.CI, Level.MODELS})
class HistoryConcurrencyIT {
    private static final int ROUNDS = Integer.getInteger("anvil.history.rounds", 5);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final List<String> KEYS =
            IntStream.range(10, 22).mapToObj(number -> "k" + number).toList();

    /** Repeats actions, each in its own thread. Closing it throws their failures. */
    private static final class Clients implements AutoCloseable {
        private final List<CompletableFuture<Void>> threads = new ArrayList<>();
        private final AtomicLong actions = new AtomicLong();
        private volatile boolean closed;

        void repeat(Runnable action) {
            threads.add(inBackground(() -> {
                do {
                    action.run();
                    actions.incrementAndGet();
                } while (!closed);
            }));
        }

        @Override
        public void close() {
            closed = true;
            CompletableFuture.allOf(threads.toArray(CompletableFuture<?>[]::new))
                    .join();
            System.out.println("HistoryConcurrencyIT: " + actions + " concurrent actions");
        }
    }

    private final HistoryFixture history = new HistoryFixture();
    private final RegionalCatalogue catalogue = history.catalogue;
    private final AtomicLong counter = new AtomicLong(1_000_000);
    private final Random random = Seed.random();

    @AfterEach
    void invariantsHold() {
        Invariants.hold(catalogue);
    }

    @AfterAll
    void close() {
        history.close();
    }

    /** The bucket keeps no history, so only the snapshots and the branches keep their rows from expiring. */
    @ParameterizedTest
    @EnumSource(Versioning.class)
    void snapshotsAndBranchesThatAreCreatedWhileClientsWriteNeverChange(Versioning versioning) {
        BucketId bucket = catalogue.bucket(versioning);
        AtomicLong acknowledged = new AtomicLong();
        Map<BucketId, SortedMap<String, Long>> states = new LinkedHashMap<>();
        try (Clients clients = new Clients()) {
            clients.repeat(() -> write(bucket));
            clients.repeat(() -> write(bucket));
            clients.repeat(() -> {
                long next = acknowledged.get() + 1;
                catalogue.put(bucket, "first", next);
                catalogue.put(bucket, "second", next);
                acknowledged.set(next);
            });
            clients.repeat(this::upkeep);
            for (int round = 0; round < ROUNDS; round++) {
                long before = acknowledged.get();
                BucketId state = round % 3 == 1 ? history.branch(bucket) : history.snapshot(bucket, "s" + round);
                SortedMap<String, Long> sizes = history.sizes(state);
                long second = sizes.getOrDefault("second", 0L);
                assertThat(second).isGreaterThanOrEqualTo(before);
                assertThat(sizes.getOrDefault("first", 0L)).isBetween(second, second + 1);
                states.put(state, sizes);

                // The states of later rounds are those of a bucket with a published restore.
                history.changes.list(bucket).forEach(change -> finish(bucket, UUID.fromString(change.getChangeId())));
                UUID change = history.changes.start(
                        ChangeRequest.restore(
                                bucket,
                                bucket.at(PointInTime.parse(anySnapshot(bucket).getName())),
                                "k",
                                false),
                        null);
                history.advanceWhile(BucketChange.State.PREPARING, bucket, change);
            }
            history.changes.list(bucket).forEach(change -> finish(bucket, UUID.fromString(change.getChangeId())));
        }
        upkeep();

        states.forEach((state, sizes) -> {
            assertThat(history.sizes(state)).as("%s", state).isEqualTo(sizes);
            sizes.forEach((key, size) -> assertThat(storedBytes(state, key)).isEqualTo(size));
        });
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void readersNeverSeeAMixtureDuringARestore(Versioning versioning) {
        BucketId bucket = history.bucket(versioning);
        List<BucketId> generations = new ArrayList<>();
        for (int generation = 1; generation <= ROUNDS; generation++) {
            putGeneration(bucket, generation);
            generations.add(history.snapshot(bucket, "s" + generation));
        }
        history.run(ChangeRequest.restore(bucket, generations.removeFirst(), "k", false));

        try (Clients clients = new Clients()) {
            readGenerations(clients, bucket);
            for (BucketId generation : generations) {
                finish(bucket, history.changes.start(ChangeRequest.restore(bucket, generation, "k", false), null));
            }
        }

        assertThat(history.list(bucket, "k", "", 1_000)).isEqualTo(generation(ROUNDS));
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void readersNeverSeeAMixtureDuringAMerge(Versioning versioning) {
        BucketId bucket = catalogue.bucket(versioning);
        putGeneration(bucket, 1);
        BucketId branch = history.branch(bucket);

        try (Clients clients = new Clients()) {
            readGenerations(clients, bucket);
            for (int generation = 2; generation <= ROUNDS; generation++) {
                putGeneration(branch, generation);
                finish(bucket, history.changes.start(ChangeRequest.merge(bucket, branch, false), null));
            }
        }

        assertThat(history.list(bucket, "k", "", 1_000)).isEqualTo(generation(ROUNDS));
    }

    @Test
    void aRestoreKeepsEveryWriteThatIsAcknowledgedAfterItsStart() {
        BucketId bucket = catalogue.bucket(Versioning.OFF);
        putGeneration(bucket, 1);
        BucketId snapshot = history.snapshot(bucket, "start");
        for (int round = 0; round < ROUNDS; round++) {
            KEYS.forEach(key -> catalogue.put(bucket, key, 2));
            UUID change = history.changes.start(ChangeRequest.restore(bucket, snapshot, "", false), null);
            Map<String, Long> expected = new ConcurrentHashMap<>(generation(1));

            try (Clients clients = new Clients()) {
                for (List<String> own : List.of(KEYS.subList(0, 4), KEYS.subList(8, 12))) {
                    clients.repeat(() -> {
                        String key = any(own);
                        expected.put(key, counter.incrementAndGet());
                        catalogue.put(bucket, key, expected.getOrDefault(key, 0L));
                        assertThat(storedBytes(bucket, key)).isEqualTo(expected.get(key));
                    });
                }
                clients.repeat(this::upkeep);
                history.changes.await(bucket, change, TIMEOUT);
            }

            assertThat(history.sizes(bucket)).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @EnumSource(Versioning.class)
    void aPublishedRestoreSurvivesBackendsThatAreKilledInTheMiddleOfItsPages(Versioning versioning) {
        BucketId bucket = catalogue.bucket(versioning);
        putGeneration(bucket, 1);
        BucketId first = history.snapshot(bucket, "first");
        putGeneration(bucket, 2);
        BucketId second = history.snapshot(bucket, "second");
        UUID change = history.changes.start(ChangeRequest.restore(bucket, first, "", false), null);
        history.advanceWhile(BucketChange.State.PREPARING, bucket, change);

        for (int applied = 0; applied < 3; applied++) {
            killStepAtKey(change, KEYS.getLast());

            assertThat(history.sizes(bucket)).isEqualTo(generation(1));
            assertThat(history.sizes(second)).isEqualTo(generation(2));
            assertThat(history.changes.advance(change, 3, Duration.ZERO)).isTrue();
            upkeep();
            Invariants.hold(catalogue);
        }
        while (history.changes.continueRunning()) {
            assertThat(history.sizes(bucket)).isEqualTo(generation(1));
        }

        assertThat(history.state(bucket, change).getState()).isEqualTo(BucketChange.State.DONE);
        assertThat(history.sizes(second)).isEqualTo(generation(2));
    }

    /** A writer may be waiting for one of the blobs that the step has locked, which would be a deadlock. */
    @Test
    void aStepThatFindsAConflictDoesNotWaitForWriters() {
        BucketId bucket = history.bucket(Versioning.OFF);
        BucketId branch = history.branch(bucket);
        catalogue.put(branch, "a", 1);
        catalogue.put(branch, "b", 2);
        catalogue.put(bucket, "b", 3);
        UUID change = history.changes.start(ChangeRequest.merge(bucket, branch, false), null);

        CompletableFuture<Void> step = catalogue.database.transaction(_ -> {
            catalogue.database.call("select lock_bucket(?)", bucket.value());
            CompletableFuture<Void> running = inBackground(() -> history.changes.advance(change, 10, TIMEOUT));
            await("the step ends or waits")
                    .until(() -> running.isDone() || !blocked().isEmpty());
            assertThat(blocked()).isEmpty();
            return running;
        });

        step.join();
        assertThat(history.changes.await(bucket, change, TIMEOUT).getConflictsList())
                .containsExactly("b");
        assertThat(history.changes.list(bucket).getFirst().getConflictsList()).isEmpty();
        assertThat(history.sizes(bucket)).isEqualTo(Map.of("b", 3L));
    }

    @Test
    void purgesLeaveNoContentInBranchesThatCloneItMeanwhile() {
        BucketId bucket = catalogue.bucket(Versioning.OFF);
        for (int round = 0; round < ROUNDS; round++) {
            putGeneration(bucket, 1);
            BucketId branch = history.branch(bucket);

            try (Clients clients = new Clients()) {
                clients.repeat(
                        () -> ifKeyExists(() -> history.tag(branch, any(KEYS), "v" + counter.incrementAndGet())));
                clients.repeat(this::upkeep);
                generation(1).keySet().forEach(key -> history.histories.purge(bucket, new ObjectKey(key), null));
            }

            assertThat(history.sizes(branch)).isEmpty();
            assertThat(history.count("select count(*) from object_history where bucket_id = '" + branch.value() + "'"))
                    .isZero();
        }
    }

    /** Lets a step apply the keys before this one, and ends its backend while it waits for the staged row. */
    private void killStepAtKey(UUID change, String key) {
        CompletableFuture<Void> step = catalogue.database.transaction(jdbc -> {
            catalogue.database.call(
                    "select from object_version where bucket_id = ? and key = ? and latest for update", change, key);
            CompletableFuture<Void> running = inBackground(() -> history.changes.advance(change, 1_000, TIMEOUT));
            await("the step waits for the row").until(() -> !blocked().isEmpty());
            assertThat(jdbc.sql("select pg_terminate_backend(?, ?)")
                            .params(blocked().getFirst(), TIMEOUT.toMillis())
                            .query(Boolean.class)
                            .single())
                    .isTrue();
            return running;
        });
        assertThat(step)
                .failsWithin(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .withThrowableThat()
                .withCauseInstanceOf(DataAccessException.class);
    }

    /** Returns the backends that wait for the transaction of this thread. */
    private List<Integer> blocked() {
        return catalogue
                .jdbc
                .sql("select pid from pg_locks where not granted and pg_backend_pid() = any (pg_blocking_pids(pid))")
                .query((row, _) -> row.getInt(1))
                .list();
    }

    /** A listing shows one generation, and no look-up shows an earlier one than the look-up before. */
    private void readGenerations(Clients clients, BucketId bucket) {
        clients.repeat(() -> {
            SortedMap<String, Long> sizes = history.list(bucket, "k", "", 1_000);
            assertThat(sizes).isEqualTo(generation(sizes.getOrDefault(KEYS.getFirst(), 0L)));
        });
        AtomicLong seen = new AtomicLong();
        clients.repeat(() -> {
            long generation = storedBytes(bucket, any(KEYS));
            assertThat(generation).isGreaterThanOrEqualTo(seen.getAndSet(generation));
        });
        clients.repeat(() -> {
            catalogue.put(bucket, "other", 1);
            upkeep();
        });
    }

    /** All objects of a generation have its number as their size, and one key exists only in it. */
    private static SortedMap<String, Long> generation(long number) {
        SortedMap<String, Long> sizes = new TreeMap<>(Map.of("k-only-" + number, number));
        KEYS.forEach(key -> sizes.put(key, number));
        return sizes;
    }

    private void putGeneration(BucketId bucket, long number) {
        catalogue.delete(bucket, "k-only-" + (number - 1));
        generation(number).forEach((key, size) -> {
            if (key.hashCode() % 4 == 0) {
                history.putMultipart(bucket, key, size);
            } else {
                catalogue.put(bucket, key, size);
            }
        });
    }

    private void write(BucketId bucket) {
        String key = any(KEYS);
        ifKeyExists(() -> {
            switch (random.nextInt(7)) {
                case 0, 1 -> catalogue.put(bucket, key, counter.incrementAndGet());
                case 2 -> history.putMultipart(bucket, key, counter.incrementAndGet());
                case 3 -> catalogue.commits.copy(RegionalCatalogue.copy(bucket, any(KEYS), bucket, key));
                case 4 -> history.tag(bucket, key, "v" + counter.incrementAndGet());
                case 5 ->
                    catalogue.delete(bucket, key, catalogue.find(bucket, key).version());
                default -> catalogue.delete(bucket, key);
            }
        });
    }

    private void upkeep() {
        catalogue.expiry.deleteDiscardedRows();
        catalogue.expiry.expire();
        catalogue.usage.aggregate();
    }

    private void finish(BucketId bucket, UUID change) {
        history.advanceWhile(BucketChange.State.PREPARING, bucket, change);
        assertThat(history.advanceWhile(BucketChange.State.APPLYING, bucket, change)
                        .getState())
                .isEqualTo(BucketChange.State.DONE);
    }

    private long storedBytes(BucketId bucket, String key) {
        return catalogue.get(bucket, key).parts().stream()
                .mapToLong(part -> part.blob().length())
                .sum();
    }

    private Snapshot anySnapshot(BucketId bucket) {
        return any(history.snapshots.list(bucket));
    }

    private static void ifKeyExists(Runnable action) {
        try {
            action.run();
        } catch (ServiceFailure e) {
            if (e.refusal() != RefusalReason.NO_SUCH_KEY) {
                throw e;
            }
        }
    }

    private static CompletableFuture<Void> inBackground(Runnable action) {
        return CompletableFuture.runAsync(action, Thread::startVirtualThread);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
