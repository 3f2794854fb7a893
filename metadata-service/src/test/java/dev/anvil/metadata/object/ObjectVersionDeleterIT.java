package dev.anvil.metadata.object;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.DeletionRefused;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionResult;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.Invariants;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.runtime.failure.RefusalReason;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ObjectVersionDeleterIT {
    @Test
    void lockedKeyDoesNotAffectOthersInABatch() {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            BucketId bucket = catalogue.bucket(Versioning.OFF);
            List<String> keys = List.of("a", "b", "held", "c");
            keys.forEach(key -> catalogue.put(bucket, key, 10));
            catalogue
                    .jdbc
                    .sql("alter function delete_objects set lock_timeout = '100ms'")
                    .update();
            List<DeletionResult> results = catalogue.database.transaction(jdbc -> {
                jdbc.sql("select pg_advisory_xact_lock(name_hash(?, 'held'))")
                        .param(bucket.value())
                        .query((_, _) -> true)
                        .single();
                assertThat(catalogue.deletions.deleteAll(bucket, deletions(Stream.of("held"))))
                        .singleElement()
                        .isInstanceOf(DeletionRefused.class);
                return catalogue.deletions.deleteAll(bucket, deletions(keys.stream()));
            });
            assertThat(results.get(2))
                    .isInstanceOfSatisfying(
                            DeletionRefused.class,
                            refused -> assertThat(refused.refusal()).isEqualTo(RefusalReason.CONFLICT));
            assertThat(Stream.of(0, 1, 3).map(results::get)).allMatch(DeletionSucceeded.class::isInstance);
        }
    }

    @Test
    void eachObjectOfABatchHasItsOwnResult() {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            BucketId bucket = catalogue.bucket(Versioning.OFF);
            List<DeletionRequest> requests = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                String key = "key-" + i;
                if (i % 3 > 0) {
                    catalogue.put(bucket, key, 10);
                }
                WritePreconditions conditions =
                        i % 3 == 1 ? RegionalCatalogue.ifMatch("other") : WritePreconditions.NONE;
                requests.add(new DeletionRequest(new ObjectKey(key), null, conditions));
            }
            List<DeletionResult> results = catalogue.deletions.deleteAll(bucket, requests);
            for (int i = 0; i < results.size(); i++) {
                switch (results.get(i)) {
                    case DeletionRefused refused -> {
                        assertThat(i % 3).isEqualTo(1);
                        assertThat(refused.refusal()).isEqualTo(RefusalReason.PRECONDITION_FAILED);
                    }
                    case DeletionSucceeded succeeded ->
                        assertThat(succeeded.existed()).isEqualTo(i % 3 == 2);
                }
            }
            assertThat(catalogue.get(bucket, "key-1").size()).isEqualTo(10);
            catalogue.usage.aggregate();
            Invariants.hold(catalogue);
        }
    }

    private static List<DeletionRequest> deletions(Stream<String> keys) {
        return keys.map(key -> new DeletionRequest(new ObjectKey(key), null, WritePreconditions.NONE))
                .toList();
    }
}
