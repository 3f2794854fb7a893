package dev.anvil.membership.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.membership.view.Announcement;
import dev.anvil.membership.view.NodeRegistry;
import dev.anvil.membership.view.SilentNodeTimeouts;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.NodeRole;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RegistryUpdaterTest {
    private static final SilentNodeTimeouts TIMEOUTS = new SilentNodeTimeouts(
            Duration.ofSeconds(3),
            Duration.ofSeconds(10),
            Duration.ofMinutes(10),
            Duration.ofSeconds(4),
            Duration.ofSeconds(5));

    private Instant now = Instant.EPOCH;
    private Optional<Announcement> own = Optional.empty();
    private final NodeRegistry registry = new NodeRegistry(TIMEOUTS, () -> now);
    private final RegistryUpdater updater = new RegistryUpdater(
            registry, () -> own, new NodeStateChangeLogger(TIMEOUTS.suspectAfter(), TIMEOUTS.pruneAfter()));

    /** Otherwise a slow start would publish a view without nodes as a complete one. */
    @Test
    void settlingTimeBeginsWhenTheServerListens() {
        assertThat(isSettlingAfter(60)).isTrue();

        own = Optional.of(new Announcement(NodeId.create(), NodeRole.MEMBERSHIP, "a:1", "", List.of(), "", ""));

        assertThat(isSettlingAfter(60)).isTrue();
        assertThat(isSettlingAfter(3)).isTrue();
        assertThat(isSettlingAfter(1)).isFalse();
    }

    private boolean isSettlingAfter(int seconds) {
        now = now.plusSeconds(seconds);
        updater.tick();
        return registry.view().settling();
    }
}
