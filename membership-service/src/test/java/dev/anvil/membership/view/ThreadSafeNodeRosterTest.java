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
class ThreadSafeNodeRosterTest {
    private static final SilentNodeTimeouts TIMINGS = new SilentNodeTimeouts(
            Duration.ofSeconds(3), Duration.ofSeconds(10), Duration.ofMinutes(10), Duration.ZERO, Duration.ZERO);

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private final ThreadSafeNodeRoster roster = new ThreadSafeNodeRoster(TIMINGS, now::get);

    @Test
    void watcherGetsTheLatestView() throws InterruptedException {
        long known = roster.view().version();
        CompletableFuture<MembershipView> heard = new CompletableFuture<>();
        Thread.ofVirtual().start(() -> {
            try {
                heard.complete(roster.awaitNewer(known, Duration.ofSeconds(20)));
            } catch (InterruptedException e) {
                heard.completeExceptionally(e);
            }
        });
        ThreadSafeNodeRoster.Registration node = roster.register();
        node.announce(announcement());

        assertThat(heard.join().members()).hasSize(1);

        node.disconnected();
        node.announce(announcement());
        assertThat(roster.awaitNewer(known, Duration.ZERO)).isSameAs(roster.view());
    }

    @Test
    void watcherGetsTheCurrentViewAfterTheTimeout() throws InterruptedException {
        MembershipView current = roster.view();

        assertThat(roster.awaitNewer(current.version(), Duration.ofMillis(1))).isSameAs(current);
    }

    @Test
    void tickAdvancesTheTime() {
        roster.register().announce(announcement());
        now.set(Instant.EPOCH.plusSeconds(10));

        roster.tick();

        assertThat(roster.view().count(NodeRole.GATEWAY, NodeState.DOWN)).isEqualTo(1);
    }

    private static Announcement announcement() {
        return new Announcement(NodeId.create(), NodeRole.GATEWAY, "a:1", "", List.of(), "", "");
    }
}
