package dev.anvil.libp2p.tls;

import dev.anvil.libp2p.hostkey.PeerId;
import java.io.IOException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.Date;
import java.util.HashSet;
import java.util.Set;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.CertException;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.util.Properties;

/**
 * Verifies the certificate of a peer. It is parsed by Bouncy Castle, because the JDK's parser rejects the empty issuer
 * that rust-libp2p writes.
 */
public final class PeerCertificateVerifier {
    /** ECDSA and Ed25519. With RSA or DSA, a stranger could choose a key that takes long to verify. */
    private static final Set<ASN1ObjectIdentifier> KEY_TYPES =
            Set.of(new ASN1ObjectIdentifier("1.2.840.10045.2.1"), new ASN1ObjectIdentifier("1.3.101.112"));

    private PeerCertificateVerifier() {}

    /** Verifies the certificate chain and returns the peer id that it proves. */
    public static PeerId verify(Certificate[] chain, Instant now) throws CertificateException {
        if (chain.length != 1) {
            throw new CertificateException("A chain of " + chain.length + " certificates; libp2p allows only one");
        }
        try {
            return verify(parse(chain[0].getEncoded()), now);
        } catch (IOException | RuntimeException | CertException | OperatorCreationException e) {
            throw new CertificateException("Not a certificate of libp2p", e);
        }
    }

    /** Permits the empty issuer by a thread-local property of Bouncy Castle, for this certificate only. */
    private static X509CertificateHolder parse(byte[] certificate) throws IOException {
        Properties.setThreadOverride(Properties.X509_ALLOW_EMPTY_ISSUER_CERT, true);
        try {
            return new X509CertificateHolder(certificate);
        } finally {
            Properties.removeThreadOverride(Properties.X509_ALLOW_EMPTY_ISSUER_CERT);
        }
    }

    private static PeerId verify(X509CertificateHolder certificate, Instant now)
            throws CertificateException, CertException, OperatorCreationException, IOException {
        if (!certificate.isValidOn(Date.from(now))) {
            throw new CertificateException(
                    "Valid from " + certificate.getNotBefore() + " to " + certificate.getNotAfter() + ", and it is "
                            + Date.from(now) + ": check the clocks of both machines");
        }
        ASN1ObjectIdentifier keyType =
                certificate.getSubjectPublicKeyInfo().getAlgorithm().getAlgorithm();
        if (!KEY_TYPES.contains(keyType)) {
            throw new CertificateException("A key of the type " + keyType + "; only ECDSA and Ed25519 are accepted");
        }
        if (!certificate.isSignatureValid(
                new JcaContentVerifierProviderBuilder().build(certificate.getSubjectPublicKeyInfo()))) {
            throw new CertificateException("Not signed by its own key");
        }
        Extension extension = certificate.getExtension(HostKeyExtension.OID);
        if (extension == null) {
            throw new CertificateException("No host key in the certificate");
        }
        Set<ASN1ObjectIdentifier> unknown = new HashSet<>();
        for (Object oid : certificate.getCriticalExtensionOIDs()) {
            unknown.add((ASN1ObjectIdentifier) oid);
        }
        unknown.remove(HostKeyExtension.OID);
        if (!unknown.isEmpty()) {
            throw new CertificateException("Unknown critical extensions " + unknown);
        }
        HostKeyExtension hostKey =
                HostKeyExtension.decode(extension.getExtnValue().getOctets());
        if (!hostKey.isSignedFor(certificate.getSubjectPublicKeyInfo().getEncoded())) {
            throw new CertificateException("The host key did not sign this certificate's key");
        }
        return hostKey.hostKey().peerId();
    }
}
