package dev.anvil.metadata.upkeep;

import dev.anvil.metadata.blob.ShardAgeSettings;
import dev.anvil.metadata.database.CatalogueActivity;
import dev.anvil.metadata.database.ConditionalOnRegionalDatabase;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.peer.MembershipRegistration;
import dev.anvil.metadata.usage.RegionalUsageStore;
import dev.anvil.metadata.usage.ReportedUsageRows;
import dev.anvil.runtime.background.BackgroundTask;
import java.util.Optional;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@ConditionalOnRegionalDatabase
@EnableConfigurationProperties(UpkeepSettings.class)
class UpkeepConfiguration {
    @Bean
    BackgroundTask upkeep(
            RegionalDatabase database,
            RegionalUsageStore usage,
            Optional<ReportedUsageRows> reported,
            ShardAgeSettings shardAgeSettings,
            UpkeepSettings upkeepSettings,
            CatalogueActivity activity,
            MembershipRegistration membership) {
        Upkeep upkeep = new Upkeep(database, usage, reported, shardAgeSettings.commitRetention());
        return BackgroundTask.every(upkeepSettings.pause(), "upkeep", () -> {
            if (activity.isIdle()) {
                upkeep.advanceEpoch();
            } else {
                upkeep.run();
            }
            upkeep.noteDrivesOfBackups(membership.view());
        });
    }
}
