package dev.anvil.metadata.database;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@Configuration(proxyBeanMethods = false)
@ConditionalOnGlobalDatabase
class GlobalDatabaseConfiguration {
    @Bean
    @Global
    FailFastDataSource globalDataSource(DatabaseSettings settings, PostgresPoolFactory pool) {
        return pool.open(Schema.GLOBAL, "GLOBAL_DATABASE_URL", settings.globalUrl());
    }

    @Bean
    @Global
    UnpooledConnectionFactory globalDirectConnections(DatabaseSettings settings, PostgresPoolFactory pool) {
        return pool.directConnections(Schema.GLOBAL, "GLOBAL_DATABASE_URL", settings.globalUrl());
    }

    @Bean
    @Global
    PlatformTransactionManager globalTransactionManager(@Global FailFastDataSource dataSource) {
        return dataSource.transactions();
    }

    @Bean
    @Global
    TransactionTemplate globalTransactions(@Global PlatformTransactionManager manager) {
        return new TransactionTemplate(manager);
    }

    @Bean
    @Global
    JdbcClient globalJdbc(@Global FailFastDataSource dataSource) {
        return JdbcClient.create(dataSource.statements());
    }

    @Bean
    @Global
    SequentialScanExecutor globalSequentialScans(@Global JdbcClient jdbc, @Global TransactionTemplate transactions) {
        return new SequentialScanExecutor(jdbc, transactions);
    }
}
