package dev.anvil.libp2p.transport;

import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.multistream.ProtocolProposer;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.quic.QuicChannel;
import io.netty.handler.codec.quic.QuicStreamChannel;
import io.netty.handler.codec.quic.QuicStreamType;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** A QUIC connection to a peer that has proved its id. */
public final class Connection {
    /**
     * Connections are not closed before this age. An earlier close would be encrypted with keys that the peer may have
     * discarded already, and the peer would wait for the idle timeout.
     */
    private static final Duration MIN_AGE_TO_CLOSE = Duration.ofMillis(250);

    private final QuicChannel channel;
    private final PeerId peer;
    private final InetSocketAddress remoteAddress;
    private final boolean dialed;
    private final Instant established;
    private final Duration negotiationTimeout;
    private final Map<String, Integer> inboundStreams = new HashMap<>();
    private final long establishedNanos = System.nanoTime();
    private final StrangerThrottle throttle;
    private final AtomicBoolean trusted = new AtomicBoolean();
    private volatile boolean closing;

    Connection(
            QuicChannel channel,
            PeerId peer,
            InetSocketAddress remoteAddress,
            boolean dialed,
            Instant established,
            Duration negotiationTimeout) {
        this.channel = channel;
        this.peer = peer;
        this.remoteAddress = remoteAddress;
        this.dialed = dialed;
        this.established = established;
        this.negotiationTimeout = negotiationTimeout;
        this.throttle = channel.parent().pipeline().get(StrangerThrottle.class);
    }

    public PeerId peer() {
        return peer;
    }

    public InetSocketAddress remoteAddress() {
        return remoteAddress;
    }

    /** Returns whether this side dialed. */
    public boolean dialed() {
        return dialed;
    }

    public Instant established() {
        return established;
    }

    public boolean isOpen() {
        return !closing && channel.isActive();
    }

    /** Exempts this connection from the limit on the time that its socket spends on strangers. */
    public void trust() {
        if (trusted.compareAndSet(false, true) && !channel.eventLoop().isShuttingDown()) {
            channel.eventLoop().execute(() -> {
                throttle.trust(remoteAddress);
                channel.closeFuture().addListener(_ -> throttle.trustedConnectionClosed(remoteAddress));
            });
        }
    }

    public boolean isTrusted() {
        return trusted.get();
    }

    /** Opens a stream for the first of the protocols that the peer supports. */
    public CompletableFuture<QuicStreamChannel> openStream(List<String> protocols, StreamHandler handler) {
        if (closing) {
            return CompletableFuture.failedFuture(new ClosedChannelException());
        }
        CompletableFuture<QuicStreamChannel> opened = new CompletableFuture<>();
        channel.createStream(QuicStreamType.BIDIRECTIONAL, new ChannelInitializer<QuicStreamChannel>() {
                    @Override
                    protected void initChannel(QuicStreamChannel stream) {
                        stream.config().setAllowHalfClosure(true);
                        stream.pipeline()
                                .addLast(new ProtocolProposer(
                                        protocols,
                                        negotiationTimeout,
                                        protocol -> {
                                            handler.open(Connection.this, protocol, stream);
                                            opened.complete(stream);
                                        },
                                        opened::completeExceptionally));
                    }
                })
                .addListener(created -> {
                    if (!created.isSuccess()) {
                        opened.completeExceptionally(new IOException("No stream to " + peer, created.cause()));
                    }
                });
        return opened;
    }

    /** Counts an inbound stream of a protocol. Returns false at the limit. Call it on the event loop only. */
    boolean admitStream(String protocol, int limit) {
        int open = inboundStreams.getOrDefault(protocol, 0);
        if (open >= limit) {
            return false;
        }
        inboundStreams.put(protocol, open + 1);
        return true;
    }

    void streamClosed(String protocol) {
        inboundStreams.computeIfPresent(protocol, (_, open) -> open == 1 ? null : open - 1);
    }

    /**
     * Closes the connection and sends the reason to the peer. No new streams are accepted. The future completes when
     * the peer can have received the reason.
     */
    public CompletableFuture<Void> close(String reason) {
        closing = true;
        if (channel.eventLoop().isShuttingDown()) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> closed = new CompletableFuture<>();
        long wait = MIN_AGE_TO_CLOSE.toNanos() - (System.nanoTime() - establishedNanos);
        channel.eventLoop().schedule(() -> closeNow(reason, closed), Math.max(0, wait), TimeUnit.NANOSECONDS);
        return closed;
    }

    private void closeNow(String reason, CompletableFuture<Void> closed) {
        channel.close(true, 0, Unpooled.wrappedBuffer(reason.getBytes(StandardCharsets.UTF_8)))
                .addListener(_ -> closed.complete(null));
    }

    @Override
    public String toString() {
        return (dialed ? "to " : "from ") + peer + " at " + remoteAddress;
    }
}
