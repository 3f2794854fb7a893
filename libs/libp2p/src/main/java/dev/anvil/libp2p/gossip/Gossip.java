package dev.anvil.libp2p.gossip;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.anvil.libp2p.host.EventThread;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.host.PeerListener;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.transport.Connection;
import dev.anvil.libp2p.wire.FrameDecoder;
import dev.anvil.libp2p.wire.pb.PublishedMessage;
import dev.anvil.libp2p.wire.pb.Rpc;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.quic.QuicStreamChannel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes and receives messages by gossipsub, over the connections of a host. */
public final class Gossip implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Gossip.class);

    static final List<String> PROTOCOLS = List.of("/meshsub/1.1.0", "/meshsub/1.0.0");

    /** A peer uses one stream; a second one may be opened before this side has noticed the end of the first. */
    private static final int MAX_STREAMS = 2;

    private static final Duration HEARTBEAT = Duration.ofSeconds(1);

    private final Host host;
    private final GossipSettings settings;
    private final GossipCounts counts = new GossipCounts();
    private final EventThread thread = new EventThread("libp2p-gossip");
    private final OutboundStreams outbound;
    private final GossipRouter router;
    private final FrameBudget budget;
    private final Map<Topic, SubscriberQueue> subscriptions = new ConcurrentHashMap<>();
    private final Set<PeerId> admitted = ConcurrentHashMap.newKeySet();
    private final Map<PeerId, Set<ChannelHandlerContext>> inbound = new ConcurrentHashMap<>();
    /** Never repeats, not even after a restart: it starts with the current time in nanoseconds. */
    private final AtomicLong sequence;

    private Gossip(Host host, GossipSettings settings, InstantSource clock) {
        this.host = host;
        this.settings = settings;
        this.sequence = new AtomicLong(TimeUnit.MILLISECONDS.toNanos(clock.millis()));
        this.budget = new FrameBudget(settings.limits().inboundBytes());
        this.outbound = new OutboundStreams(
                host,
                PROTOCOLS,
                settings.limits(),
                counts,
                thread,
                peer -> router().writable(peer),
                peer -> router().unwritable(peer));
        this.router = new GossipRouter(
                host.peerId(), settings, outbound, this::deliver, counts, clock, RandomGenerator.getDefault());
    }

    /** Starts gossipsub on a host. Call it before the host starts to listen. */
    public static Gossip startOn(Host host, GossipSettings settings) {
        Gossip gossip = new Gossip(host, settings, InstantSource.system());
        gossip.start();
        return gossip;
    }

    private void start() {
        for (String protocol : PROTOCOLS) {
            host.addStreamHandler(protocol, MAX_STREAMS, (connection, _, stream) -> accept(connection, stream));
        }
        host.addListener(new PeerListener() {
            @Override
            public void connected(PeerId peer) {
                thread.run(() -> Gossip.this.connected(peer));
            }

            @Override
            public void disconnected(PeerId peer, String reason) {
                thread.run(() -> Gossip.this.disconnected(peer));
            }
        });
        host.peers().forEach(peer -> thread.run(() -> connected(peer)));
        thread.every(HEARTBEAT, this::heartbeat);
    }

    private GossipRouter router() {
        return router;
    }

    private boolean isAdmitted(PeerId peer) {
        return settings.openToAll() || admitted.contains(peer);
    }

    private void connected(PeerId peer) {
        if (isAdmitted(peer)) {
            router.connected(peer);
            outbound.open(peer);
        }
    }

    private void disconnected(PeerId peer) {
        // The peer may be connected again already. Then its state is still valid, and another event follows.
        if (host.connectionTo(peer).isEmpty()) {
            outbound.drop(peer);
            router.disconnected(peer);
        }
    }

    private void heartbeat() {
        router.heartbeat();
        host.peers().stream().filter(this::isAdmitted).forEach(outbound::open);
    }

    private void accept(Connection connection, QuicStreamChannel stream) {
        PeerId peer = connection.peer();
        ThrottledFrameReader frames = new ThrottledFrameReader(
                settings.limits(),
                budget,
                isAdmitted(peer),
                (frame, handled) -> thread.run(() -> {
                    try {
                        received(peer, frame);
                    } finally {
                        handled.run();
                    }
                }));
        stream.pipeline()
                .addLast(
                        new PausedReadFilter(),
                        new FrameDecoder(settings.limits().maxFrameBytes()),
                        frames);
        if (!settings.openToAll()) {
            registerInbound(peer, stream.pipeline().context(frames));
        }
    }

    /** Registers the stream, so that reading resumes when the peer is admitted. */
    private void registerInbound(PeerId peer, ChannelHandlerContext stream) {
        inbound.computeIfAbsent(peer, _ -> ConcurrentHashMap.newKeySet()).add(stream);
        stream.channel()
                .closeFuture()
                .addListener(_ -> inbound.computeIfPresent(peer, (_, streams) -> {
                    streams.remove(stream);
                    return streams.isEmpty() ? null : streams;
                }));
        if (isAdmitted(peer)) {
            resumeReading(stream);
        }
    }

    private static void resumeReading(ChannelHandlerContext stream) {
        stream.executor().execute(() -> ((ThrottledFrameReader) stream.handler()).admit(stream));
    }

    private void received(PeerId peer, byte[] frame) {
        if (!isAdmitted(peer) || host.connectionTo(peer).isEmpty()) {
            return;
        }
        // Frames can arrive before the event that reports the connection.
        router.connected(peer);
        try {
            router.received(peer, Rpc.parseFrom(frame));
        } catch (InvalidProtocolBufferException e) {
            log.debug("Invalid gossip frame from {}: {}", peer, e.getMessage());
            router.malformed(peer);
        }
    }

    private void deliver(GossipMessage message) {
        SubscriberQueue subscription = subscriptions.get(message.topic());
        if (subscription != null) {
            subscription.offer(message);
        }
    }

    /**
     * Admits a peer, if the settings demand admission. Before that, nothing is sent to the peer and nothing is read
     * from it.
     */
    public void admit(PeerId peer) {
        host.trust(peer);
        admitted.add(peer);
        inbound.getOrDefault(peer, Set.of()).forEach(Gossip::resumeReading);
        thread.run(() -> connected(peer));
    }

    /** Revokes the admission. */
    public void revoke(PeerId peer) {
        admitted.remove(peer);
        inbound.getOrDefault(peer, Set.of()).forEach(ChannelHandlerContext::close);
        thread.run(() -> {
            outbound.drop(peer);
            router.disconnected(peer);
        });
    }

    /** Delivers the messages of a topic that the validator accepts. */
    public void subscribe(Topic topic, MessageValidator validator, Subscriber subscriber) throws InterruptedException {
        thread.call(() -> {
            router.subscribe(topic, validator);
            subscriptions.put(
                    topic,
                    new SubscriberQueue(topic, subscriber, settings.limits().subscriberQueue(), counts));
            return true;
        });
    }

    /** Signs and sends a message. Returns when it is queued for the connected peers, not when they have received it. */
    public void publish(Topic topic, byte[] data) throws InterruptedException {
        int max = settings.limits().maxMessageBytes();
        if (data.length > max) {
            throw new IllegalArgumentException("A message of " + data.length + " bytes; the limit is " + max);
        }
        PublishedMessage message = MessageSignatures.sign(host.key(), topic, sequence.incrementAndGet(), data);
        thread.call(() -> {
            router.publish(message);
            return true;
        });
    }

    /** Returns the peers in the mesh of a topic. */
    public Set<PeerId> meshOf(Topic topic) throws InterruptedException {
        return thread.call(() -> router.meshOf(topic));
    }

    /** Returns the peers whose subscription has arrived, and to which a stream is open. */
    public Set<PeerId> subscribersOf(Topic topic) throws InterruptedException {
        return thread.call(() -> router.subscribersOf(topic));
    }

    /** Returns the threads of the router and of the subscribers, for monitoring. */
    public Stream<EventThread> threads() {
        return Stream.concat(Stream.of(thread), subscriptions.values().stream().map(SubscriberQueue::thread));
    }

    public GossipCounts counts() {
        return counts;
    }

    /** Returns the size of the received frames that are not processed yet. */
    long inboundBytes() {
        return budget.used();
    }

    @Override
    public void close() {
        thread.close();
        subscriptions.values().forEach(SubscriberQueue::close);
    }
}
