package dev.anvil.metadata.database;

import dev.anvil.metadata.MetadataApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.jdbc.repository.config.AbstractJdbcConfiguration;
import org.springframework.data.jdbc.repository.config.EnableJdbcRepositories;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;

/**
 * Spring Data repositories, used for the global database only. The regional database is accessed with handwritten SQL
 * because of its load.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnGlobalDatabase
@EnableJdbcRepositories(
        basePackageClasses = MetadataApplication.class,
        considerNestedRepositories = false,
        transactionManagerRef = "globalTransactionManager")
class RepositoryConfiguration extends AbstractJdbcConfiguration {
    @Bean
    NamedParameterJdbcOperations globalOperations(@Global FailFastDataSource dataSource) {
        return new NamedParameterJdbcTemplate(dataSource.statements());
    }
}
