package dev.anvil.runtime.membership;

import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.setting.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this service registered with one of several peers and provides the latest view:
 * <pre>
 *   dial the next address → announce, receive views, announce again every second …
 *   → broken or silent → pause → dial the next
 * </pre>
 *
 * <p>Addresses are tried in the configured order, so that services with the same settings use the same peer. Views of
 * one stream never go back in time. If a peer reports that it has just started, an older complete view is kept until
 * it knows all nodes; otherwise a restart of membership would look like the loss of every drive.
 */
public final class MembershipLink implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipLink.class);
    private static final Duration MAX_UNLOGGED_OUTAGE = Duration.ofSeconds(5);

    /** A starting service can describe itself only when its port is open, and its readiness waits for that. */
    private static final Duration STARTING_INTERVAL = Duration.ofMillis(50);

    private final List<HostPort> peers;
    private final MembershipDialer dialer;
    private final AnnouncementSource announcementSource;
    private final MembershipLinkTimings timings;
    private final List<Consumer<ClusterView>> listeners = new ArrayList<>();
    /**
     * The problems that were logged for each peer since the last successful registration. Used by the link's thread
     * only.
     */
    private final Map<HostPort, String> reported = new HashMap<>();

    /** The time of the last successful registration. Used by the link's thread only. */
    private long registeredNanos = System.nanoTime();

    private final BackgroundTask task =
            new BackgroundTask("membership-link", this::register).listening().unlisted();
    /** The position of the peer to dial next, and the number of failures in a row. Used by the task only. */
    private int next;

    private int failures;

    private volatile ClusterView current = ClusterView.EMPTY;
    private volatile @Nullable HostPort connectedTo;
    private volatile @Nullable String problem = "no peer has answered yet";

    public MembershipLink(
            List<HostPort> peers,
            MembershipDialer dialer,
            AnnouncementSource announcementSource,
            MembershipLinkTimings timings) {
        if (peers.isEmpty()) {
            throw new IllegalArgumentException("at least one membership address is required");
        }
        this.peers = List.copyOf(peers);
        this.dialer = dialer;
        this.announcementSource = announcementSource;
        this.timings = timings;
    }

    public void start() {
        task.start();
    }

    /** Returns the latest view; {@link ClusterView#EMPTY} before the first one. */
    public ClusterView current() {
        return current;
    }

    /**
     * Notifies the listener of every view, starting with the current one. It is called on the link's thread and must be
     * fast.
     */
    public void onView(Consumer<ClusterView> listener) {
        // The lock also covers the notification of new views, so that a new listener receives views in order.
        synchronized (listeners) {
            listeners.add(listener);
            ClusterView known = current;
            if (known != ClusterView.EMPTY) {
                notifyListener(listener, known);
            }
        }
    }

    /** Returns the peer that this service is registered with. */
    public Optional<HostPort> connectedTo() {
        return Optional.ofNullable(connectedTo);
    }

    /** Describes why this service is not registered. */
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /** Deregisters this service. The last view remains available for running requests. */
    @Override
    public void close() {
        task.stop();
    }

    /** Stays registered with the next peer until the connection ends. Returns the pause before another attempt. */
    private Duration register() throws InterruptedException {
        HostPort peer = peers.get(next);
        next = (next + 1) % peers.size();
        try {
            stayRegistered(peer);
        } catch (MembershipException failure) {
            failures = connectedTo == null ? failures + 1 : 1;
            report(peer, failure);
        } catch (RuntimeException | Error e) {
            problem = "the connection to the peer at " + peer + " failed unexpectedly: " + FailureMessage.of(e);
            throw e;
        } finally {
            connectedTo = null;
        }
        return backoff();
    }

    /** Returns when the link is closed. */
    private void stayRegistered(HostPort peer) throws InterruptedException {
        try (MembershipStream stream = dialer.dial(peer)) {
            long version = -1;
            long receivedNanos = System.nanoTime();
            while (task.isRunning()) {
                Optional<NodeAnnouncement> self = announcementSource.describe();
                self.ifPresent(stream::announce);
                Duration interval = self.isPresent() ? timings.heartbeat() : STARTING_INTERVAL;
                long deadline = System.nanoTime() + interval.toNanos();
                for (long left = interval.toNanos(); left > 0; left = deadline - System.nanoTime()) {
                    Optional<ClusterView> view = stream.await(Duration.ofNanos(left));
                    if (view.isPresent()) {
                        receivedNanos = System.nanoTime();
                        version = accept(peer, view.get(), version);
                    }
                }
                requireResponsive(version, Duration.ofNanos(System.nanoTime() - receivedNanos));
            }
        }
    }

    private void requireResponsive(long version, Duration silence) {
        Duration limit = version < 0 ? timings.firstViewWithin() : timings.silenceLimit();
        if (silence.compareTo(limit) > 0) {
            throw MembershipException.broken("no data received for " + silence.toMillis() + " ms");
        }
    }

    private long accept(HostPort peer, ClusterView view, long version) {
        registeredNanos = System.nanoTime();
        if (connectedTo == null) {
            connectedTo = peer;
            problem = null;
            reported.clear();
            LOG.info("Registered with the membership service at {}", peer);
        }
        boolean keepOlder = view.settling() && current != ClusterView.EMPTY && !current.settling();
        if (view.version() <= version || keepOlder) {
            return Math.max(version, view.version());
        }
        synchronized (listeners) {
            current = view;
            listeners.forEach(listener -> notifyListener(listener, view));
        }
        return view.version();
    }

    private static void notifyListener(Consumer<ClusterView> listener, ClusterView view) {
        try {
            listener.accept(view);
        } catch (RuntimeException e) {
            LOG.error("Listener failed for cluster view {}", view.version(), e);
        }
    }

    private void report(HostPort peer, MembershipException failure) {
        String message = "the peer at " + peer
                + (failure.isRefusal() ? " rejected the registration: " : " is unreachable: ") + failure.getMessage();
        // Peers restart, and they may start at the same time as this service, so a short interruption is not logged.
        boolean shouldLog = failure.isRefusal() || System.nanoTime() - registeredNanos > MAX_UNLOGGED_OUTAGE.toNanos();
        // Logs each problem once instead of at every attempt.
        if (shouldLog && !message.equals(reported.put(peer, message))) {
            if (failure.isRefusal()) {
                LOG.error("Not registered with the membership service: {}", message);
            } else {
                LOG.warn("Not registered with the membership service; will be retried: {}", message);
            }
        }
        problem = message;
    }

    private Duration backoff() {
        long doubled = timings.firstBackoff().toMillis() << Math.clamp(failures - 1, 0, 20);
        long max = Math.max(1, Math.min(doubled, timings.maxBackoff().toMillis()));
        // Half of the pause is random, so that a restarted peer does not receive all connections at once.
        return Duration.ofMillis(max)
                .dividedBy(2)
                .plusNanos(ThreadLocalRandom.current().nextLong(max * 500_000));
    }

    /** Opens streams to membership processes. */
    @FunctionalInterface
    public interface MembershipDialer {
        /** Does not wait for the connection. Problems are reported when the stream is used. */
        MembershipStream dial(HostPort peer);
    }
}
