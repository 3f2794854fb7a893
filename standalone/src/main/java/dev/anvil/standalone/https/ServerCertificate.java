package dev.anvil.standalone.https;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A certificate with its chain and its private key. */
public record ServerCertificate(List<X509Certificate> chain, PrivateKey key) {
    /** The clock of the authority may be ahead of the clock of this machine. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(1);

    private static final Duration SELF_SIGNED_VALIDITY = Duration.ofDays(365);
    private static final int PEM_COLUMNS = 64;

    static KeyPair newKey() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    static ServerCertificate selfSigned(String host, Instant start) {
        try {
            KeyPair keys = newKey();
            X500Principal name = new X500Principal("CN=Anvil has no certificate yet");
            var builder = new JcaX509v3CertificateBuilder(
                            name,
                            BigInteger.valueOf(start.toEpochMilli()),
                            Date.from(start),
                            Date.from(start.plus(SELF_SIGNED_VALIDITY)),
                            name,
                            keys.getPublic())
                    .addExtension(
                            Extension.subjectAlternativeName,
                            false,
                            new GeneralNames(new GeneralName(GeneralName.dNSName, host)));
            var signed = builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
            return new ServerCertificate(
                    List.of(new JcaX509CertificateConverter().getCertificate(signed)), keys.getPrivate());
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new IllegalStateException("cannot create a self-signed certificate", e);
        }
    }

    Instant start() {
        return chain.getFirst().getNotBefore().toInstant();
    }

    Instant end() {
        return chain.getFirst().getNotAfter().toInstant();
    }

    /** Returns the first host name or address for which the certificate is valid, unless all are wildcards. */
    public Optional<String> host() throws CertificateException {
        return Stream.ofNullable(chain.getFirst().getSubjectAlternativeNames())
                .flatMap(Collection::stream)
                .filter(name ->
                        name.get(0).equals(GeneralName.dNSName) || name.get(0).equals(GeneralName.iPAddress))
                .map(name -> name.get(1).toString())
                .filter(name -> !name.startsWith("*"))
                .findFirst();
    }

    /** The two names describe the certificate and the key in the message. */
    void requireUsable(String name, String keyName, Instant now) throws CertificateException {
        if (now.isAfter(end())) {
            throw new CertificateException(name + " expired at " + end());
        }
        if (now.plus(CLOCK_TOLERANCE).isBefore(start())) {
            throw new CertificateException(name + " is not valid before " + start());
        }
        if (!matchesKey()) {
            throw new CertificateException(name + " does not match " + keyName);
        }
        for (int i = 1; i < chain.size(); i++) {
            // Java's key stores refuse other chains.
            if (!chain.get(i - 1).getIssuerX500Principal().equals(chain.get(i).getSubjectX500Principal())
                    || chain.indexOf(chain.get(i)) < i) {
                throw new CertificateException(
                        name + " has an invalid chain, in which entry " + (i + 1) + " is not the issuer of entry " + i);
            }
        }
    }

    private boolean matchesKey() {
        try {
            Signature signature = Signature.getInstance(
                    switch (key.getAlgorithm()) {
                        case "RSA" -> "SHA256withRSA";
                        case "EC" -> "SHA256withECDSA";
                        default -> key.getAlgorithm();
                    });
            byte[] message = {1};
            signature.initSign(key);
            signature.update(message);
            byte[] signed = signature.sign();
            signature.initVerify(chain.getFirst().getPublicKey());
            signature.update(message);
            return signature.verify(signed);
        } catch (GeneralSecurityException _) {
            // The keys have different types or lengths.
            return false;
        }
    }

    String chainAsPem() throws CertificateException {
        StringBuilder text = new StringBuilder();
        for (X509Certificate certificate : chain) {
            text.append(pem("CERTIFICATE", certificate.getEncoded()));
        }
        return text.toString();
    }

    String keyAsPem() {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    private static String pem(String type, byte[] content) {
        String lines = Base64.getMimeEncoder(PEM_COLUMNS, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + type + "-----\n" + lines + "\n-----END " + type + "-----\n";
    }

    /** Does not contain the key. */
    @Override
    public String toString() {
        return "serial number " + chain.getFirst().getSerialNumber().toString(16) + ", valid until " + end();
    }
}
