package dev.anvil.metadata.database;

import java.util.Optional;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@Configuration(proxyBeanMethods = false)
@ConditionalOnRegionalDatabase
class RegionalDatabaseConfiguration {
    @Bean
    @Regional
    FailFastDataSource regionalDataSource(
            DatabaseSettings settings,
            PostgresPoolFactory pool,
            Optional<DatabaseWritabilityCheck> check,
            ServedCatalogue catalogue) {
        return pool.open(
                Schema.REGIONAL,
                "REGIONAL_DATABASE_URL",
                settings.regionalUrl(),
                check.orElse(_ -> true),
                catalogue::guard);
    }

    @Bean
    @Regional
    PlatformTransactionManager regionalTransactionManager(@Regional FailFastDataSource dataSource) {
        return dataSource.transactions();
    }

    @Bean
    @Regional
    TransactionTemplate regionalTransactions(@Regional PlatformTransactionManager manager) {
        return new TransactionTemplate(manager);
    }

    @Bean
    @Regional
    JdbcClient regionalJdbc(@Regional FailFastDataSource dataSource) {
        return JdbcClient.create(dataSource.statements());
    }

    @Bean
    RegionalDatabase regionalDatabase(
            @Regional JdbcClient jdbc,
            @Regional TransactionTemplate transactions,
            @Regional FailFastDataSource dataSource) {
        return new RegionalDatabase(jdbc, transactions, dataSource::awaitPrimary);
    }
}
