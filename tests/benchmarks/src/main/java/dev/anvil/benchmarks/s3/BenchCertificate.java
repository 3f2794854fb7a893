package dev.anvil.benchmarks.s3;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A self-signed certificate for the stores of a comparison. Its files have the names that MinIO expects. */
final class BenchCertificate {
    private static final String CREATE = """
            mkdir -p "$1/CAs"
            cd "$1"
            openssl ecparam -name prime256v1 -genkey -noout | openssl pkey -out private.key
            openssl req -x509 -key private.key -subj /CN=anvil-bench -addext "subjectAltName=IP:127.0.0.1,IP:$2" |
                tee public.crt CAs/public.crt
            """;

    private BenchCertificate() {}

    /** Makes this process trust a new certificate, and returns the variables with which the stores use it. */
    static Map<String, String> create(Path folder, String address) throws IOException, InterruptedException {
        byte[] pem = Shell.run(CREATE, folder, address).getBytes(StandardCharsets.US_ASCII);
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            trusted.setCertificateEntry(
                    "stores",
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem)));
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            SSLContext.setDefault(context);
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificate in " + folder + " cannot be used", e);
        }
        return Map.of(
                "ANVIL_TLS_CERTIFICATE",
                folder.resolve("public.crt").toString(),
                "ANVIL_TLS_KEY",
                folder.resolve("private.key").toString(),
                RivalStoreProcess.CERTIFICATES,
                folder.toString());
    }
}
