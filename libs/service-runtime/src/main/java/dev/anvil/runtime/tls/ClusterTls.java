package dev.anvil.runtime.tls;

import io.grpc.ChannelCredentials;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.KeyManagerFactoryWrapper;
import io.netty.handler.ssl.util.TrustManagerFactoryWrapper;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.util.function.SingletonSupplier;

/**
 * Mutual TLS between services: each presents a certificate of the cluster's own authority and demands one. The
 * addresses of services change, so certificates contain the common name {@value #NAME} instead, which proves that the
 * owner belongs to the cluster.
 */
public final class ClusterTls {
    /** The DNS name that every certificate of the cluster must contain as a subject alternative name. */
    public static final String NAME = "anvil-cluster";

    /** The property of {@code ANVIL_CLUSTER_TLS}, which says whether the port of a service demands TLS. */
    public static final String ENABLED = "anvil.cluster-tls";

    /** The bundle that Spring reads from the files. */
    static final String FILES = "cluster-files";

    /** The fastest ones. Otherwise a client could choose one that needs many times as much processor time. */
    private static final List<String> KEY_EXCHANGES = List.of("x25519", "secp256r1");

    private final Supplier<SslContext> clients = SingletonSupplier.of(this::newClientContext);
    private final Supplier<SslContext> servers = SingletonSupplier.of(this::newServerContext);
    private final AdvancedTlsX509KeyManager key = new AdvancedTlsX509KeyManager();
    private final AdvancedTlsX509TrustManager trust;

    private ClusterTls(SslBundle files) {
        try {
            this.trust = AdvancedTlsX509TrustManager.newBuilder().build();
        } catch (CertificateException e) {
            throw new IllegalStateException("the JVM cannot create a trust manager", e);
        }
        renew(files);
    }

    static Optional<ClusterTls> of(SslBundles bundles) {
        if (!bundles.getBundleNames().contains(FILES)) {
            return Optional.empty();
        }
        ClusterTls tls = new ClusterTls(bundles.getBundle(FILES));
        bundles.addBundleUpdateHandler(FILES, tls::renew);
        return Optional.of(tls);
    }

    /** Creates an instance for command line programs without Spring. */
    public static Optional<ClusterTls> of(Map<String, String> environment) {
        return TlsFiles.ofCluster(name -> environment.getOrDefault(name, "")).map(files -> {
            PemSslStoreDetails keyStore = PemSslStoreDetails.forCertificate("file:" + files.certificate())
                    .withPrivateKey("file:" + files.key());
            PemSslStoreDetails trustStore = PemSslStoreDetails.forCertificate(
                    "file:" + files.authority().orElseThrow());
            SslStoreBundle stores = new PemSslStoreBundle(keyStore, trustStore);
            return of(stores);
        });
    }

    /** Creates an instance with certificates that are not in files. */
    public static ClusterTls of(SslStoreBundle stores) {
        return new ClusterTls(SslBundle.of(stores));
    }

    /** Uses renewed certificates for new connections. Open connections keep theirs. */
    public void renew(SslBundle files) {
        try {
            KeyStore keyStore = Objects.requireNonNull(files.getStores().getKeyStore());
            String alias = keyStore.aliases().nextElement();
            Certificate[] chain = keyStore.getCertificateChain(alias);
            key.updateIdentityCredentials(Arrays.copyOf(chain, chain.length, X509Certificate[].class), (PrivateKey)
                    keyStore.getKey(alias, null));
            KeyStore trustStore = Objects.requireNonNull(files.getStores().getTrustStore());
            trust.updateTrustCredentials(new PKIXParameters(trustStore)
                    .getTrustAnchors().stream().map(TrustAnchor::getTrustedCert).toArray(X509Certificate[]::new));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot use the certificates for TLS between services", e);
        }
    }

    /**
     * Clients request {@value #NAME} as the server name, by which a port with HTTPS recognizes other nodes. A name
     * without a dot is only sent if it is set explicitly.
     */
    public ChannelCredentials clientCredentials() {
        return NettySslContextChannelCredentials.create(build(
                GrpcSslContexts.forClient().keyManager(key).trustManager(trust).serverName(new SNIHostName(NAME))));
    }

    /** Returns an engine for a socket. It uses BoringSSL if that is available, and must be released. */
    public SSLEngine newClientEngine() {
        // Without a port, no session is resumed, so every connection checks the current certificates.
        return clients.get().newEngine(ByteBufAllocator.DEFAULT, NAME, -1);
    }

    /** Is like {@link #newClientEngine}, and demands a certificate of the cluster. */
    public SSLEngine newServerEngine() {
        SslContext context = servers.get();
        return limitKeyExchanges(context, context.newEngine(ByteBufAllocator.DEFAULT));
    }

    /** Returns a handler for a gRPC client, which must have a certificate of the cluster. */
    public SslHandler newServerHandler(ByteBufAllocator buffers, Executor handshakes) {
        SslContext context = servers.get();
        SslHandler handler = context.newHandler(buffers, handshakes);
        var _ = limitKeyExchanges(context, handler.engine());
        return handler;
    }

    private static SSLEngine limitKeyExchanges(SslContext context, SSLEngine engine) {
        if (context instanceof JdkSslContext) {
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setNamedGroups(KEY_EXCHANGES.toArray(String[]::new));
            engine.setSSLParameters(parameters);
        }
        return engine;
    }

    private SslContext newClientContext() {
        return build(GrpcSslContexts.forClient()
                .protocols("TLSv1.3")
                .keyManager(key)
                .trustManager(trust)
                .endpointIdentificationAlgorithm("HTTPS"));
    }

    private SslContext newServerContext() {
        return build(GrpcSslContexts.configure(SslContextBuilder.forServer(key))
                .option(OpenSslContextOption.GROUPS, KEY_EXCHANGES.toArray(String[]::new))
                .trustManager(trust)
                .clientAuth(ClientAuth.REQUIRE));
    }

    private static SslContext build(SslContextBuilder context) {
        try {
            return context.build();
        } catch (SSLException e) {
            throw new IllegalStateException("cannot use the certificates for TLS between services", e);
        }
    }

    /** Returns the managers for a server, which should require a certificate of its clients. */
    public SslManagerBundle managers() {
        return SslManagerBundle.of(new KeyManagerFactoryWrapper(key), new TrustManagerFactoryWrapper(trust));
    }
}
