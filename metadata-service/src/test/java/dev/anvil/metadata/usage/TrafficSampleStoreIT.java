package dev.anvil.metadata.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.TrafficSample;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.Schema;
import dev.anvil.metadata.database.TestPostgres;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

class TrafficSampleStoreIT {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final TestPostgres database = TestPostgres.migrated(Schema.REGIONAL);
    private Instant now = START.plusSeconds(60);
    private final TrafficSampleStore samples = new TrafficSampleStore(
            new RegionalDatabase(
                    JdbcClient.create(database.dataSource()),
                    new TransactionTemplate(new JdbcTransactionManager(database.dataSource()))),
            () -> now);

    private static TrafficSample sample(Instant start, int reads) {
        return TrafficSample.newBuilder()
                .setStartMillis(start.toEpochMilli())
                .setReads(reads)
                .build();
    }

    @Test
    void theLastSampleIsRepeatedIfItHasNoTraffic() {
        samples.store(
                new UUID(0, 1),
                List.of(sample(START, 0).toBuilder().setUsedBytes(7).build()));
        now = START.plus(Duration.ofDays(1));

        assertThat(samples.after(Instant.EPOCH)).hasSize(358).allMatch(sample -> sample.getUsedBytes() == 7);
    }

    @Test
    void keepsTheSamplesOfAnHour() {
        UUID one = new UUID(0, 1);
        UUID other = new UUID(0, 2);
        samples.store(one, List.of(sample(START, 1), sample(START.plusSeconds(10), 2)));
        samples.store(one, List.of(sample(START.plusSeconds(10), 3)));
        samples.store(other, List.of(sample(START.plusSeconds(10), 3), sample(START.minus(Duration.ofDays(1)), 9)));
        assertThat(samples.after(Instant.EPOCH)).containsExactly(sample(START, 1), sample(START.plusSeconds(10), 6));
        assertThat(samples.after(START)).hasSize(1);
        assertThat(samples.after(Instant.ofEpochMilli(Long.MAX_VALUE))).isEmpty();

        now = START.plus(Duration.ofHours(1)).plusSeconds(5);
        samples.store(one, List.of(sample(now, 4)));
        assertThat(samples.after(Instant.EPOCH)).containsExactly(sample(START.plusSeconds(10), 6), sample(now, 4));
    }
}
