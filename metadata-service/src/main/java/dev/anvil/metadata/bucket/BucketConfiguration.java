package dev.anvil.metadata.bucket;

import dev.anvil.metadata.change.ChangeNotifier;
import dev.anvil.metadata.database.ConditionalOnGlobalDatabase;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.ServerCheck;
import dev.anvil.model.RegionName;
import java.time.InstantSource;
import java.util.Optional;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

@Configuration(proxyBeanMethods = false)
@ConditionalOnGlobalDatabase
class BucketConfiguration {
    @Bean
    Buckets buckets(
            @Global JdbcClient jdbc,
            @Global TransactionTemplate transactions,
            RegionName ownRegion,
            Optional<RegionalBuckets> regionalBuckets,
            ChangeNotifier notifier,
            InstantSource clock) {
        return new Buckets(
                new BucketRows(jdbc), new LocalRegion(ownRegion, regionalBuckets), transactions, notifier, clock);
    }

    @Bean
    @ConditionalOnRegionalDatabase
    ServerCheck bucketComparison(
            RegionName ownRegion,
            @Global JdbcClient jdbc,
            @Global TransactionTemplate transactions,
            ChangeNotifier notifier,
            InstantSource clock) {
        return new RegionalBucketReconciler(ownRegion, jdbc, transactions, notifier, clock);
    }
}
