package dev.anvil.libp2p.tls;

import dev.anvil.libp2p.hostkey.PeerId;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.util.Date;
import java.util.Set;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.cert.X509CertificateHolder;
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
    static PeerId verify(Certificate[] chain, Instant now) throws CertificateException {
        try {
            X509CertificateHolder certificate = parse(chain);
            PeerId peer = verifyExceptSelfSignature(certificate, now);
            if (!hasValidSelfSignature(certificate)) {
                throw new CertificateException("Not signed by its own key with the algorithm that it names");
            }
            return peer;
        } catch (IOException | RuntimeException e) {
            throw new CertificateException("Not a certificate of libp2p", e);
        }
    }

    /**
     * Returns the peer of a TLS session whose first handshake has {@linkplain #verify verified} the chain. The session
     * may have been resumed since, so all checks are repeated, except the costly one of the self-signature.
     */
    public static PeerId verifyExceptSelfSignature(Certificate[] chain, Instant now)
            throws CertificateException, IOException {
        return verifyExceptSelfSignature(parse(chain), now);
    }

    /** Permits the empty issuer by a thread-local property of Bouncy Castle, for this certificate only. */
    private static X509CertificateHolder parse(Certificate[] chain) throws CertificateException, IOException {
        if (chain.length != 1) {
            throw new CertificateException("A chain of " + chain.length + " certificates; libp2p allows only one");
        }
        Properties.setThreadOverride(Properties.X509_ALLOW_EMPTY_ISSUER_CERT, true);
        try {
            return new X509CertificateHolder(chain[0].getEncoded());
        } finally {
            Properties.removeThreadOverride(Properties.X509_ALLOW_EMPTY_ISSUER_CERT);
        }
    }

    private static PeerId verifyExceptSelfSignature(X509CertificateHolder certificate, Instant now)
            throws CertificateException, IOException {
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
        Extension extension = certificate.getExtension(HostKeyExtension.OID);
        if (extension == null) {
            throw new CertificateException("No host key in the certificate");
        }
        Set<?> critical = certificate.getCriticalExtensionOIDs();
        if (!Set.of(HostKeyExtension.OID).containsAll(critical)) {
            throw new CertificateException("Unknown critical extensions among " + critical);
        }
        HostKeyExtension hostKey =
                HostKeyExtension.decode(extension.getExtnValue().getOctets());
        if (!hostKey.isSignedFor(certificate.getSubjectPublicKeyInfo().getEncoded())) {
            throw new CertificateException("The host key did not sign this certificate's key");
        }
        return hostKey.hostKey().peerId();
    }

    /** Uses the JDK directly, because Bouncy Castle's wrapper of it verifies each ECDSA signature twice. */
    private static boolean hasValidSelfSignature(X509CertificateHolder certificate)
            throws CertificateException, IOException {
        TBSCertificate signed = certificate.getTBSCertificate();
        SubjectPublicKeyInfo key = signed.getSubjectPublicKeyInfo();
        try {
            KeyFactory keys =
                    KeyFactory.getInstance(key.getAlgorithm().getAlgorithm().getId());
            Signature verifier =
                    Signature.getInstance(signed.getSignature().getAlgorithm().getId());
            verifier.initVerify(keys.generatePublic(new X509EncodedKeySpec(key.getEncoded())));
            verifier.update(signed.getEncoded(ASN1Encoding.DER));
            return signed.getSignature().equals(certificate.getSignatureAlgorithm())
                    && verifier.verify(certificate.getSignature());
        } catch (GeneralSecurityException e) {
            throw new CertificateException("Cannot verify the signature of the certificate", e);
        }
    }
}
