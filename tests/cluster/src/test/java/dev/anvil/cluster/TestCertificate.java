package dev.anvil.cluster;

import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** A self-signed certificate for this machine, created by {@code openssl}. */
record TestCertificate(Path certificate, Path key, Path both) {
    static TestCertificate make(Path folder) {
        return make(folder, 2, List.of());
    }

    /** A second call with the same folder keeps the key, so clients that trust the first certificate accept it. */
    static TestCertificate make(Path folder, long days, List<String> otherAddresses) {
        try {
            Files.createDirectories(folder);
            Path certificate = folder.resolve("fullchain.pem");
            Path key = folder.resolve("privkey.pem");
            String request = "openssl req -x509 -subj /CN=localhost -out fullchain.pem -days " + days
                    + (Files.exists(key) ? " -key" : " -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout")
                    + " privkey.pem -addext subjectAltName=DNS:localhost,IP:127.0.0.1"
                    + otherAddresses.stream().map(",IP:"::concat).collect(Collectors.joining());
            new Tool(folder, Map.of()).run(request.split(" ", -1)).succeeded();
            Path both = folder.resolve("anvil.pem");
            Files.writeString(both, Files.readString(certificate) + Files.readString(key));
            return new TestCertificate(certificate, key, both);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<TrustManager> trust() {
        try (InputStream in = Files.newInputStream(certificate)) {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setCertificateEntry(
                    "proxy", CertificateFactory.getInstance("X.509").generateCertificate(in));
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return List.of(factory.getTrustManagers());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java cannot read a certificate", e);
        }
    }

    /** Returns the certificate that a new connection gets, which must be this one or have its key. */
    X509Certificate servedAt(URI endpoint) throws IOException {
        try (var socket =
                (SSLSocket) context().getSocketFactory().createSocket(endpoint.getHost(), endpoint.getPort())) {
            socket.startHandshake();
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust().toArray(TrustManager[]::new), new SecureRandom());
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
    }
}
