package dev.anvil.metadata.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BlobId;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import java.time.Duration;
import java.time.Instant;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class OverdueReclaimSchedulerIT {
    private static final RandomGenerator HIGHEST = new RandomGenerator() {
        @Override
        public long nextLong() {
            return Long.MAX_VALUE;
        }

        @Override
        public long nextLong(long origin, long bound) {
            return bound - 1;
        }
    };

    @Test
    void firstRoundStartsAtARandomBlob() {
        try (RegionalCatalogue catalogue = new RegionalCatalogue()) {
            BucketId bucket = catalogue.bucket(Versioning.OFF);
            BlobId older = overdue(catalogue, bucket, Duration.ofHours(2));
            BlobId newer = overdue(catalogue, bucket, Duration.ofHours(1));
            OverdueReclaimScheduler scheduler = new OverdueReclaimScheduler(catalogue.database, HIGHEST);

            scheduler.scheduleReclaims();
            assertThat(catalogue.reclaims()).containsExactly(newer);

            scheduler.scheduleReclaims();
            assertThat(catalogue.reclaims()).containsExactly(newer, older);
        }
    }

    /** Creates a blob that has been dead for long and has no reclaim task. */
    private static BlobId overdue(RegionalCatalogue catalogue, BucketId bucket, Duration age) {
        BlobLayout blob = RegionalCatalogue.blob(5, Instant.now().minus(age));
        catalogue.commits.commit(
                RegionalCatalogue.commit(bucket, "k", RegionalCatalogue.versionId(), 5, blob, WritePreconditions.NONE));
        catalogue.deleteForGood(bucket, "k");
        catalogue.jdbc.sql("delete from outbox").update();
        catalogue
                .jdbc
                .sql("update blob set dead_at = dead_at - interval '8 days' where blob_id = ?")
                .param(blob.blob().value())
                .update();
        return blob.blob();
    }
}
