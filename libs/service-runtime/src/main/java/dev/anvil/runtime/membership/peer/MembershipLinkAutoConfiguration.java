package dev.anvil.runtime.membership.peer;

import dev.anvil.runtime.ServiceRuntimeAutoConfiguration;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.membership.AnnouncementSource;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.MembershipLink;
import dev.anvil.runtime.membership.NodeName;
import java.util.function.Supplier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;

/** Creates a {@link MembershipLink} and registers the service if it has an {@link AnnouncementSource}. */
@AutoConfiguration(after = ServiceRuntimeAutoConfiguration.class)
@ConditionalOnBean(AnnouncementSource.class)
@EnableConfigurationProperties(MembershipLinkSettings.class)
public class MembershipLinkAutoConfiguration {
    @Bean(initMethod = "start")
    @ConditionalOnMissingBean
    MembershipLink membershipLink(
            ServiceChannelFactory channels, MembershipLinkSettings settings, AnnouncementSource announcements) {
        return MembershipLinkFactory.link(
                channels, settings.peers(), settings.processNodeId(), NodeName.of(settings.nodeName()), announcements);
    }

    @Bean
    Supplier<ClusterView> clusterView(MembershipLink link) {
        return link::current;
    }

    /** The readiness groups in the services' YAML refer to this indicator by name. */
    @Bean
    HealthIndicator membershipHealthIndicator(MembershipLink link) {
        return new MembershipHealth(link);
    }

    /** Deregisters the service first, so that it gets no new work while it completes its running requests. */
    @Bean
    ApplicationListener<ContextClosedEvent> membershipDeregistration(MembershipLink link) {
        return _ -> link.close();
    }
}
