package dev.anvil.membership.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class NodeRegistryTest {
    private static final SilentNodeTimeouts TIMINGS = new SilentNodeTimeouts(
            Duration.ofSeconds(3), Duration.ofSeconds(10), Duration.ofMinutes(10), Duration.ZERO, Duration.ZERO);

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private final NodeRegistry registry = new NodeRegistry(TIMINGS, now::get);

    @Test
    void watcherGetsTheLatestView() throws InterruptedException {
        long known = registry.view().version();
        CompletableFuture<MembershipView> heard = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                heard.complete(registry.awaitNewer(known, Duration.ofSeconds(20)));
            } catch (InterruptedException e) {
                heard.completeExceptionally(e);
            }
        });
        NodeRegistry.Registration node = registry.register();
        node.announce(announcement());

        assertThat(heard.join().entries()).hasSize(1);

        node.disconnected();
        node.announce(announcement());
        assertThat(registry.awaitNewer(known, Duration.ZERO)).isSameAs(registry.view());
    }

    @Test
    void watcherGetsTheCurrentViewAfterTheTimeout() throws InterruptedException {
        MembershipView current = registry.view();

        assertThat(registry.awaitNewer(current.version(), Duration.ofMillis(1))).isSameAs(current);
    }

    @Test
    void tickAdvancesTheTime() {
        registry.register().announce(announcement());
        now.set(Instant.EPOCH.plusSeconds(10));

        registry.tick();

        assertThat(registry.view().count(NodeRole.GATEWAY, NodeState.DOWN)).isEqualTo(1);
    }

    @Test
    void jumpOfTheClockIsNotSilence() {
        registry.register().announce(announcement());
        now.set(Instant.EPOCH.plus(Duration.ofDays(1)));
        registry.register().announce(announcement());

        registry.tick();
        assertThat(registry.view().count(NodeRole.GATEWAY, NodeState.UP)).isEqualTo(2);

        now.updateAndGet(time -> time.plusSeconds(3));
        registry.tick();
        assertThat(registry.view().count(NodeRole.GATEWAY, NodeState.SUSPECT)).isEqualTo(2);
    }

    private static Announcement announcement() {
        return new Announcement(NodeId.create(), NodeRole.GATEWAY, "a:1", "", List.of(), "", "");
    }
}
