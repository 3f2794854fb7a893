package dev.anvil.membership.peer;

import dev.anvil.libp2p.gossip.GossipMetric;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.host.HostSettings;
import dev.anvil.libp2p.host.RedialSettings;
import dev.anvil.libp2p.hostkey.HostKey;
import dev.anvil.libp2p.hostkey.HostKeyFile;
import dev.anvil.libp2p.transport.QuicLimits;
import dev.anvil.membership.view.NodeRegistry;
import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.setting.InvalidSettingException;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans of the peer-to-peer network. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ClusterNetworkSettings.class)
class ClusterNetworkConfiguration {
    /** Peers usually return within seconds, and there are few enough to redial them this often. */
    private static final RedialSettings REDIAL =
            new RedialSettings(Duration.ofMillis(250), Duration.ofSeconds(2), Duration.ofSeconds(10));

    @Bean
    HostKey hostKey(ClusterNetworkSettings settings) {
        try {
            return new HostKeyFile(settings.keyFile()).loadOrCreate();
        } catch (IOException e) {
            throw new InvalidSettingException(
                    "ANVIL_MEMBERSHIP_DATA",
                    settings.data(),
                    "cannot store the key of the peer: " + FailureMessage.of(e));
        }
    }

    @Bean
    OwnNodeId ownNodeId(HostKey key) {
        return OwnNodeId.of(key.peerId());
    }

    @Bean(initMethod = "start")
    ClusterGossip clusterGossip(
            ClusterNetworkSettings settings,
            HostKey key,
            InstantSource clock,
            NodeRegistry registry,
            ClusterSecret secret,
            MemoryBudget memory,
            MeterRegistry meters) {
        HostSettings host =
                new HostSettings(settings.listenAddresses(), settings.announced(), "anvil", QuicLimits.DEFAULT, REDIAL);
        return new ClusterGossip(settings, clock, registry, new Host(key, host), secret, memory, meters);
    }

    @Bean
    BackgroundTask clusterGossipTask(ClusterGossip gossip) {
        return gossip.task();
    }

    @Bean
    BackgroundTask nodeSaving(
            ClusterNetworkSettings settings, NodeRegistry registry, ClusterGossip gossip, InstantSource clock) {
        SavedNodes nodes = new SavedNodes(
                new NodesFile(settings.lostFile()), new NodesFile(settings.nodesFile()), registry, clock);
        return BackgroundTask.every(Duration.ofSeconds(1), "saved-nodes", () -> {
            gossip.saveIntents();
            nodes.saveChanges();
        });
    }

    @Bean
    BackgroundTask networkThreadCheck(ClusterGossip gossip) {
        return new BackgroundTask("network-threads", gossip::checkThreads);
    }

    @Bean
    BackgroundTask announcedAddressCheck(ClusterGossip gossip) {
        return new BackgroundTask("announced-addresses", gossip::checkAnnouncedAddresses);
    }

    @Bean
    HealthIndicator clusterHealth(ClusterGossip gossip) {
        return () -> gossip.problem()
                .map(problem ->
                        Health.outOfService().withDetail("joining", problem).build())
                .orElseGet(() -> Health.up()
                        .withDetail("members", gossip.states().size() + 1)
                        .build());
    }

    @Bean
    MeterBinder clusterMeters(ClusterGossip gossip) {
        return meters -> {
            for (NodeState state : NodeState.values()) {
                Gauge.builder("anvil.cluster.peers", () -> gossip.count(state))
                        .tag("state", state.name().toLowerCase(Locale.ROOT))
                        .register(meters);
            }
            Gauge.builder("anvil.cluster.connections", gossip::connections).register(meters);
            Gauge.builder("anvil.cluster.unreachable.addresses", gossip::unreachableAddresses)
                    .register(meters);
            Gauge.builder("anvil.cluster.convergence.age", gossip::longestSilenceSeconds)
                    .baseUnit("seconds")
                    .register(meters);
            FunctionCounter.builder("anvil.cluster.joins", gossip, ClusterGossip::joins)
                    .register(meters);
            FunctionCounter.builder("anvil.cluster.leaves", gossip, ClusterGossip::leaves)
                    .register(meters);
            for (GossipMetric event : GossipMetric.values()) {
                FunctionCounter.builder("anvil.cluster.gossip", gossip, g -> g.gossipCount(event))
                        .tag("event", event.name().toLowerCase(Locale.ROOT))
                        .register(meters);
            }
        };
    }
}
