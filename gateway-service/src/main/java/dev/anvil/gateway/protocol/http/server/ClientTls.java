package dev.anvil.gateway.protocol.http.server;

import dev.anvil.runtime.tls.PublicTlsBundleName;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/**
 * TLS of both ports. New connections use renewed files. Clients that offer both HTTP/1.1 and HTTP/2 get HTTP/1.1,
 * which is faster for S3; gRPC clients offer only HTTP/2.
 */
final class ClientTls {
    /** Half of the processors remain for requests during a flood of handshakes. */
    private final HandshakeThreads threads = new HandshakeThreads(
            "client-handshakes", Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

    private final boolean localPlaintext;
    private volatile @Nullable SslContext latest;

    private ClientTls(boolean localPlaintext) {
        this.localPlaintext = localPlaintext;
    }

    /** @param localPlaintext whether programs on this machine may connect without TLS */
    static ClientTls of(SslBundles bundles, boolean localPlaintext) {
        ClientTls tls = new ClientTls(localPlaintext);
        if (bundles.getBundleNames().contains(PublicTlsBundleName.BUNDLE)) {
            tls.renew(bundles.getBundle(PublicTlsBundleName.BUNDLE));
            bundles.addBundleUpdateHandler(PublicTlsBundleName.BUNDLE, tls::renew);
        }
        return tls;
    }

    private void renew(SslBundle bundle) {
        try {
            latest = SslContextBuilder.forServer(bundle.getManagers().getKeyManagerFactory())
                    .sslProvider(SslProvider.JDK)
                    .applicationProtocolConfig(new ApplicationProtocolConfig(
                            Protocol.ALPN,
                            SelectorFailureBehavior.NO_ADVERTISE,
                            SelectedListenerFailureBehavior.ACCEPT,
                            ApplicationProtocolNames.HTTP_1_1,
                            ApplicationProtocolNames.HTTP_2))
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("invalid certificate of the public ports", e);
        }
    }

    boolean isEnabled() {
        return latest != null;
    }

    /**
     * Returns whether a client of the shared port may do without TLS although it is enabled. A port on all interfaces
     * trusts only loopback: a container's port forwarder can have the container's address.
     */
    boolean allowsPlaintext(Channel client) {
        return localPlaintext
                && client.remoteAddress() instanceof InetSocketAddress remote
                && client.parent().localAddress() instanceof InetSocketAddress listening
                && (remote.getAddress().isLoopbackAddress()
                        || remote.getAddress().equals(listening.getAddress()));
    }

    /** The handshake is not computed on the event loop, which also serves the connections of other nodes. */
    SslHandler newHandler(Channel client) {
        Handler handler = new Handler(Objects.requireNonNull(latest).newEngine(client.alloc()), threads.of(client));
        // The connection has a deadline already, which leaves time for the queue of a burst.
        handler.setHandshakeTimeoutMillis(0);
        return handler;
    }

    static final class Handler extends SslHandler {
        /** The buffer of a record, which has its full size however short the record is. */
        static final int RECORD_BYTES = 20 << 10;

        private static final int MAX_UNSENT_REPLIES = 8;

        private boolean sendsData;
        private int unsentReplies;

        private Handler(SSLEngine engine, Executor handshakes) {
            super(engine, handshakes);
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) throws Exception {
            context.pipeline().addBefore(context.name(), "tls-replies", new ReplyLimiter());
            super.handlerAdded(context);
        }

        @Override
        public void flush(ChannelHandlerContext context) throws Exception {
            boolean nested = sendsData;
            sendsData = true;
            try {
                super.flush(context);
            } finally {
                sendsData = nested;
            }
        }

        /** TLS answers each KeyUpdate by itself, and a client could send them without ever reading the answers. */
        private final class ReplyLimiter extends ChannelOutboundHandlerAdapter {
            @Override
            public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
                if (sendsData || !handshakeFuture().isSuccess() || !(message instanceof ByteBuf record)) {
                    var _ = context.write(message, promise);
                    return;
                }
                ByteBuf exact = Unpooled.copiedBuffer(record);
                record.release();
                unsentReplies++;
                context.write(exact, promise.unvoid()).addListener(_ -> unsentReplies--);
                if (unsentReplies > MAX_UNSENT_REPLIES) {
                    var _ = context.close();
                }
            }
        }

        /** Returns the size of the buffer with an incomplete record, or 0. */
        int heldBytes() {
            return internalBuffer().capacity();
        }
    }
}
