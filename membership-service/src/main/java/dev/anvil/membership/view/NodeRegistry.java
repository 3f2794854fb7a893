package dev.anvil.membership.view;

import dev.anvil.model.DriveId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A thread-safe {@link RegistryState} with a way to wait for the next view. A watcher waits for a view that is
 * newer than its last one, so a slow watcher skips views and delays no others.
 */
public final class NodeRegistry {
    /** A longer time between two ticks means that the machine was suspended, or that its clock was set forward. */
    private static final Duration MAX_TICK_GAP = Duration.ofSeconds(10);

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition newView = lock.newCondition();
    private final InstantSource clock;
    private final RegistryState registry;
    private long nextRegistrationId = 1;
    private Instant tickedAt;
    private volatile MembershipView current;

    public NodeRegistry(SilentNodeTimeouts timeouts, InstantSource clock) {
        this.clock = clock;
        this.tickedAt = clock.instant();
        this.registry = new RegistryState(timeouts, tickedAt);
        this.current = registry.view();
    }

    public MembershipView view() {
        return current;
    }

    /** Advances the time, by which silent nodes become suspect, down and forgotten. */
    public void tick() {
        change(() -> {
            Instant now = clock.instant();
            Duration gap = Duration.between(tickedAt, now);
            tickedAt = now;
            if (gap.compareTo(MAX_TICK_GAP) > 0) {
                registry.excludePause(gap);
            }
            registry.tick(now);
        });
    }

    /** Lets the settling time begin now, unless it has ended. */
    public void postponeSettling() {
        change(() -> registry.postponeSettling(clock.instant()));
    }

    /** Returns whether {@link #tick} has nothing to do within this time. */
    public boolean isStableFor(Duration time) {
        lock.lock();
        try {
            return registry.isStableUntil(clock.instant().plus(time));
        } finally {
            lock.unlock();
        }
    }

    /**
     * Updates the nodes that are registered with other peers, and whether this peer has yet to find the configured
     * ones.
     */
    public void updateRemoteNodes(List<NodeEntry> others, boolean joining) {
        change(() -> registry.updateRemoteNodes(others, joining, clock.instant()));
    }

    /** Returns the nodes that are registered with this peer. */
    public List<NodeEntry> localNodes() {
        lock.lock();
        try {
            return registry.localNodes();
        } finally {
            lock.unlock();
        }
    }

    /** Records which addresses of the nodes that are registered with this peer no other peer reaches. */
    public void updateUnreachableAddresses(Set<String> addresses) {
        change(() -> registry.updateUnreachableAddresses(addresses, clock.instant()));
    }

    /** Records how many of its neighbours this peer hears only through other peers. */
    public void updateMissingLinks(int count) {
        change(() -> registry.updateMissingLinks(count, clock.instant()));
    }

    /** Accepts the request of an operator, received by this or another peer. */
    public void addIntent(NodeIntent intent) {
        change(() -> registry.addIntent(intent, clock.instant()));
    }

    public List<NodeIntent> intents() {
        lock.lock();
        try {
            return registry.intents();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the lost nodes, to be sent to other peers. */
    public List<NodeEntry> lost() {
        lock.lock();
        try {
            return registry.lost();
        } finally {
            lock.unlock();
        }
    }

    /** Takes the nodes from before the start of this peer. Those that do not return become lost. */
    public void expect(List<NodeEntry> nodes) {
        change(() -> registry.expect(nodes));
    }

    /** Returns the nodes to {@linkplain #expect expect} after the next start of this peer. */
    public List<NodeEntry> expectedAfterRestart() {
        lock.lock();
        try {
            return registry.expectedAfterRestart();
        } finally {
            lock.unlock();
        }
    }

    public void addLost(List<NodeEntry> nodes) {
        change(() -> registry.addLost(nodes, clock.instant()));
    }

    /** Records that no object has a shard on these drives. */
    public void forgetDrives(Set<DriveId> drives) {
        change(() -> registry.forgetDrives(drives, clock.instant()));
    }

    public Registration register() {
        lock.lock();
        try {
            return new Registration(new RegistrationId(nextRegistrationId++));
        } finally {
            lock.unlock();
        }
    }

    /** Returns the first view that is newer than {@code version}, or the current one after the wait. */
    public MembershipView awaitNewer(long version, Duration wait) throws InterruptedException {
        long left = wait.toNanos();
        lock.lockInterruptibly();
        try {
            while (current.version() <= version && left > 0) {
                left = newView.awaitNanos(left);
            }
            return current;
        } finally {
            lock.unlock();
        }
    }

    private void change(Runnable step) {
        lock.lock();
        try {
            step.run();
            if (registry.version() != current.version()) {
                current = registry.view();
                newView.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * The registration of a node, which lasts as long as its stream. It ends once, by either {@link #leave} or
     * {@link #disconnected}.
     */
    public final class Registration {
        private final RegistrationId id;
        private @Nullable Announcement last;

        private Registration(RegistrationId id) {
            this.id = id;
        }

        /** @throws AnnouncementRefusedException if the node's identity conflicts with another one */
        public void announce(Announcement announcement) {
            change(() -> {
                Instant now = clock.instant();
                last = last == null ? announcement.withRevision(now.toEpochMilli()) : announcement.after(last, now);
                registry.announce(id, last, now);
            });
        }

        /** The node shut down. */
        public void leave() {
            change(() -> registry.leave(id, clock.instant()));
        }

        /** The stream broke. */
        public void disconnected() {
            change(() -> registry.disconnected(id, clock.instant()));
        }
    }
}
