package dev.anvil.gc.history;

import dev.anvil.model.NodeId;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.membership.MembershipLink;
import java.time.InstantSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(HistorySpaceSettings.class)
class HistorySpaceConfiguration {
    @Bean
    BackgroundTask historySpaceTask(
            HistoryClient history,
            HistorySpaceSettings settings,
            NodeId workerId,
            MembershipLink membership,
            InstantSource clock) {
        return new BackgroundTask(
                "history-space",
                new HistorySpaceGuard(history, workerId, membership::current, settings.reclaimDelay(), clock));
    }
}
