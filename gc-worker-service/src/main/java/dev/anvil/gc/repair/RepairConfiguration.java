package dev.anvil.gc.repair;

import dev.anvil.gc.rebalance.ClientTraffic;
import dev.anvil.runtime.membership.MembershipLink;
import io.grpc.Channel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CancellationException;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(RepairSettings.class)
class RepairConfiguration {
    @Bean
    RepairThrottle repairThrottle(
            Channel metadata, MembershipLink membership, RepairSettings settings, InstantSource clock) {
        return new RepairThrottle(
                start -> ClientTraffic.since(start, metadata),
                () -> membership.current().nodesByDrive().size(),
                settings.share(),
                clock,
                RepairConfiguration::sleep);
    }

    private static void sleep(Duration pause) {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the repair was interrupted");
        }
    }
}
