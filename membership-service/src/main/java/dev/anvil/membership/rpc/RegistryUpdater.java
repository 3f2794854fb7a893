package dev.anvil.membership.rpc;

import dev.anvil.membership.view.Announcement;
import dev.anvil.membership.view.NodeRegistry;
import dev.anvil.membership.view.NodeRegistry.Registration;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Periodically advances the registry's clock, renews this peer's own entry and logs state changes of nodes. */
final class RegistryUpdater {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** Applies while no node can become suspect within this time. */
    private static final Duration STABLE_INTERVAL = Duration.ofSeconds(1);

    /** State changes within this time are combined into one log line. */
    private static final Duration STATE_LOG_INTERVAL = Duration.ofSeconds(1);

    private final NodeRegistry registry;
    private final Registration ownRegistration;
    private final NodeStateChangeLogger stateLog;
    private final Supplier<Optional<Announcement>> ownAnnouncement;
    private long lastLogNanos = System.nanoTime();
    private boolean listening;

    RegistryUpdater(
            NodeRegistry registry, Supplier<Optional<Announcement>> ownAnnouncement, NodeStateChangeLogger stateLog) {
        this.registry = registry;
        this.stateLog = stateLog;
        this.ownRegistration = registry.register();
        this.ownAnnouncement = ownAnnouncement;
    }

    /** Returns the pause until the next call. */
    Duration tick() {
        Optional<Announcement> own = ownAnnouncement.get();
        own.ifPresent(ownRegistration::announce);
        if (!listening) {
            registry.postponeSettling();
            listening = own.isPresent();
        }
        registry.tick();
        if (System.nanoTime() - lastLogNanos >= STATE_LOG_INTERVAL.toNanos()) {
            lastLogNanos = System.nanoTime();
            stateLog.logChanges(registry.view());
        }
        return own.isPresent() && registry.isStableFor(STABLE_INTERVAL) ? STABLE_INTERVAL : INTERVAL;
    }
}
