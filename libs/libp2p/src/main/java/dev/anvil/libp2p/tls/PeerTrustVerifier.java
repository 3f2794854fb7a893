package dev.anvil.libp2p.tls;

import dev.anvil.libp2p.hostkey.PeerId;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts any peer that proves its host key, or only the peer with one expected id. Extends the extended trust manager,
 * because the JDK wraps other trust managers with checks of host names and algorithms that do not apply here.
 */
final class PeerTrustVerifier extends X509ExtendedTrustManager {
    private static final Logger log = LoggerFactory.getLogger(PeerTrustVerifier.class);

    private final @Nullable PeerId expected;
    private final InstantSource clock;

    PeerTrustVerifier(@Nullable PeerId expected, InstantSource clock) {
        this.expected = expected;
        this.clock = clock;
    }

    private void check(X509Certificate[] chain) throws CertificateException {
        try {
            PeerId peer = PeerCertificateVerifier.verify(chain, clock.instant());
            if (expected != null && !expected.equals(peer)) {
                throw new CertificateException("Dialed " + expected + ", but " + peer + " responded");
            }
        } catch (CertificateException e) {
            // Logged here, because BoringSSL only reports that the verification failed.
            log.debug("Certificate rejected: {}", e.getMessage(), e);
            throw e;
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
