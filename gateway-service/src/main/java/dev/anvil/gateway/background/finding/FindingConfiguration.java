package dev.anvil.gateway.background.finding;

import dev.anvil.gateway.backend.catalogue.CatalogueAvailability;
import dev.anvil.gateway.backend.setting.StoredSettingCache;
import dev.anvil.gateway.backend.setting.StoredSettingSchema;
import dev.anvil.gateway.background.redundancy.RedundancyReporter;
import dev.anvil.model.finding.FindingSource;
import java.time.InstantSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class FindingConfiguration {
    @Bean
    StoredSettingSchema<?> muteSettingType() {
        return Mute.TYPE;
    }

    @Bean
    FindingCollector findingCollector(
            StoreFacts facts,
            RedundancyReporter redundancy,
            CatalogueAvailability catalogue,
            ObjectProvider<FindingSource> sources,
            StoredSettingCache settings,
            InstantSource clock) {
        // The sources are looked up late, because the sender of alerts is one of them and needs the collector.
        FindingSource own = () ->
                sources.stream().flatMap(source -> source.findings().stream()).toList();
        return new FindingCollector(facts, redundancy::report, catalogue, own, settings.of(Mute.TYPE), clock);
    }
}
