package dev.anvil.runtime.tls;

import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.credential.LiveSecret;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.ECNamedCurveTable;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslStoreBundle;

/**
 * Certificates for TLS between services. The key of their authority is derived from the cluster secret, so every
 * process can issue its own certificate and verify those of the others, without files to distribute or to renew.
 */
public final class ClusterCertificates {
    private static final String PURPOSE = "anvil-cluster-authority-v1";
    private static final String CURVE = "secp256r1";
    private static final X500Principal AUTHORITY = new X500Principal("CN=anvil cluster authority");
    private static final int SERIAL_BITS = 63;

    /** The clocks of two nodes may differ. */
    private static final Duration BACKDATED = Duration.ofDays(1);

    /** Longer than a process runs. Each start issues a new certificate. */
    private static final Duration VALIDITY = Duration.ofDays(36_500);

    private ClusterCertificates() {}

    /** Issues a certificate now and after each change, and trusts the authorities of all accepted secrets. */
    public static ClusterTls following(LiveSecret secret, InstantSource clock) {
        AtomicReference<@Nullable ClusterTls> tls = new AtomicReference<>();
        secret.watch(values -> {
            SslStoreBundle stores =
                    stores(values.stream().map(ClusterSecret::of).toList(), clock.instant());
            ClusterTls existing = tls.get();
            if (existing == null) {
                tls.set(ClusterTls.of(stores));
            } else {
                existing.renew(SslBundle.of(stores));
            }
        });
        return Objects.requireNonNull(tls.get());
    }

    private static SslStoreBundle stores(List<ClusterSecret> secrets, Instant now) {
        try {
            KeyPair authority = authorityKey(secrets.getFirst().stretched());
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec(CURVE));
            KeyPair own = generator.generateKeyPair();
            KeyStore keys = emptyStore();
            keys.setKeyEntry("node", own.getPrivate(), null, new X509Certificate[] {
                certificate(new X500Principal("CN=anvil node"), own.getPublic(), authority.getPrivate(), false, now)
            });
            KeyStore trusted = emptyStore();
            for (int i = 0; i < secrets.size(); i++) {
                KeyPair accepted =
                        i == 0 ? authority : authorityKey(secrets.get(i).stretched());
                trusted.setCertificateEntry(
                        "authority-" + i,
                        certificate(AUTHORITY, accepted.getPublic(), accepted.getPrivate(), true, now));
            }
            return SslStoreBundle.of(keys, null, trusted);
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new IllegalStateException("cannot create the certificate of this node", e);
        }
    }

    private static KeyPair authorityKey(ClusterSecret secret) throws GeneralSecurityException {
        return derivedKey(secret, PURPOSE);
    }

    /** Returns the same key of the curve P-256 for the same secret and purpose. */
    public static KeyPair derivedKey(ClusterSecret secret, String purpose) throws GeneralSecurityException {
        AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
        parameters.init(new ECGenParameterSpec(CURVE));
        ECParameterSpec curve = parameters.getParameterSpec(ECParameterSpec.class);
        BigInteger scalar = BigInteger.ZERO;
        // Nearly every number of 256 bits is a valid key of this curve.
        for (int attempt = 0; scalar.signum() == 0 || scalar.compareTo(curve.getOrder()) >= 0; attempt++) {
            byte[] input = ByteBuffer.allocate(Integer.BYTES).putInt(attempt).array();
            scalar = new BigInteger(1, secret.sign(purpose, input));
        }
        org.bouncycastle.math.ec.ECPoint point = ECNamedCurveTable.getParameterSpec(CURVE)
                .getG()
                .multiply(scalar)
                .normalize();
        ECPoint publicPoint = new ECPoint(
                point.getAffineXCoord().toBigInteger(), point.getAffineYCoord().toBigInteger());
        KeyFactory factory = KeyFactory.getInstance("EC");
        return new KeyPair(
                factory.generatePublic(new ECPublicKeySpec(publicPoint, curve)),
                factory.generatePrivate(new ECPrivateKeySpec(scalar, curve)));
    }

    private static X509Certificate certificate(
            X500Principal subject, PublicKey key, PrivateKey authority, boolean isAuthority, Instant now)
            throws GeneralSecurityException, IOException, OperatorCreationException {
        var builder = new JcaX509v3CertificateBuilder(
                AUTHORITY,
                new BigInteger(SERIAL_BITS, new SecureRandom()).add(BigInteger.ONE),
                Date.from(now.minus(BACKDATED)),
                Date.from(now.plus(VALIDITY)),
                subject,
                key);
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(isAuthority));
        builder.addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(GeneralName.dNSName, ClusterTls.NAME)));
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(authority)));
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        char @Nullable [] none = null;
        store.load(null, none);
        return store;
    }
}
