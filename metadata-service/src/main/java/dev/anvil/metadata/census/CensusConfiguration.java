package dev.anvil.metadata.census;

import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.RegionalDatabase;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@ConditionalOnRegionalDatabase
class CensusConfiguration {
    /** Small enough to count a range again after each change, and large enough to add up all ranges for each answer. */
    private static final int RANGE_ROWS = 20_000;

    /** Sufficient for the blobs that a busy region creates in the seconds until their range is settled. */
    private static final int MAX_ROWS_PER_ANSWER = 10 * RANGE_ROWS;

    private static final int SAMPLED_RANGES = 16;
    private static final int PAGE_ROWS = 2_000;

    @Bean
    CensusCounter censusCounter(RegionalDatabase database) {
        return new CensusCounter(database, RANGE_ROWS, Duration.ofSeconds(1));
    }

    @Bean
    ShardCounter shardCounter(RegionalDatabase database) {
        return new ShardCounter(database, SAMPLED_RANGES, PAGE_ROWS);
    }

    @Bean
    AuditRounds auditRounds(RegionalDatabase database) {
        return new AuditRounds(database);
    }

    @Bean
    CensusReader censusReader(RegionalDatabase database) {
        return new CensusReader(database, MAX_ROWS_PER_ANSWER);
    }
}
