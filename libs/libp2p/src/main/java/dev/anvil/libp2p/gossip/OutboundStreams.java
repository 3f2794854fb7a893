package dev.anvil.libp2p.gossip;

import dev.anvil.libp2p.host.EventThread;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.multistream.NoCommonProtocolException;
import dev.anvil.libp2p.transport.Connection;
import dev.anvil.libp2p.wire.FrameEncoder;
import dev.anvil.libp2p.wire.pb.Rpc;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.quic.QuicStreamChannel;
import io.netty.util.ReferenceCountUtil;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The streams to peers: opened when a peer connects, opened again when one is lost. Used on the router's thread only.
 */
final class OutboundStreams implements RpcSender {
    private static final Logger log = LoggerFactory.getLogger(OutboundStreams.class);

    private final Host host;
    private final List<String> protocols;
    private final GossipLimits limits;
    private final GossipCounts counts;
    private final EventThread thread;
    private final Map<PeerId, OutboundStream> streams = new HashMap<>();
    /**
     * The connections on which a stream is being opened. An attempt on a lost connection may never complete, so it must
     * not prevent an attempt on the next connection.
     */
    private final Map<PeerId, Connection> opening = new HashMap<>();
    /** Connected peers that do not support gossipsub. */
    private final Set<PeerId> unsupported = new HashSet<>();

    private final Consumer<PeerId> onWritable;
    private final Consumer<PeerId> onUnwritable;

    OutboundStreams(
            Host host,
            List<String> protocols,
            GossipLimits limits,
            GossipCounts counts,
            EventThread thread,
            Consumer<PeerId> onWritable,
            Consumer<PeerId> onUnwritable) {
        this.host = host;
        this.protocols = protocols;
        this.limits = limits;
        this.counts = counts;
        this.thread = thread;
        this.onWritable = onWritable;
        this.onUnwritable = onUnwritable;
    }

    /** Opens a stream unless one is open or the peer does not support gossipsub. */
    void open(PeerId peer) {
        if (streams.containsKey(peer) || unsupported.contains(peer)) {
            return;
        }
        Connection connection = host.connectionTo(peer).orElse(null);
        if (connection == null || opening.get(peer) == connection) {
            return;
        }
        opening.put(peer, connection);
        connection
                .openStream(protocols, (_, _, stream) -> stream.pipeline().addLast(new UnexpectedDataHandler()))
                .whenComplete((stream, failure) -> thread.run(() -> opened(connection, stream, failure)));
    }

    private void opened(Connection connection, @Nullable QuicStreamChannel stream, @Nullable Throwable failure) {
        PeerId peer = connection.peer();
        boolean wanted = opening.remove(peer, connection);
        if (stream == null) {
            failed(peer, failure);
            return;
        }
        if (!wanted || !stream.isActive() || host.connectionTo(peer).isEmpty()) {
            stream.close();
            return;
        }
        streams.put(peer, new OutboundStream(stream, limits.outboundBytesPerPeer()));
        stream.closeFuture().addListener(closed -> thread.run(() -> closed(peer, stream)));
        onWritable.accept(peer);
    }

    private void failed(PeerId peer, @Nullable Throwable failure) {
        log.debug("No gossip stream to {}: {}", peer, String.valueOf(failure));
        Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
        for (; cause != null; cause = cause.getCause()) {
            if (cause instanceof NoCommonProtocolException) {
                unsupported.add(peer);
            }
        }
    }

    private void closed(PeerId peer, QuicStreamChannel stream) {
        OutboundStream known = streams.get(peer);
        if (known != null && known.usesChannel(stream)) {
            streams.remove(peer);
            onUnwritable.accept(peer);
            open(peer);
        }
    }

    void drop(PeerId peer) {
        unsupported.remove(peer);
        opening.remove(peer);
        OutboundStream stream = streams.remove(peer);
        if (stream != null) {
            stream.close();
        }
    }

    @Override
    public void send(Collection<PeerId> peers, Rpc rpc) {
        byte[] body = rpc.toByteArray();
        for (PeerId peer : peers) {
            OutboundStream stream = streams.get(peer);
            if (stream != null && !stream.offer(body)) {
                counts.count(GossipMetric.DROPPED_SLOW_PEER);
            }
        }
    }

    @Override
    public void block(PeerId peer) {
        log.warn("Too many invalid messages from {}; blocked for {}", peer, limits.blockTime());
        host.refuse(peer, limits.blockTime(), "too many invalid messages");
    }

    /** The stream to one peer. Limits the bytes that are queued; more frames are rejected. */
    private static final class OutboundStream {
        private final QuicStreamChannel stream;
        private final int maxQueuedBytes;
        private final AtomicLong queuedBytes = new AtomicLong();

        OutboundStream(QuicStreamChannel stream, int maxQueuedBytes) {
            this.stream = stream;
            this.maxQueuedBytes = maxQueuedBytes;
        }

        /** Returns false if the queue is full. */
        boolean offer(byte[] body) {
            if (stream.eventLoop().isShuttingDown()) {
                return false;
            }
            if (queuedBytes.addAndGet(body.length) > maxQueuedBytes) {
                queuedBytes.addAndGet(-body.length);
                return false;
            }
            stream.writeAndFlush(FrameEncoder.of(stream.alloc(), body))
                    .addListener(_ -> queuedBytes.addAndGet(-body.length));
            return true;
        }

        boolean usesChannel(QuicStreamChannel channel) {
            return stream == channel;
        }

        void close() {
            stream.close();
        }
    }

    /**
     * The inbound side of a stream to a peer. gossipsub does not use it, so the stream is closed if the peer sends
     * anything.
     */
    private static final class UnexpectedDataHandler extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            ReferenceCountUtil.release(bytes);
            context.close();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
