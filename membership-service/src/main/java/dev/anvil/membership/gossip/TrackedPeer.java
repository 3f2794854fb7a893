package dev.anvil.membership.gossip;

import dev.anvil.membership.view.NodeEntry;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The state of one other peer. */
final class TrackedPeer {
    private static final int MAX_MISSING = 1_000;

    private PeerHeartbeat lastHeartbeat;
    private NodeState state;
    private Instant since;
    private Instant receivedAt;
    private Instant answeredAt;
    private Instant pingedAt = Instant.MIN;
    /** The incarnation that is considered suspect or down. Only a higher one counts as healthy again. */
    private long unhealthyIncarnation = -1;

    /** Whether this process is one of those that ping the peer in a large cluster. */
    private boolean watched;
    /** Whether only the report of another peer says that the peer is unhealthy. */
    private boolean hearsay;

    private boolean left;
    /**
     * Services with drives that the peer no longer announces. They are kept because a starting process does not
     * announce all of its services at once.
     */
    private final Map<NodeId, NodeEntry> missing = new LinkedHashMap<>();

    TrackedPeer(PeerHeartbeat first, Instant now) {
        this.lastHeartbeat = first;
        this.state = healthyState(first);
        this.since = now;
        this.receivedAt = now;
        this.answeredAt = now;
    }

    /** Returns a peer whose failure only another peer has seen. */
    static TrackedPeer failed(PeerHeartbeat last, Duration silence, GossipTimings timings, Instant now) {
        Instant heardAt = now.minus(silence);
        TrackedPeer peer = new TrackedPeer(last, heardAt);
        peer.hearsay = true;
        peer.left = last.status() == SelfReportedStatus.LEAVING;
        Duration downAfter = timings.downAfter().multipliedBy(last.intervalFactor());
        if (peer.left || silence.compareTo(downAfter) >= 0) {
            peer.markUnhealthy(NodeState.DOWN, heardAt);
        } else {
            peer.markUnhealthy(NodeState.SUSPECT, now);
        }
        return peer;
    }

    FetchedPeer describe(Instant now) {
        return new FetchedPeer(lastHeartbeat, isUnhealthy() ? Optional.of(heartbeatAge(now)) : Optional.empty());
    }

    private static NodeState healthyState(PeerHeartbeat heartbeat) {
        return heartbeat.status() == SelfReportedStatus.JOINING ? NodeState.JOINING : NodeState.UP;
    }

    PeerHeartbeat lastHeartbeat() {
        return lastHeartbeat;
    }

    NodeState state() {
        return state;
    }

    boolean isUnhealthy() {
        return state == NodeState.SUSPECT || state == NodeState.DOWN;
    }

    boolean isDown() {
        return state == NodeState.DOWN;
    }

    /**
     * Returns whether a heartbeat was received recently, so another instance with the same key is a second process and
     * not a restart.
     */
    boolean isLive(Instant now, GossipTimings timings) {
        return !isUnhealthy() && Duration.between(receivedAt, now).compareTo(timings.suspectAfter()) < 0;
    }

    /** Processes a newer heartbeat. A suspect stays suspect until it refutes with a higher incarnation. */
    void receive(PeerHeartbeat heartbeat, Instant now) {
        keepMissingServices(heartbeat, now);
        // If the peer stays unhealthy, it may have missed the report, so this process repeats it.
        hearsay = heartbeat.status() == SelfReportedStatus.LEAVING;
        lastHeartbeat = heartbeat;
        receivedAt = now;
        if (heartbeat.status() == SelfReportedStatus.LEAVING) {
            left = true;
            markUnhealthy(NodeState.DOWN, now);
        } else if (!isUnhealthy() || heartbeat.incarnation() > unhealthyIncarnation) {
            left = false;
            changeState(healthyState(heartbeat), now);
        }
    }

    private void keepMissingServices(PeerHeartbeat next, Instant now) {
        for (NodeEntry service : lastHeartbeat.services()) {
            if (!service.announcement().drives().isEmpty() && missing.size() < MAX_MISSING) {
                missing.putIfAbsent(
                        service.announcement().node(), new NodeEntry(service.announcement(), NodeState.DOWN, now));
            }
        }
        next.services().forEach(service -> missing.remove(service.announcement().node()));
    }

    /** Removes services that have been missing for too long, and returns whether there were any. */
    boolean pruneMissingServices(Instant now, Duration pruneAfter) {
        return !missing.isEmpty()
                && missing.values()
                        .removeIf(service ->
                                Duration.between(service.since(), now).compareTo(pruneAfter) >= 0);
    }

    void recordPingResponse(Instant now) {
        answeredAt = now;
    }

    /**
     * Returns the time since the last sign of life. Ping responses count only for a limited time: a peer that answers
     * pings but publishes nothing is not healthy.
     */
    Duration silence(Instant now, GossipTimings timings) {
        Instant limit = receivedAt.plus(timings.grace());
        Instant response = answeredAt.isAfter(limit) ? limit : answeredAt;
        return Duration.between(response.isAfter(receivedAt) ? response : receivedAt, now);
    }

    /** Returns the time since the last heartbeat or response, or since this process began to watch the peer. */
    Duration silenceWhileWatched(Instant now) {
        return watched
                ? Duration.between(answeredAt.isAfter(receivedAt) ? answeredAt : receivedAt, now)
                : Duration.ZERO;
    }

    void setWatched(boolean next, Instant now) {
        if (next) {
            answeredAt = now;
        }
        watched = next;
    }

    boolean isWatched() {
        return watched;
    }

    void suspectByReport(Instant now) {
        hearsay = true;
        markUnhealthy(NodeState.SUSPECT, now);
    }

    boolean isHearsay() {
        return hearsay && !watched;
    }

    /** Returns the time since the last heartbeat, which decides when the peer is forgotten. */
    Duration heartbeatAge(Instant now) {
        return Duration.between(receivedAt, now);
    }

    Duration timeInState(Instant now) {
        return Duration.between(since, now);
    }

    /** Returns whether the pause since the last ping has passed, and if so records a new ping. */
    boolean isPingDue(Instant now, Duration pause) {
        if (!pingedAt.equals(Instant.MIN) && Duration.between(pingedAt, now).compareTo(pause) < 0) {
            return false;
        }
        pingedAt = now;
        return true;
    }

    void markUnhealthy(NodeState next, Instant now) {
        unhealthyIncarnation = Math.max(unhealthyIncarnation, lastHeartbeat.incarnation());
        changeState(next, now);
    }

    /** Excludes a time in which this process did not run from the peer's silence. */
    void excludePause(Duration pause, Instant now) {
        receivedAt = receivedAt.plus(pause);
        answeredAt = answeredAt.plus(pause);
        since = state == NodeState.SUSPECT ? since.plus(pause) : since;
        // A message may have arrived between the end of the pause and this call.
        limitTimesTo(now);
    }

    /** Corrects the times after the clock was set back. */
    void limitTimesTo(Instant now) {
        receivedAt = FailureDetector.earlier(receivedAt, now);
        answeredAt = FailureDetector.earlier(answeredAt, now);
        pingedAt = FailureDetector.earlier(pingedAt, now);
        since = FailureDetector.earlier(since, now);
    }

    FailureReport failureReport() {
        return new FailureReport(lastHeartbeat.peer(), unhealthyIncarnation, isDown());
    }

    /** Returns its services with a state that is not better than that of the peer. */
    List<NodeEntry> services() {
        List<NodeEntry> all = new ArrayList<>(announcedServices());
        all.addAll(missing.values());
        return all;
    }

    private List<NodeEntry> announcedServices() {
        return lastHeartbeat.services().stream()
                .filter(service -> !left || !service.announcement().drives().isEmpty())
                .map(service -> state.isWorseThan(service.state())
                        ? new NodeEntry(service.announcement(), state, since)
                        : service)
                .toList();
    }

    private void changeState(NodeState next, Instant now) {
        if (next != state) {
            state = next;
            since = now;
        }
    }
}
