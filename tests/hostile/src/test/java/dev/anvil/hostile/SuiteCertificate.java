package dev.anvil.hostile;

import dev.anvil.runtime.tls.ClusterTls;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.ProxyKind;
import dev.anvil.testkit.RunningProxy;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/**
 * One self-signed certificate for all ports of a suite. Attackers present it too, so that their attacks on the ports of
 * the services get past the handshake.
 */
final class SuiteCertificate {
    private static final Path FOLDER = create();

    static final Path CERTIFICATE = FOLDER.resolve("certificate.pem");
    static final Path KEY = FOLDER.resolve("key.pem");
    static final SslManagerBundle MANAGERS = SslBundle.of(new PemSslStoreBundle(
                    PemSslStoreDetails.forCertificate("file:" + CERTIFICATE).withPrivateKey("file:" + KEY),
                    PemSslStoreDetails.forCertificate("file:" + CERTIFICATE)))
            .getManagers();
    static final SSLContext CONTEXT = MANAGERS.createSslContext("TLS");

    private SuiteCertificate() {}

    /** Starts a proxy with this certificate. Its files are beside the data folder of the instance. */
    static RunningProxy startProxy(ProxyKind kind, Path data, Instance instance) {
        Path folder = data.resolveSibling(data.getFileName() + "-proxy");
        return RunningProxy.start(kind, folder, ProxyKind.Gateways.of(instance), CERTIFICATE, KEY);
    }

    private static Path create() {
        try {
            Path folder = Files.createTempDirectory("anvil-tls");
            String request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost"
                    + " -keyout key.pem -out certificate.pem -addext subjectAltName=DNS:localhost,IP:127.0.0.1,DNS:"
                    + ClusterTls.NAME;
            new Tool(folder, Map.of()).run(request.split(" ", -1)).succeeded();
            folder.toFile().deleteOnExit();
            folder.resolve("key.pem").toFile().deleteOnExit();
            folder.resolve("certificate.pem").toFile().deleteOnExit();
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
