package dev.anvil.gateway.backend.cluster;

import dev.anvil.runtime.membership.MembershipLink;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(MembershipAnnouncementSettings.class)
class ClusterConfiguration {
    @Bean
    MembershipPlacementViewSource placementViews(MembershipLink membership) {
        MembershipPlacementViewSource views = new MembershipPlacementViewSource();
        membership.onView(views::accept);
        return views;
    }
}
