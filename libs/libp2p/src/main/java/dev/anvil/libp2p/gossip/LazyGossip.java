package dev.anvil.libp2p.gossip;

import com.google.protobuf.ByteString;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.wire.pb.ControlMessage;
import dev.anvil.libp2p.wire.pb.IHaveMessage;
import dev.anvil.libp2p.wire.pb.IWantMessage;
import dev.anvil.libp2p.wire.pb.PublishedMessage;
import dev.anvil.libp2p.wire.pb.Rpc;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Advertises recent messages to peers outside the mesh (IHAVE), sends those that they request (IWANT), and requests
 * those that this host lacks.
 */
final class LazyGossip {
    /** While a request for a message is pending at one peer, no other peer is asked for it. */
    private static final long REQUEST_TIMEOUT_MILLIS = 3000;

    private static final int MAX_PENDING_REQUESTS = 20_000;
    /** Longer ids are invalid: an id consists of a peer id and a sequence number. */
    private static final int MAX_ID_BYTES = 128;

    /** The least number of other peers that messages are advertised to (D_lazy), and the least share of them. */
    private static final int MIN_RECEIVERS = 6;

    private static final double MIN_SHARE = 0.25;

    private static final int MAX_REPLY_BYTES = 256 << 10;

    private final GossipSettings settings;
    private final Peers peers;
    private final RpcSender sender;
    private final GossipCounts counts;
    private final SeenMessages seen;
    private final MessageCache cache;
    private final RandomGenerator random;
    private final Map<MessageId, Long> requested = new LinkedHashMap<>();

    LazyGossip(
            GossipSettings settings,
            Peers peers,
            RpcSender sender,
            GossipCounts counts,
            SeenMessages seen,
            MessageCache cache,
            RandomGenerator random) {
        this.settings = settings;
        this.peers = peers;
        this.sender = sender;
        this.counts = counts;
        this.seen = seen;
        this.cache = cache;
        this.random = random;
    }

    /** Advertises messages to some of the subscribers outside the mesh. */
    void announceMessages(Topic topic, Set<PeerId> mesh) {
        List<MessageId> ids = cache.recent(topic);
        if (ids.isEmpty()) {
            return;
        }
        List<PeerId> others = peers.subscribers(topic, peer -> !mesh.contains(peer));
        int share = (int) (others.size() * MIN_SHARE);
        int count = Math.min(others.size(), Math.max(MIN_RECEIVERS, share));
        if (count == 0) {
            return;
        }
        Collections.shuffle(ids, Random.from(random));
        IHaveMessage.Builder list = IHaveMessage.newBuilder().setTopic(topic.name());
        ids.stream().limit(settings.limits().maxIdsPerHeartbeat()).forEach(id -> list.addMessageIds(id.bytes()));
        counts.count(GossipMetric.IHAVE_SENT);
        sender.send(
                others.subList(0, count), control(ControlMessage.newBuilder().addIhave(list)));
    }

    private static Rpc control(ControlMessage.Builder control) {
        return Rpc.newBuilder().setControl(control).build();
    }

    /** Requests the advertised messages that this host lacks. */
    void handleIhave(PeerId peer, PeerState state, List<IHaveMessage> lists, Set<Topic> topics, long nowMillis) {
        Set<MessageId> wanted = new LinkedHashSet<>();
        for (IHaveMessage list : lists) {
            counts.count(GossipMetric.IHAVE_RECEIVED);
            int accepted = state.acceptIds(list.getMessageIdsCount());
            if (!Topic.isValid(list.getTopic()) || !topics.contains(new Topic(list.getTopic()))) {
                continue;
            }
            for (ByteString bytes : list.getMessageIdsList().subList(0, accepted)) {
                MessageId id = new MessageId(bytes);
                if (bytes.size() <= MAX_ID_BYTES && !seen.contains(id) && tryRequest(id, nowMillis)) {
                    wanted.add(id);
                }
            }
        }
        if (!wanted.isEmpty()) {
            counts.count(GossipMetric.IWANT_SENT);
            IWantMessage.Builder want = IWantMessage.newBuilder();
            wanted.forEach(id -> want.addMessageIds(id.bytes()));
            sender.send(List.of(peer), control(ControlMessage.newBuilder().addIwant(want)));
        }
    }

    private boolean tryRequest(MessageId id, long nowMillis) {
        Long requestedAt = requested.get(id);
        if (requestedAt != null && nowMillis - requestedAt < REQUEST_TIMEOUT_MILLIS) {
            return false;
        }
        if (requestedAt == null && requested.size() >= MAX_PENDING_REQUESTS) {
            return false;
        }
        requested.remove(id);
        requested.put(id, nowMillis);
        return true;
    }

    /** Sends the requested messages that are still in the history. */
    void handleIwant(PeerId peer, PeerState state, List<IWantMessage> lists) {
        Rpc.Builder reply = Rpc.newBuilder();
        int bytes = 0;
        for (IWantMessage list : lists) {
            counts.count(GossipMetric.IWANT_RECEIVED);
            for (ByteString idBytes : list.getMessageIdsList()) {
                MessageId id = new MessageId(idBytes);
                PublishedMessage message = cache.find(id).orElse(null);
                if (message == null || !state.acceptRequest(id)) {
                    continue;
                }
                if (bytes > 0 && bytes + message.getSerializedSize() > MAX_REPLY_BYTES) {
                    sender.send(List.of(peer), reply.build());
                    reply.clear();
                    bytes = 0;
                }
                reply.addPublish(message);
                bytes += message.getSerializedSize();
            }
        }
        if (bytes > 0) {
            sender.send(List.of(peer), reply.build());
        }
    }

    void heartbeat(long nowMillis) {
        cache.shift();
        Iterator<Long> times = requested.values().iterator();
        while (times.hasNext() && times.next() <= nowMillis - REQUEST_TIMEOUT_MILLIS) {
            times.remove();
        }
    }
}
