package dev.anvil.metadata.object;

import static dev.anvil.metadata.RegionalCatalogue.commit;
import static dev.anvil.metadata.RegionalCatalogue.copy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.testkit.Seed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Copies share blobs. Transactions that wait for several of them in different orders would block each other. */
class SharedBlobsIT {
    private static final int SOURCES = 8;
    private static final int COPIES = 60;
    private static final Duration DEADLOCK_TIMEOUT = Duration.ofMinutes(2);

    private final RegionalCatalogue catalogue = new RegionalCatalogue();
    private final BucketId bucket = catalogue.bucket(Versioning.OFF);
    private final List<String> copies = new ArrayList<>();

    @BeforeEach
    void createCopies() {
        for (int source = 0; source < SOURCES; source++) {
            String key = "source-" + source;
            catalogue.put(bucket, key, 10);
            for (int i = 0; i < COPIES; i++) {
                catalogue.commits.copy(copy(bucket, key, bucket, key + "-" + i));
                copies.add(key + "-" + i);
            }
        }
        for (String function : List.of("commit_objects", "delete_objects")) {
            catalogue
                    .jdbc
                    .sql("alter function " + function + " set deadlock_timeout = '" + DEADLOCK_TIMEOUT.toSeconds()
                            + "s'")
                    .update();
        }
    }

    @AfterEach
    void close() {
        Invariants.hold(catalogue);
        catalogue.close();
    }

    @Test
    void copiesAreDeletedWithoutDeadlocks() throws Exception {
        forAllCopies(key -> catalogue.deletions.delete(
                bucket, new DeletionRequest(new ObjectKey(key), null, WritePreconditions.NONE)));
    }

    @Test
    void copiesAreOverwrittenWithoutDeadlocks() throws Exception {
        forAllCopies(key -> catalogue.commits.commit(commit(bucket, key, 20)));
    }

    private void forAllCopies(Function<String, ?> change) throws Exception {
        Collections.shuffle(copies, Seed.random());
        long begun = System.nanoTime();
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Object> changed : clients.invokeAll(copies.stream()
                    .<Callable<Object>>map(key -> () -> change.apply(key))
                    .toList())) {
                changed.get();
            }
        }
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(DEADLOCK_TIMEOUT);
    }
}
