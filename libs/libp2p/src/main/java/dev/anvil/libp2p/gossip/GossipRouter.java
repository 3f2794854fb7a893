package dev.anvil.libp2p.gossip;

import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.wire.pb.ControlMessage;
import dev.anvil.libp2p.wire.pb.PublishedMessage;
import dev.anvil.libp2p.wire.pb.Rpc;
import dev.anvil.libp2p.wire.pb.SubscriptionMessage;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The gossipsub protocol as a state machine without I/O: peers, frames and heartbeats go in, frames and messages come
 * out. Not thread-safe.
 *
 * <p>An incoming message must pass these checks, the cheap ones first: it is complete, has a subscribed topic, is not
 * too large, was not sent by this host, is new, is within the peer's rate, carries a valid signature of its author, and
 * is accepted by the validator. An id counts as seen only after the signature was verified; otherwise a forged message
 * could suppress the real one.
 */
final class GossipRouter {
    private static final int MAX_SUBSCRIPTIONS_PER_FRAME = 1000;
    private static final int MAX_GRAFTS_PER_FRAME = 1000;

    private final PeerId self;
    private final GossipSettings settings;
    private final RpcSender sender;
    private final Consumer<GossipMessage> deliveries;
    private final GossipCounts counts;
    private final InstantSource clock;
    private final Peers peers;
    private final SeenMessages seen;
    private final MessageCache cache;
    private final Mesh mesh;
    private final LazyGossip lazyGossip;
    private final Map<Topic, MessageValidator> validators = new HashMap<>();

    GossipRouter(
            PeerId self,
            GossipSettings settings,
            RpcSender sender,
            Consumer<GossipMessage> deliveries,
            GossipCounts counts,
            InstantSource clock,
            RandomGenerator random) {
        this.self = self;
        this.settings = settings;
        this.sender = sender;
        this.deliveries = deliveries;
        this.counts = counts;
        this.clock = clock;
        this.peers = new Peers(random);
        this.seen =
                new SeenMessages(settings.limits().seenTime(), settings.limits().maxSeen());
        this.cache = new MessageCache(settings.limits());
        this.mesh = new Mesh(peers, sender, counts);
        this.lazyGossip = new LazyGossip(settings, peers, sender, counts, seen, cache, random);
    }

    void connected(PeerId peer) {
        peers.add(peer, new PeerState(settings.limits(), clock.millis()));
    }

    /** Called when the stream to a peer is open. The first frame contains this host's subscriptions. */
    void writable(PeerId peer) {
        connected(peer);
        peers.find(peer).ifPresent(state -> state.setWritable(true));
        announce(List.of(peer), mesh.topics());
        mesh.topics().forEach(topic -> mesh.fill(topic, clock.millis()));
    }

    void unwritable(PeerId peer) {
        peers.find(peer).ifPresent(state -> state.setWritable(false));
        mesh.forget(peer);
    }

    void disconnected(PeerId peer) {
        mesh.forget(peer);
        peers.remove(peer);
    }

    void subscribe(Topic topic, MessageValidator validator) {
        if (validators.putIfAbsent(topic, validator) != null) {
            throw new IllegalStateException("Topic " + topic + " is subscribed to already");
        }
        announce(peers.writable(), Set.of(topic));
        mesh.join(topic, clock.millis());
    }

    private void announce(Collection<PeerId> to, Set<Topic> topics) {
        if (to.isEmpty() || topics.isEmpty()) {
            return;
        }
        Rpc.Builder rpc = Rpc.newBuilder();
        for (Topic topic : topics) {
            rpc.addSubscriptions(
                    SubscriptionMessage.newBuilder().setSubscribe(true).setTopic(topic.name()));
        }
        sender.send(to, rpc.build());
    }

    /** Sends a message of this host to all subscribers, not only to the mesh. */
    void publish(PublishedMessage message) {
        Topic topic = new Topic(message.getTopic());
        remember(message);
        counts.count(GossipMetric.PUBLISHED);
        sender.send(
                peers.subscribers(topic, _ -> true),
                Rpc.newBuilder().addPublish(message).build());
    }

    private void remember(PublishedMessage message) {
        MessageId id = MessageId.of(message);
        seen.add(id, clock.millis());
        cache.add(id, message);
    }

    void received(PeerId peer, Rpc rpc) {
        PeerState state = peers.find(peer).orElse(null);
        if (state == null || state.isBlocked()) {
            return;
        }
        rpc.getSubscriptionsList().stream()
                .limit(MAX_SUBSCRIPTIONS_PER_FRAME)
                .filter(subscription -> Topic.isValid(subscription.getTopic()))
                .forEach(subscription -> handleSubscription(peer, state, subscription));
        for (PublishedMessage message : rpc.getPublishList()) {
            handleMessage(peer, state, message);
        }
        if (rpc.hasControl()) {
            handleControl(peer, state, rpc.getControl());
        }
    }

    private void handleSubscription(PeerId peer, PeerState state, SubscriptionMessage subscription) {
        Topic topic = new Topic(subscription.getTopic());
        if (subscription.getSubscribe()) {
            state.subscribed(topic);
            mesh.fill(topic, clock.millis());
        } else {
            state.unsubscribed(topic);
            mesh.unsubscribed(topic, peer);
        }
    }

    private void handleMessage(PeerId via, PeerState state, PublishedMessage message) {
        if (state.isBlocked()) {
            return;
        }
        if (!MessageSignatures.isComplete(message)) {
            recordViolation(via, state, GossipMetric.DROPPED_MALFORMED);
            return;
        }
        Topic topic = new Topic(message.getTopic());
        MessageValidator validator = validators.get(topic);
        if (validator == null) {
            counts.count(GossipMetric.DROPPED_NOT_SUBSCRIBED);
        } else if (message.getData().size() > settings.limits().maxMessageBytes()) {
            recordViolation(via, state, GossipMetric.DROPPED_OVERSIZED);
        } else if (seen.contains(MessageId.of(message))) {
            counts.count(GossipMetric.DUPLICATE);
        } else if (!state.tryAcquireVerification(clock.millis())) {
            counts.count(GossipMetric.DROPPED_OVER_RATE);
        } else {
            MessageSignatures.author(message)
                    .ifPresentOrElse(
                            author -> handleVerified(via, state, author, topic, validator, message),
                            () -> recordViolation(via, state, GossipMetric.DROPPED_INVALID_SIGNATURE));
        }
    }

    private void handleVerified(
            PeerId via,
            PeerState state,
            PeerId author,
            Topic topic,
            MessageValidator validator,
            PublishedMessage message) {
        if (author.equals(self)) {
            // A message of this host from before a restart, or older than the seen time.
            counts.count(GossipMetric.DUPLICATE);
            return;
        }
        GossipMessage gossipMessage =
                new GossipMessage(topic, author, via, message.getData().toByteArray());
        switch (validator.validate(gossipMessage)) {
            case ACCEPT -> {
                remember(message);
                deliveries.accept(gossipMessage);
                forward(via, author, topic, message);
            }
            case IGNORE -> {
                seen.add(MessageId.of(message), clock.millis());
                counts.count(GossipMetric.DROPPED_IGNORED);
            }
            case REJECT -> {
                seen.add(MessageId.of(message), clock.millis());
                recordViolation(via, state, GossipMetric.DROPPED_REJECTED);
            }
        }
    }

    private void forward(PeerId via, PeerId author, Topic topic, PublishedMessage message) {
        List<PeerId> receivers = mesh.of(topic).stream()
                .filter(peer -> !peer.equals(via) && !peer.equals(author))
                .toList();
        if (!receivers.isEmpty()) {
            counts.count(GossipMetric.FORWARDED);
            sender.send(receivers, Rpc.newBuilder().addPublish(message).build());
        }
    }

    private void recordViolation(PeerId peer, PeerState state, GossipMetric metric) {
        counts.count(metric);
        if (state.recordViolation(clock.millis())) {
            counts.count(GossipMetric.PEER_SHUT_OUT);
            sender.block(peer);
        }
    }

    /** Called for a frame that could not be parsed. */
    void malformed(PeerId peer) {
        peers.find(peer)
                .filter(state -> !state.isBlocked())
                .ifPresent(state -> recordViolation(peer, state, GossipMetric.DROPPED_MALFORMED));
    }

    private void handleControl(PeerId peer, PeerState state, ControlMessage control) {
        long now = clock.millis();
        control.getGraftList().stream()
                .limit(MAX_GRAFTS_PER_FRAME)
                .filter(graft -> Topic.isValid(graft.getTopic()))
                .forEach(graft -> mesh.grafted(new Topic(graft.getTopic()), peer, now));
        control.getPruneList().stream()
                .limit(MAX_GRAFTS_PER_FRAME)
                .filter(prune -> Topic.isValid(prune.getTopic()))
                .forEach(prune -> mesh.pruned(new Topic(prune.getTopic()), peer, backoff(prune.getBackoff()), now));
        lazyGossip.handleIhave(peer, state, control.getIhaveList(), validators.keySet(), now);
        lazyGossip.handleIwant(peer, state, control.getIwantList());
    }

    /** The field is unsigned on the wire, so large values appear negative. */
    private static Duration backoff(long seconds) {
        return Long.compareUnsigned(seconds, GraftBackoffs.MAX.toSeconds()) > 0
                ? GraftBackoffs.MAX
                : Duration.ofSeconds(seconds);
    }

    void heartbeat() {
        long now = clock.millis();
        seen.expire(now);
        mesh.heartbeat(now);
        for (Topic topic : mesh.topics()) {
            lazyGossip.announceMessages(topic, mesh.of(topic));
        }
        lazyGossip.heartbeat(now);
        peers.states().forEach(state -> state.heartbeat(cache));
    }

    Set<PeerId> subscribersOf(Topic topic) {
        return Set.copyOf(peers.subscribers(topic, _ -> true));
    }

    Set<PeerId> meshOf(Topic topic) {
        return Set.copyOf(mesh.of(topic));
    }

    /** Returns the size of the state that peers can cause, for tests of the limits. */
    long stateSize() {
        return seen.size() + cache.bytes() + mesh.backoffs();
    }
}
