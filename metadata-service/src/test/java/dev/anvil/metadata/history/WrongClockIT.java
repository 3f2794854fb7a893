package dev.anvil.metadata.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.metadata.RegionalCatalogue;
import dev.anvil.model.BucketId;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The history after the clock of PostgreSQL was ahead for a moment. */
class WrongClockIT {
    private static final HistoryFixture HISTORY = new HistoryFixture();
    private static final RegionalCatalogue CATALOGUE = HISTORY.catalogue;

    private final BucketId bucket = HISTORY.bucket(Versioning.OFF);

    @BeforeEach
    void forgetReadings() {
        CATALOGUE.database.update("delete from clock_reading");
    }

    @AfterAll
    static void close() {
        HISTORY.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void timesSinceTheJumpAreRefusedAlsoAfterTheClockHasCaughtUp(boolean withSnapshot) {
        BucketId untouched = HISTORY.bucket(Versioning.OFF);
        CATALOGUE.put(bucket, "key", 1);
        BucketId before = HISTORY.now(bucket);
        HISTORY.histories.checkClock();
        putWhileTheClockIsAhead(2);
        if (withSnapshot) {
            assertThat(HISTORY.sizes(HISTORY.snapshot(bucket, "ahead"))).isEqualTo(Map.of("key", 2L));
        }
        CATALOGUE.put(bucket, "key", 3);
        BucketId after = HISTORY.now(bucket);
        CATALOGUE.put(bucket, "key", 4);

        assertRefused(after);
        HISTORY.histories.checkClock();
        catchUp();

        assertRefused(after);
        assertThat(HISTORY.sizes(before)).isEqualTo(Map.of("key", 1L));
        assertThat(HISTORY.histories.unreliablePeriods(bucket)).hasSize(1);
        assertThat(HISTORY.histories.unreliablePeriods(untouched)).isEmpty();
    }

    @Test
    void anUndeletionOmitsAKeyWhoseDeletionsHaveNoKnownOrder() {
        HISTORY.histories.checkClock();
        putWhileTheClockIsAhead(1);
        CATALOGUE.delete(bucket, "key");
        for (String key : List.of("key", "once")) {
            CATALOGUE.put(bucket, key, 2);
            CATALOGUE.put(bucket, key, 3);
            CATALOGUE.delete(bucket, key);
        }

        HISTORY.run(ChangeRequest.undelete(bucket, null, "", false));

        assertThat(HISTORY.sizes(bucket)).isEqualTo(Map.of("once", 3L));
    }

    @Test
    void aClockThatWasBeforeAllItsReadingsLeavesNoTrace() {
        putWhileTheClockIsAhead(1);

        HISTORY.histories.checkClock();
        catchUp();

        assertThat(HISTORY.histories.unreliablePeriods(bucket)).isEmpty();
    }

    private void putWhileTheClockIsAhead(long size) {
        CATALOGUE.database.update("update bucket set cut = now() + '2 hours' where bucket_id = ?", bucket.value());
        CATALOGUE.put(bucket, "key", size);
        CATALOGUE.usage.aggregate();
        CATALOGUE.database.update("update bucket set cut = '-infinity' where bucket_id = ?", bucket.value());
        CATALOGUE.database.update("insert into clock_reading values (now() + '2 hours')");
    }

    /** Leaves no time in the future from which the jump could still be recognized. */
    private void catchUp() {
        for (String time : List.of("bucket set cut", "bucket_usage set changed", "usage_delta set changed")) {
            CATALOGUE.database.update("update " + time + " = now() where bucket_id = ?", bucket.value());
        }
    }

    private void assertRefused(BucketId past) {
        List<ThrowingCallable> uses = List.of(
                () -> HISTORY.find(past, "key"),
                () -> HISTORY.sizes(past),
                () -> HISTORY.branch(past),
                () -> HISTORY.run(ChangeRequest.restore(bucket, past, "", false)),
                () -> HISTORY.run(ChangeRequest.undelete(bucket, past.at(), "", false)));
        uses.forEach(use -> assertThatExceptionOfType(ServiceFailure.class)
                .isThrownBy(use)
                .withMessageContaining("the clock of the database was wrong"));
    }
}
