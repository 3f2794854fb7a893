package dev.anvil.gateway.background.finding;

import static dev.anvil.model.QuantityFormat.count;

import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import dev.anvil.model.finding.FindingSource;
import dev.anvil.runtime.membership.NodeName;
import dev.anvil.runtime.tls.CertificateRenewal;
import dev.anvil.runtime.tls.PublicTlsBundleName;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.stereotype.Component;

/** Watches the certificate that this gateway shows to clients. */
@Component
final class CertificateFindings implements FindingSource {
    private static final Duration NOTICE = Duration.ofDays(14);
    private static final String ADVICE = "See \"When a renewal fails\" in docs/operations/https.md.";

    private final SslBundles bundles;
    private final ObjectProvider<CertificateRenewal> renewal;
    private final InstantSource clock;

    CertificateFindings(SslBundles bundles, ObjectProvider<CertificateRenewal> renewal, InstantSource clock) {
        this.bundles = bundles;
        this.renewal = renewal;
        this.clock = clock;
    }

    @Override
    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        for (X509Certificate certificate : certificates()) {
            ofExpiry(
                            certificate.getNotBefore().toInstant(),
                            certificate.getNotAfter().toInstant(),
                            clock.instant())
                    .ifPresent(findings::add);
        }
        renewal.stream()
                .flatMap(each -> each.failure().stream())
                .forEach(failure -> findings.add(new Finding(
                        Kind.CERTIFICATE,
                        Severity.WARN,
                        "The certificate for HTTPS cannot be renewed",
                        "On " + NodeName.of("") + ", " + failure + ". " + ADVICE)));
        return findings;
    }

    /** ACME renews when a third of the lifetime is left, so a short-lived certificate is late only at a quarter. */
    static Optional<Finding> ofExpiry(Instant start, Instant end, Instant now) {
        Duration left = Duration.between(now, end);
        if (left.compareTo(NOTICE) > 0
                || left.compareTo(Duration.between(start, end).dividedBy(4)) > 0) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                Kind.CERTIFICATE,
                left.toDays() < 1 ? Severity.BAD : Severity.WARN,
                "The certificate for HTTPS "
                        + (left.isNegative()
                                ? "has expired"
                                : "expires within " + count(left.toDays() + 1, "day", "days")),
                "Clients refuse to connect to " + NodeName.of("") + " after " + end + ". " + ADVICE));
    }

    private List<X509Certificate> certificates() {
        KeyStore store = bundles.getBundleNames().contains(PublicTlsBundleName.BUNDLE)
                ? bundles.getBundle(PublicTlsBundleName.BUNDLE).getStores().getKeyStore()
                : null;
        if (store == null) {
            return List.of();
        }
        try {
            List<X509Certificate> certificates = new ArrayList<>();
            for (String alias : Collections.list(store.aliases())) {
                if (store.getCertificate(alias) instanceof X509Certificate certificate) {
                    certificates.add(certificate);
                }
            }
            return certificates;
        } catch (KeyStoreException e) {
            throw new IllegalStateException("the certificate for HTTPS cannot be read", e);
        }
    }
}
