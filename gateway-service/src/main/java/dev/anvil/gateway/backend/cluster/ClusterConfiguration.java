package dev.anvil.gateway.backend.cluster;

import dev.anvil.runtime.membership.MembershipLink;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(MembershipAnnouncementSettings.class)
class ClusterConfiguration {
    @Bean
    MembershipPlacementViewSource placementViews(
            MembershipLink membership, ObjectProvider<CatalogueMemberCount> members) {
        MembershipPlacementViewSource views = new MembershipPlacementViewSource(members.getIfAvailable(() -> () -> 0));
        membership.onView(views::accept);
        return views;
    }
}
