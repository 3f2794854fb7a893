package dev.anvil.gateway.background.replication;

import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.operation.content.ContentReader;
import dev.anvil.gateway.operation.encryption.DataKeyFactory;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.tls.TrustedAuthorities;
import io.grpc.Channel;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ReplicationSettings.class)
class ReplicationConfiguration {
    @Bean(destroyMethod = "close")
    TargetClients targetClients(ReplicationSettings settings, LocalAddressFilter addresses) {
        return new TargetClients(new TrustedAuthorities("ANVIL_REPLICATION_CA", settings.ca()), addresses);
    }

    @Bean
    Replicator replicator(
            Channel metadata,
            TargetClients clients,
            ObjectCatalogue objects,
            ContentReader reader,
            DataKeyFactory dataKeys,
            ReplicationSettings settings,
            InstantSource clock,
            MeterRegistry meters) {
        VersionCopier copier = new VersionCopier(
                objects,
                (version, range) -> reader.open(
                        version,
                        dataKeys.keyOf(version.attributes().protection().encryption()),
                        range),
                clock);
        return new Replicator(metadata, clients, copier, settings.concurrency(), meters);
    }

    @Bean
    BackgroundTask replication(Replicator replicator) {
        return new BackgroundTask("replication", replicator.work());
    }

    @Bean
    BackgroundTask replicationLeases(Replicator replicator) {
        return BackgroundTask.every(Replicator.EXTENSION_PAUSE, "replication-leases", replicator::extendLeases);
    }
}
