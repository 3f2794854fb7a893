package dev.anvil.metadata.object;

import static dev.anvil.metadata.RegionalCatalogue.commit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectLockChange;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Several puts in one transaction. The other tests of the catalogue also use batches, so they check the results of each
 * put.
 */
class WriteBatcherIT {
    private final RegionalCatalogue catalogue = new RegionalCatalogue();
    private final WriteBatcher<ObjectCommit, CommittedVersion> shared = catalogue.commits.batchedCommits();

    @AfterEach
    void close() {
        catalogue.close();
    }

    @Test
    void oneTransactionCommitsDifferentPuts() {
        BucketId off = catalogue.bucket(Versioning.OFF);
        BucketId on = catalogue.bucket(Versioning.ENABLED);
        BucketId suspended = catalogue.bucket(Versioning.SUSPENDED);
        catalogue.commits.commit(commit(off, "there", 5));
        catalogue.commits.commit(commit(on, "there", 5));
        List<ObjectCommit> commits = List.of(
                commit(off, "new", 10),
                commit(off, "there", 20),
                commit(on, "there", 30),
                commit(suspended, "new", 40),
                commit(off, "there", 50));
        List<WriteBatcher.Outcome<CommittedVersion>> outcomes = shared.executeBatch(commits);

        assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome.result()).isPresent());
        assertThat(catalogue.get(off, "new").size()).isEqualTo(10);
        assertThat(catalogue.get(off, "there").size()).isEqualTo(50);
        assertThat(catalogue.get(on, "there").size()).isEqualTo(30);
        assertThat(catalogue.get(suspended, "new").size()).isEqualTo(40);
        assertThat(outcomes.get(2).result().map(CommittedVersion::versioned)).contains(true);
        assertThat(outcomes.get(0).result().map(CommittedVersion::versioned)).contains(false);
        catalogue.usage.aggregate();
        Invariants.hold(catalogue);
    }

    /** Otherwise restores and merges would take the new content for the one that it replaced. */
    @Test
    void putsOfABatchDoNotInheritTheOriginOfTheRowsThatTheyReplace() {
        BucketId bucket = catalogue.bucket(Versioning.OFF);
        shared.executeBatch(List.of(commit(bucket, "a", 1), commit(bucket, "b", 1)));
        catalogue
                .jdbc
                .sql("update object_version set origin = gen_random_uuid()")
                .update();

        shared.executeBatch(List.of(commit(bucket, "a", 2), commit(bucket, "b", 2)));

        assertThat(catalogue
                        .jdbc
                        .sql("select key from object_version where origin is null")
                        .query(String.class)
                        .list())
                .containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void repeatedBatchHasNoEffect() {
        BucketId bucket = catalogue.bucket(Versioning.OFF);
        List<ObjectCommit> commits = IntStream.range(0, 6)
                .mapToObj(at -> commit(bucket, "key-" + at % 3, 10 + at))
                .toList();
        List<WriteBatcher.Outcome<CommittedVersion>> first = shared.executeBatch(commits);
        assertThat(shared.executeBatch(commits.reversed()).reversed()).isEqualTo(first);
        assertThat(catalogue.get(bucket, "key-0").size()).isEqualTo(13);
        Invariants.hold(catalogue);
    }

    @Test
    void refusedCommitDoesNotAffectOthers() {
        BucketId bucket = catalogue.bucket(Versioning.OFF);
        ObjectCommit lost = commit(BucketId.create(), "a", 10);
        List<WriteBatcher.Outcome<CommittedVersion>> outcomes =
                shared.executeBatch(List.of(commit(bucket, "a", 10), lost, commit(bucket, "b", 10)));
        assertThat(outcomes.get(1).refusal()).extracting(ServiceFailure::reason).isEqualTo("NO_SUCH_BUCKET");
        assertThat(catalogue.get(bucket, "a").size()).isEqualTo(10);
        assertThat(catalogue.get(bucket, "b").size()).isEqualTo(10);
        assertThatThrownBy(() -> shared.execute(lost)).isInstanceOf(ServiceFailure.class);
        Invariants.hold(catalogue);
    }

    @Test
    void evaluatesConditionsOfEachCommit() {
        BucketId bucket = catalogue.bucket(Versioning.OFF);
        WritePreconditions absent = new WritePreconditions(null, "*", null, null, null);
        List<WriteBatcher.Outcome<CommittedVersion>> outcomes = shared.executeBatch(List.of(
                commit(bucket, "a", 10, absent),
                commit(bucket, "a", 20, absent),
                commit(bucket, "empty", 0),
                commit(bucket, "a", 30)));
        assertThat(outcomes.get(0).result()).isPresent();
        assertThat(outcomes.get(1).refusal()).extracting(ServiceFailure::reason).isEqualTo("PRECONDITION_FAILED");
        assertThat(catalogue.get(bucket, "a").size()).isEqualTo(30);
        assertThat(catalogue.get(bucket, "empty").size()).isZero();
        Invariants.hold(catalogue);
    }

    @Test
    void failingCommitDoesNotAffectOthers() {
        BucketId bucket = catalogue.bucket(Versioning.OFF);
        catalogue.put(bucket, "held", 10);
        catalogue.updates.putLock(
                bucket, new ObjectKey("held"), null, new ObjectLockChange.LegalHoldChange(true), null);
        ObjectCommit refused = commit(bucket, "held", 20);
        ObjectCommit free = commit(bucket, "free", 20);
        assertThat(shared.executeBatch(List.of(refused, free)))
                .containsOnly(new WriteBatcher.Outcome<>(Optional.empty(), null));
        catalogue.commits.commit(free);
        assertThatThrownBy(() -> catalogue.commits.commit(refused)).hasMessageContaining("held version");
        assertThat(catalogue.get(bucket, "held").size()).isEqualTo(10);
        Invariants.hold(catalogue);
    }

    @Test
    void violatedConstraintDoesNotAffectOthers() {
        BucketId bucket = catalogue.bucket(Versioning.OFF);
        catalogue.database.statement(jdbc -> jdbc.sql(
                        "alter table object_version add constraint injected check (key <> 'invalid') not valid")
                .update());
        try {
            ObjectCommit invalid = commit(bucket, "invalid", 10);
            ObjectCommit valid = commit(bucket, "valid", 10);
            List<WriteBatcher.Outcome<CommittedVersion>> outcomes = shared.executeBatch(List.of(invalid, valid));

            assertThat(shared.complete(valid, outcomes.get(1)).size()).isEqualTo(10);
            assertThatThrownBy(() -> shared.complete(invalid, outcomes.get(0))).hasMessageContaining("injected");
            assertThat(catalogue.get(bucket, "valid").size()).isEqualTo(10);
        } finally {
            catalogue.database.statement(jdbc -> jdbc.sql("alter table object_version drop constraint injected")
                    .update());
        }
        Invariants.hold(catalogue);
    }

    @Test
    void lockedKeyDoesNotDelayOthers() throws Exception {
        BucketId bucket = catalogue.bucket(Versioning.OFF);
        ObjectCommit held = commit(bucket, "held", 10);
        ObjectCommit free = commit(bucket, "free", 10);
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<CommittedVersion> later = catalogue.database.transaction(jdbc -> {
                jdbc.sql("select pg_advisory_xact_lock(name_hash(?, 'held'))")
                        .param(bucket.value())
                        .query((_, _) -> true)
                        .single();
                // Runs in another thread and thus another session, because a session is not blocked by its own locks.
                List<WriteBatcher.Outcome<CommittedVersion>> outcomes = CompletableFuture.supplyAsync(
                                () -> shared.executeBatch(List.of(held, free)), callers)
                        .join();
                assertThat(outcomes.get(0).result()).isEmpty();
                assertThat(outcomes.get(0).refusal()).isNull();
                assertThat(catalogue.get(bucket, "free").size()).isEqualTo(10);
                // A single commit waits until the other transaction has ended.
                return callers.submit(() -> shared.execute(held));
            });
            assertThat(later.get().size()).isEqualTo(10);
        }
        assertThat(catalogue.get(bucket, "held").size()).isEqualTo(10);
        Invariants.hold(catalogue);
    }
}
