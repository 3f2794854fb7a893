package dev.anvil.client;

import dev.anvil.model.CommandFailure;
import dev.anvil.model.FailureMessage;
import io.grpc.ChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * A PEM file with the certificates of the trusted authorities, or of the server itself. It replaces Java's default
 * authorities.
 */
public record CaFile(Path file) {
    ChannelCredentials credentials() {
        certificates();
        try {
            return TlsChannelCredentials.newBuilder()
                    .trustManager(file.toFile())
                    .build();
        } catch (IOException e) {
            throw new CommandFailure("--ca-file " + file + " cannot be read: " + FailureMessage.of(e), e);
        }
    }

    /** Returns a TLS context for HTTP that trusts these authorities, and those of Java only if there is no file. */
    public static SSLContext context(@Nullable CaFile caFile) {
        try {
            if (caFile == null) {
                return SSLContext.getDefault();
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, caFile.trustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot create a TLS context", e);
        }
    }

    public TrustManager[] trustManagers() {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate certificate : certificates()) {
                store.setCertificateEntry("authority-" + store.size(), certificate);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            return trust.getTrustManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot trust the certificates of " + file, e);
        }
    }

    private Collection<? extends Certificate> certificates() {
        try (InputStream in = Files.newInputStream(file)) {
            Collection<? extends Certificate> found =
                    CertificateFactory.getInstance("X.509").generateCertificates(in);
            if (found.isEmpty()) {
                throw noCertificate(null);
            }
            return found;
        } catch (CertificateException e) {
            throw noCertificate(e);
        } catch (IOException e) {
            throw new CommandFailure("--ca-file " + file + " cannot be read: " + FailureMessage.of(e), e);
        }
    }

    private CommandFailure noCertificate(@Nullable Exception cause) {
        String message = "--ca-file " + file
                + " contains no certificate: give a PEM file with the CA that signed the certificate of the server";
        return cause == null ? new CommandFailure(message) : new CommandFailure(message, cause);
    }
}
