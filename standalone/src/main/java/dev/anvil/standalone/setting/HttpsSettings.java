package dev.anvil.standalone.setting;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.datafolder.DataFolder;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.KnownSetting;
import dev.anvil.runtime.setting.UrlValidator;
import dev.anvil.runtime.tls.TrustedAuthorities;
import dev.anvil.standalone.https.AcmeSettings;
import dev.anvil.standalone.https.CertificateFiles;
import dev.anvil.standalone.https.CertificateSource;
import dev.anvil.standalone.https.ServedCertificate;
import dev.anvil.standalone.https.ServerCertificate;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How clients reach this node.
 *
 * @param source empty without HTTPS
 * @param certificateHost the first name in the certificate
 * @param publicUrl the address of S3 for links and commands, if it is configured
 */
public record HttpsSettings(
        Optional<CertificateSource> source, Optional<String> certificateHost, Optional<URI> publicUrl) {
    public static final String CERTIFICATE = "ANVIL_TLS_CERTIFICATE";
    public static final String KEY = "ANVIL_TLS_KEY";
    public static final String DOMAIN = "ANVIL_TLS_DOMAIN";
    public static final String DIRECTORY = "ANVIL_ACME_DIRECTORY";
    static final String CHALLENGES = "ANVIL_ACME_BIND_ADDR";
    static final int PORT = 443;

    private static final String AUTHORITY = "ANVIL_ACME_CA";
    private static final String LETS_ENCRYPT = "https://acme-v02.api.letsencrypt.org/directory";
    private static final Pattern HOST_NAME =
            Pattern.compile("([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.){0,20}[a-z][a-z0-9-]{0,61}[a-z0-9]");

    static HttpsSettings read(SettingSources sources, DataFolder folder) {
        Optional<URI> url = enabled(sources, KnownSetting.ANVIL_PUBLIC_URL).map(HttpsSettings::parseUrl);
        var certificate = enabled(sources, KnownSetting.ANVIL_TLS_CERTIFICATE);
        var key = enabled(sources, KnownSetting.ANVIL_TLS_KEY);
        var domain = enabled(sources, KnownSetting.ANVIL_TLS_DOMAIN);
        if (certificate.isEmpty() && key.isEmpty()) {
            Optional<AcmeSettings> acme = domain.map(setting -> parseAcme(setting, sources));
            return new HttpsSettings(
                    acme.map(CertificateSource.class::cast),
                    acme.map(found -> found.domains().getFirst()),
                    url);
        }
        if (domain.isPresent()) {
            throw invalid(
                    domain.get(),
                    "the files of a certificate are set too. Add `--domain off` to use them, or"
                            + " `--tls-certificate off --tls-key off` to obtain a certificate");
        }
        if (certificate.isEmpty() || key.isEmpty()) {
            throw invalid(
                    certificate.or(() -> key).orElseThrow(),
                    "give both --tls-certificate and --tls-key (" + CERTIFICATE + ", " + KEY + "), or neither");
        }
        CertificateFiles files = new CertificateFiles(
                Path.of(certificate.get().value()).toAbsolutePath(),
                Path.of(key.get().value()).toAbsolutePath());
        try {
            return new HttpsSettings(
                    Optional.of(files), certificateAtStart(files, folder).host(), url);
        } catch (CertificateException e) {
            throw invalid(certificate.get(), e.getMessage() + ". Give a valid certificate and its key");
        }
    }

    /** Files that this node has served do not prevent a restart, since other nodes need its drives and catalogue. */
    private static ServerCertificate certificateAtStart(CertificateFiles files, DataFolder folder)
            throws CertificateException {
        try {
            return files.readUsable(Instant.now());
        } catch (CertificateException e) {
            return ServedCertificate.in(folder).from(files).orElseThrow(() -> e);
        }
    }

    private static AcmeSettings parseAcme(SettingValue setting, SettingSources sources) {
        List<String> domains = Stream.of(
                        setting.value().toLowerCase(Locale.ROOT).split(",", -1))
                .map(String::strip)
                .distinct()
                .toList();
        if (!domains.stream().allMatch(HOST_NAME.asMatchPredicate())) {
            throw invalid(
                    setting,
                    "give host names such as s3.example.com, separated by commas. For a wildcard or an IP address,"
                            + " use --tls-certificate");
        }
        String directory = sources.text(KnownSetting.ANVIL_ACME_DIRECTORY, LETS_ENCRYPT);
        throwIf(!UrlValidator.isValid(directory, "https"), DIRECTORY, directory, "give a URL such as " + LETS_ENCRYPT);
        return new AcmeSettings(
                domains,
                URI.create(directory),
                new TrustedAuthorities(AUTHORITY, sources.text(KnownSetting.ANVIL_ACME_CA, "")),
                HostPort.parse(CHALLENGES, sources.text(KnownSetting.ANVIL_ACME_BIND_ADDR, "0.0.0.0:80")));
    }

    private static URI parseUrl(SettingValue setting) {
        String url = setting.value().replaceFirst("/$", "");
        if (!UrlValidator.isValid(url, "http", "https") || !url.matches("https?://[^/?#@]+")) {
            throw invalid(setting, "give the address of S3 without a path, for example https://s3.example.com");
        }
        return URI.create(url);
    }

    private static Optional<SettingValue> enabled(SettingSources sources, KnownSetting setting) {
        return sources.get(setting).filter(given -> !given.value().equals(UpSettings.OFF));
    }

    private static InvalidSettingException invalid(SettingValue setting, String fix) {
        return new InvalidSettingException(setting.name(), "'" + setting.value() + "'", fix);
    }

    public boolean isEnabled() {
        return source.isPresent();
    }

    public Optional<AcmeSettings> acme() {
        return source.filter(AcmeSettings.class::isInstance).map(AcmeSettings.class::cast);
    }

    /** HTTPS is for clients on other machines, so its ports listen on all interfaces unless they are configured. */
    HostPort defaultAddress(int port) {
        return new HostPort(isEnabled() ? "0.0.0.0" : "127.0.0.1", port);
    }

    /** Returns the variables with which the gateway and the console find the certificate. */
    public Map<String, String> variables(DataFolder folder) {
        String file = isEnabled() ? ServedCertificate.in(folder).file().toString() : "";
        return Map.of(CERTIFICATE, file, KEY, file);
    }
}
