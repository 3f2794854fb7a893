package dev.anvil.metadata.database;

import dev.anvil.runtime.database.PrimaryWait;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({DatabaseSettings.class, ExpectedBackupSettings.class})
class DatabaseConfiguration {
    @Bean
    PostgresPoolFactory postgresPool(
            DatabaseSettings settings,
            ObjectProvider<MovedDatabaseUrls> moved,
            ObjectProvider<PrimaryWait> primary,
            ObjectProvider<MeterRegistry> meters,
            InstantSource clock) {
        return new PostgresPoolFactory(
                settings,
                moved.getIfAvailable(() -> MovedDatabaseUrls.NONE),
                primary.getIfAvailable(() -> PrimaryWait.NONE),
                meters.getIfUnique(),
                clock);
    }

    @Bean
    DatabaseHealth databaseHealth(
            @Global ObjectProvider<FailFastDataSource> global, @Regional ObjectProvider<FailFastDataSource> regional) {
        return new DatabaseHealth(bySchema(global, regional));
    }

    @Bean
    CatalogueCopiesReader catalogueCopiesReader(
            @Global ObjectProvider<FailFastDataSource> global,
            @Regional ObjectProvider<FailFastDataSource> regional,
            ExpectedBackupSettings backups,
            InstantSource clock) {
        return new CatalogueCopiesReader(bySchema(global, regional), backups.interval(), clock.instant());
    }

    private static Map<Schema, FailFastDataSource> bySchema(
            ObjectProvider<FailFastDataSource> global, ObjectProvider<FailFastDataSource> regional) {
        Map<Schema, FailFastDataSource> databases = new LinkedHashMap<>();
        regional.ifAvailable(dataSource -> databases.put(Schema.REGIONAL, dataSource));
        global.ifAvailable(dataSource -> databases.put(Schema.GLOBAL, dataSource));
        return databases;
    }

    @Bean
    DatabaseSpaceGuard databaseSpace(
            @Global ObjectProvider<FailFastDataSource> global,
            @Regional ObjectProvider<FailFastDataSource> regional,
            InstantSource clock) {
        List<FailFastDataSource> databases =
                Stream.concat(regional.stream(), global.stream()).toList();
        return new DatabaseSpaceGuard(
                databases.stream()
                        .<BooleanSupplier>map(database -> database::isFull)
                        .toList(),
                () -> databases.getFirst().primaryNumber(),
                clock);
    }

    @Bean
    MeterBinder databaseSpaceMeters(DatabaseSpaceGuard space, DatabaseSettings settings) {
        return new DatabaseSpaceMeters(space, Path.of(settings.folder()));
    }
}
