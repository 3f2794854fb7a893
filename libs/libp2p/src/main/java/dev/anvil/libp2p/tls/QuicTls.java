package dev.anvil.libp2p.tls;

import dev.anvil.libp2p.hostkey.HostKey;
import dev.anvil.libp2p.hostkey.PeerId;
import io.netty.handler.codec.quic.QuicSslContext;
import io.netty.handler.codec.quic.QuicSslContextBuilder;
import io.netty.handler.ssl.ClientAuth;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This host's side of TLS handshakes. The certificate is looked up for each connection, so that it can be renewed while
 * the host runs; established connections keep the old one.
 */
public final class QuicTls {
    private static final Logger log = LoggerFactory.getLogger(QuicTls.class);

    private static final String PROTOCOL = "libp2p";
    /** The part of the validity after which the certificate is renewed. */
    private static final int RENEWAL_NUMERATOR = 2;

    private static final int RENEWAL_DENOMINATOR = 3;

    private record Current(
            OwnCertificate certificate, KeyManagerFactory keys, Instant renewAt, QuicSslContext server) {}

    private final HostKey hostKey;
    private final Duration validity;
    private final InstantSource clock;
    private @Nullable Current current;

    public QuicTls(HostKey hostKey, Duration validity, InstantSource clock) {
        this.hostKey = hostKey;
        this.validity = validity;
        this.clock = clock;
    }

    private synchronized Current current() {
        Instant now = clock.instant();
        Current known = current;
        if (known != null && now.isBefore(known.renewAt)) {
            return known;
        }
        OwnCertificate certificate = OwnCertificate.issue(hostKey, now, validity);
        Instant renewAt = now.plus(validity.multipliedBy(RENEWAL_NUMERATOR).dividedBy(RENEWAL_DENOMINATOR));
        KeyManagerFactory keys = certificate.keyManagers();
        QuicSslContext server = QuicSslContextBuilder.forServer(keys, null)
                .clientAuth(ClientAuth.REQUIRE)
                .trustManager(new PeerTrustVerifier(null, clock))
                .applicationProtocols(PROTOCOL)
                .earlyData(false)
                .build();
        Current renewed = new Current(certificate, keys, renewAt, server);
        current = renewed;
        log.debug("New certificate, valid until {}", certificate.notAfter());
        return renewed;
    }

    public QuicSslContext server() {
        return current().server;
    }

    /**
     * Returns the context for one dial, which accepts only the expected peer, or any peer with a valid host key if
     * {@code expected} is null.
     */
    public QuicSslContext client(@Nullable PeerId expected) {
        return QuicSslContextBuilder.forClient()
                .keyManager(current().keys, null)
                .trustManager(new PeerTrustVerifier(expected, clock))
                .applicationProtocols(PROTOCOL)
                .earlyData(false)
                .build();
    }

    /** Returns the expiry of the current certificate. */
    public Instant notAfter() {
        return current().certificate.notAfter();
    }

    public InstantSource clock() {
        return clock;
    }
}
