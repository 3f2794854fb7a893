package dev.anvil.libp2p.gossip;

import dev.anvil.libp2p.transport.TokenBucket;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The router's state of one peer. */
final class PeerState {
    private final GossipLimits limits;
    private final Set<Topic> topics = new HashSet<>();
    private final Map<MessageId, Integer> retransmitted = new HashMap<>();
    private final TokenBucket verifications;
    private boolean writable;
    private int ihaveLists;
    private int acceptedIds;
    private int requestedIds;
    private int violations;
    private long violationsSinceMillis;
    private boolean blocked;

    PeerState(GossipLimits limits, long nowMillis) {
        this.limits = limits;
        this.verifications = new TokenBucket(limits.messagesPerSecond(), nanos(nowMillis));
        this.violationsSinceMillis = nowMillis;
    }

    private static long nanos(long millis) {
        return millis * 1_000_000;
    }

    void subscribed(Topic topic) {
        if (topics.size() < limits.maxTopicsPerPeer()) {
            topics.add(topic);
        }
    }

    void unsubscribed(Topic topic) {
        topics.remove(topic);
    }

    boolean isSubscribed(Topic topic) {
        return topics.contains(topic);
    }

    /** Returns whether a stream to the peer is open. */
    boolean isWritable() {
        return writable;
    }

    void setWritable(boolean value) {
        writable = value;
    }

    boolean tryAcquireVerification(long nowMillis) {
        return verifications.tryTake(1, nanos(nowMillis));
    }

    /** Returns how many ids of one more IHAVE list are processed. */
    int acceptIds(int ids) {
        ihaveLists++;
        if (ihaveLists > limits.maxIhavesPerHeartbeat()) {
            return 0;
        }
        int granted = Math.min(ids, limits.maxIdsPerHeartbeat() - acceptedIds);
        acceptedIds += granted;
        return granted;
    }

    /** Counts a message that the peer requests. Returns whether the limits permit sending it. */
    boolean acceptRequest(MessageId id) {
        requestedIds++;
        return requestedIds <= limits.maxIdsPerHeartbeat()
                && retransmitted.merge(id, 1, Integer::sum) <= limits.maxRetransmissions();
    }

    /** Counts an invalid message. Returns whether the peer has exceeded the limit, after which it is ignored. */
    boolean recordViolation(long nowMillis) {
        if (nowMillis - violationsSinceMillis > limits.seenTime().toMillis()) {
            violations = 0;
            violationsSinceMillis = nowMillis;
        }
        violations++;
        blocked = violations >= limits.maxViolations();
        return blocked;
    }

    boolean isBlocked() {
        return blocked;
    }

    void heartbeat(MessageCache cache) {
        ihaveLists = 0;
        acceptedIds = 0;
        requestedIds = 0;
        retransmitted.keySet().removeIf(id -> cache.find(id).isEmpty());
    }
}
