package dev.anvil.gateway.protocol.http.oneport;

import dev.anvil.runtime.port.UnverifiedConnectionLimiter;
import dev.anvil.runtime.tls.PublicTlsBundleName;
import io.netty.channel.Channel;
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
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/**
 * TLS of the shared port. New connections use renewed files. Clients that offer both HTTP/1.1 and HTTP/2 get HTTP/1.1,
 * which is faster for S3; gRPC clients offer only HTTP/2.
 */
final class OnePortTls {
    /** A handshake occupies about 100 KiB, so a further one ends another. */
    private static final int MAX_HANDSHAKES = 256;

    private final UnverifiedConnectionLimiter handshakes = new UnverifiedConnectionLimiter(MAX_HANDSHAKES);
    private final HandshakeThreads threads =
            new HandshakeThreads("client-handshakes", Runtime.getRuntime().availableProcessors(), MAX_HANDSHAKES);
    private final boolean localPlaintext;
    private volatile @Nullable SslContext latest;

    private OnePortTls(boolean localPlaintext) {
        this.localPlaintext = localPlaintext;
    }

    /** @param localPlaintext whether programs on this machine may connect without TLS */
    static OnePortTls of(SslBundles bundles, boolean localPlaintext) {
        OnePortTls tls = new OnePortTls(localPlaintext);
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

    /** A port on all interfaces trusts only loopback: a container's port forwarder can have the container's address. */
    boolean allowsPlaintext(Channel client) {
        if (!isEnabled()) {
            return true;
        }
        return localPlaintext
                && client.remoteAddress() instanceof InetSocketAddress remote
                && client.parent().localAddress() instanceof InetSocketAddress listening
                && (remote.getAddress().isLoopbackAddress()
                        || remote.getAddress().equals(listening.getAddress()));
    }

    /** The handshake is not computed on the event loop, which also serves the connections of other nodes. */
    SslHandler newHandler(Channel client) {
        handshakes.add(client);
        SslHandler handler = Objects.requireNonNull(latest).newHandler(client.alloc(), threads.of(client));
        handler.handshakeFuture().addListener(_ -> handshakes.remove(client));
        return handler;
    }
}
