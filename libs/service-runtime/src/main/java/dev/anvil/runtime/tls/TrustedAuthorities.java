package dev.anvil.runtime.tls;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** The authorities whose certificates other servers may use: those of Java, and those in a PEM file. */
public final class TrustedAuthorities {
    private final List<Certificate> additional;

    /**
     * @param setting the name of the setting, for error messages
     * @param file the path of the PEM file; blank for none
     */
    public TrustedAuthorities(String setting, String file) {
        this.additional = file.isBlank() ? List.of() : List.copyOf(read(setting, file.strip()));
    }

    /** Returns the path of a file with authorities, and refuses the setting if it contains none. */
    public static Path checkedFile(String setting, String file) {
        read(setting, file.strip());
        return Path.of(file.strip());
    }

    private static Collection<? extends Certificate> read(String setting, String file) {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            Collection<? extends Certificate> certificates =
                    CertificateFactory.getInstance("X.509").generateCertificates(in);
            if (certificates.isEmpty()) {
                throw invalidSetting(setting, file, "contains no certificate");
            }
            return certificates;
        } catch (InvalidPathException | IOException _) {
            throw invalidSetting(setting, file, "cannot be read");
        } catch (CertificateException _) {
            throw invalidSetting(setting, file, "contains no valid certificates");
        }
    }

    private static InvalidSettingException invalidSetting(String setting, String file, String problem) {
        return new InvalidSettingException(
                setting,
                "'" + file + "', which " + problem,
                "give a PEM file with the authorities that signed the certificates of the other servers");
    }

    public SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot create a TLS context", e);
        }
    }

    public TrustManager[] trustManagers() {
        try {
            return trustManagers(additional.isEmpty() ? null : keyStore());
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot load the trusted authorities", e);
        }
    }

    private KeyStore keyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        List<Certificate> certificates = new ArrayList<>(additional);
        for (TrustManager manager : trustManagers(null)) {
            if (manager instanceof X509TrustManager x509Manager) {
                certificates.addAll(List.<X509Certificate>of(x509Manager.getAcceptedIssuers()));
            }
        }
        for (int i = 0; i < certificates.size(); i++) {
            store.setCertificateEntry("authority-" + i, certificates.get(i));
        }
        return store;
    }

    private static TrustManager[] trustManagers(@Nullable KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }
}
