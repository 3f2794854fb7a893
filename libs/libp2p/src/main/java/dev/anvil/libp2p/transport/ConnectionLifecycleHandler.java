package dev.anvil.libp2p.transport;

import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.tls.PeerCertificateVerifier;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.quic.QuicChannel;
import io.netty.handler.codec.quic.QuicConnectionCloseEvent;
import io.netty.util.AttributeKey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports a connection from the handshake to its loss, for both roles. The channel becomes active when the handshake is
 * complete, including the peer's certificate; the future of {@code connect()} completes earlier and must not be used
 * for that. The close event arrives at once, the close future only after the draining period, so the first of them
 * counts.
 */
final class ConnectionLifecycleHandler extends ChannelInboundHandlerAdapter {
    static final AttributeKey<Connection> CONNECTION =
            AttributeKey.valueOf(ConnectionLifecycleHandler.class, "connection");

    private static final Logger log = LoggerFactory.getLogger(ConnectionLifecycleHandler.class);

    private final boolean dialed;
    private final QuicLimits limits;
    private final InstantSource clock;
    private final ConnectionListener listener;
    private @Nullable ChannelHandlerContext context;
    private @Nullable Connection connection;
    private boolean lost;
    private String closeReason = "timed out or closed";

    ConnectionLifecycleHandler(boolean dialed, QuicLimits limits, InstantSource clock, ConnectionListener listener) {
        this.dialed = dialed;
        this.limits = limits;
        this.clock = clock;
        this.listener = listener;
    }

    /**
     * A handshake may take as long as a dial. The idle timeout alone could be extended without limit by a peer that
     * keeps sending.
     */
    @Override
    public void channelRegistered(ChannelHandlerContext context) {
        this.context = context;
        Duration limit = limits.dialTimeout();
        context.executor()
                .schedule(
                        () -> {
                            if (connection == null) {
                                context.close();
                            }
                        },
                        limit.toMillis(),
                        TimeUnit.MILLISECONDS);
        context.fireChannelRegistered();
    }

    /** Closes the channel after a failed dial, which notifies the peer. The codec does not do it. */
    void abandon() {
        if (context != null) {
            // Deferred, because the codec sends nothing while it processes a packet.
            context.executor().execute(context::close);
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) throws CertificateException, IOException {
        QuicChannel channel = (QuicChannel) context.channel();
        PeerId peer = PeerCertificateVerifier.verifyExceptSelfSignature(
                channel.sslEngine().getSession().getPeerCertificates(), clock.instant());
        InetSocketAddress address = (InetSocketAddress) channel.remoteSocketAddress();
        Connection established =
                new Connection(channel, peer, address, dialed, clock.instant(), limits.negotiationTimeout());
        connection = established;
        channel.attr(CONNECTION).set(established);
        listener.established(established);
        // This runs at once if the channel is closed. A loss that is reported first would leave the connection listed.
        channel.closeFuture().addListener(_ -> lost(channel.isTimedOut() ? "timed out" : closeReason));
        context.fireChannelActive();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof QuicConnectionCloseEvent close) {
            log.debug("{} closed: {}", context.channel().remoteAddress(), close);
            lost("closed by the peer: " + reason(close));
            if (connection == null) {
                // The peer has given up the handshake, so its permit is released at once.
                context.close();
            }
        }
        context.fireUserEventTriggered(event);
    }

    private static String reason(QuicConnectionCloseEvent close) {
        byte @Nullable [] reason = close.reason();
        return reason == null ? "error " + close.error() : new String(reason, StandardCharsets.UTF_8);
    }

    private void lost(String reason) {
        Connection established = connection;
        if (established != null && !lost) {
            lost = true;
            listener.lost(established, reason);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        log.debug("Connection with {} closed after a failure", context.channel().remoteAddress(), cause);
        closeReason = String.valueOf(cause.getMessage());
        context.close();
    }
}
