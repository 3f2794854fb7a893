package dev.anvil.libp2p.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.libp2p.hostkey.HostKey;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Properties;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PeerCertificateVerifierTest {
    private static final Instant NOW = Instant.parse("2026-11-20T12:00:00Z");
    private static final Duration DAY = Duration.ofDays(1);

    private final Properties vectors = new Properties();

    PeerCertificateVerifierTest() throws IOException {
        try (InputStream in = PeerCertificateVerifierTest.class.getResourceAsStream("/tls-vectors.properties")) {
            vectors.load(Objects.requireNonNull(in));
        }
    }

    private Certificate[] vector(String kind) {
        return new Certificate[] {
            new UnparsedCertificate(HexFormat.of().parseHex(vectors.getProperty(kind + ".certificate")))
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "ecdsa", "secp256k1", "rust"})
    void acceptsCertificatesOfTheSpecificationAndOtherImplementations(String kind) throws Exception {
        assertThat(PeerCertificateVerifier.verify(vector(kind), NOW))
                .hasToString(vectors.getProperty(kind + ".peer"))
                .isEqualTo(PeerCertificateVerifier.verifyExceptSelfSignature(vector(kind), NOW));
    }

    @Test
    void refusesTheForgedCertificateOfTheSpecification() {
        assertThatThrownBy(() -> PeerCertificateVerifier.verify(vector("invalid"), NOW))
                .isInstanceOf(CertificateException.class)
                .hasMessageContaining("did not sign");
        assertThatThrownBy(() -> PeerCertificateVerifier.verifyExceptSelfSignature(vector("invalid"), NOW))
                .hasMessageContaining("did not sign");
    }

    private static Certificate[] own(HostKey key, Instant issued) {
        return new Certificate[] {OwnCertificate.issue(key, issued, DAY).certificate()};
    }

    @Test
    void ownCertificateProvesThePeerId() throws CertificateException {
        HostKey key = HostKey.generate();
        assertThat(PeerCertificateVerifier.verify(own(key, NOW), NOW)).isEqualTo(key.peerId());
    }

    @Test
    void toleratesSmallClockDifferences() throws CertificateException {
        HostKey key = HostKey.generate();
        Instant behind = NOW.minus(Duration.ofMinutes(59));
        assertThat(PeerCertificateVerifier.verify(own(key, NOW), behind)).isEqualTo(key.peerId());
    }

    @Test
    void refusesExpiredAndNotYetValidCertificates() {
        Certificate[] chain = own(HostKey.generate(), NOW);
        assertThatThrownBy(() ->
                        PeerCertificateVerifier.verify(chain, NOW.plus(DAY).plusSeconds(1)))
                .hasMessageContaining("clocks");
        assertThatThrownBy(() -> PeerCertificateVerifier.verify(chain, NOW.minus(DAY)))
                .hasMessageContaining("clocks");
        assertThatThrownBy(
                        () -> PeerCertificateVerifier.verifyExceptSelfSignature(chain, NOW.plus(DAY.multipliedBy(2))))
                .as("a resumed session")
                .hasMessageContaining("clocks");
    }

    @Test
    void refusesChainsThatDoNotContainExactlyOneCertificate() {
        Certificate one = own(HostKey.generate(), NOW)[0];
        assertThatThrownBy(() -> PeerCertificateVerifier.verify(new Certificate[] {one, one}, NOW))
                .hasMessageContaining("chain of 2");
        assertThatThrownBy(() -> PeerCertificateVerifier.verify(new Certificate[0], NOW))
                .hasMessageContaining("chain of 0");
    }

    @Test
    void refusesACertificateWithAnRsaKey() throws Exception {
        Certificate[] chain = certificate(HostKey.generate(), "RSA", "SHA256withRSA");
        assertThatThrownBy(() -> PeerCertificateVerifier.verify(chain, NOW))
                .hasMessageContaining("only ECDSA and Ed25519");
    }

    @Test
    void acceptsACertificateWithAnEd25519Key() throws Exception {
        HostKey key = HostKey.generate();
        assertThat(PeerCertificateVerifier.verify(certificate(key, "Ed25519", "Ed25519"), NOW))
                .isEqualTo(key.peerId());
    }

    @Test
    void refusesAnUnknownCriticalExtension() throws Exception {
        Extension unknown = Extension.create(new ASN1ObjectIdentifier("1.2.3"), true, DERNull.INSTANCE);
        Certificate[] chain = certificate(HostKey.generate(), "EC", "SHA256withECDSA", unknown);
        assertThatThrownBy(() -> PeerCertificateVerifier.verify(chain, NOW)).hasMessageContaining("Unknown critical");
    }

    private static Certificate[] certificate(HostKey host, String keyType, String signatureType, Extension... others)
            throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance(keyType).generateKeyPair();
        X500Name name = new X500Name("CN=libp2p");
        var builder = new JcaX509v3CertificateBuilder(
                name, BigInteger.ONE, Date.from(NOW), Date.from(NOW.plus(DAY)), name, pair.getPublic());
        HostKeyExtension proof = HostKeyExtension.sign(host, pair.getPublic().getEncoded());
        builder.addExtension(HostKeyExtension.OID, true, proof.encode());
        for (Extension other : others) {
            builder.addExtension(other);
        }
        byte[] der = builder.build(new JcaContentSignerBuilder(signatureType).build(pair.getPrivate()))
                .getEncoded();
        return new Certificate[] {new UnparsedCertificate(der)};
    }

    @Test
    void detectsEveryChangedByte() throws Exception {
        HostKey key = HostKey.generate();
        byte[] der = own(key, NOW)[0].getEncoded();
        for (int i = 0; i < der.length; i++) {
            byte[] broken = der.clone();
            broken[i] = (byte) ~broken[i];
            assertThatThrownBy(() ->
                            PeerCertificateVerifier.verify(new Certificate[] {new UnparsedCertificate(broken)}, NOW))
                    .as("byte %d", i)
                    .isInstanceOf(CertificateException.class);
        }
    }
}
