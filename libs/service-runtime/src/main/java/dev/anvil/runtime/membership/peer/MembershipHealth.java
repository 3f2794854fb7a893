package dev.anvil.runtime.membership.peer;

import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.MembershipLink;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Up as soon as a view is known. It remains up while membership is unavailable, because the last view is still useful,
 * and rejecting all requests would turn a minor problem into an outage.
 */
final class MembershipHealth implements HealthIndicator {
    private final MembershipLink link;

    MembershipHealth(MembershipLink link) {
        this.link = link;
    }

    @Override
    public Health health() {
        Health.Builder health = link.current() == ClusterView.EMPTY ? Health.outOfService() : Health.up();
        link.connectedTo().ifPresent(peer -> health.withDetail("member", peer.toString()));
        link.problem().ifPresent(problem -> health.withDetail("problem", problem));
        return health.build();
    }
}
