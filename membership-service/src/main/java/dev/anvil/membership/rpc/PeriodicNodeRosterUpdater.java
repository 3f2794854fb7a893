package dev.anvil.membership.rpc;

import dev.anvil.membership.view.Announcement;
import dev.anvil.membership.view.ThreadSafeNodeRoster;
import dev.anvil.membership.view.ThreadSafeNodeRoster.Registration;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Periodically advances the roster's clock, renews this member's own entry and logs state changes of nodes. */
final class PeriodicNodeRosterUpdater {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** Applies while no node can become suspect within this time. */
    private static final Duration STABLE_INTERVAL = Duration.ofSeconds(1);

    /** State changes within this time are combined into one log line. */
    private static final Duration STATE_LOG_INTERVAL = Duration.ofSeconds(1);

    private final ThreadSafeNodeRoster roster;
    private final Registration ownRegistration;
    private final NodeStateChangeLogger stateLog;
    private final Supplier<Optional<Announcement>> ownAnnouncement;
    private long lastLogNanos = System.nanoTime();
    private boolean listening;

    PeriodicNodeRosterUpdater(
            ThreadSafeNodeRoster roster,
            Supplier<Optional<Announcement>> ownAnnouncement,
            NodeStateChangeLogger stateLog) {
        this.roster = roster;
        this.stateLog = stateLog;
        this.ownRegistration = roster.register();
        this.ownAnnouncement = ownAnnouncement;
    }

    /** Returns the pause until the next call. */
    Duration tick() {
        Optional<Announcement> own = ownAnnouncement.get();
        own.ifPresent(ownRegistration::announce);
        if (!listening) {
            roster.postponeSettling();
            listening = own.isPresent();
        }
        roster.tick();
        if (System.nanoTime() - lastLogNanos >= STATE_LOG_INTERVAL.toNanos()) {
            lastLogNanos = System.nanoTime();
            stateLog.logChanges(roster.view());
        }
        return own.isPresent() && roster.isStableFor(STABLE_INTERVAL) ? STABLE_INTERVAL : INTERVAL;
    }
}
