package dev.anvil.standalone.https;

import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.net.URI;
import java.util.List;

/**
 * The settings for certificates by ACME.
 *
 * @param trusted the authorities that may have signed the certificate of the directory's server
 * @param challenges where this node answers the authority, which connects to port 80 of each domain
 */
public record AcmeSettings(List<String> domains, URI directory, TrustedAuthorities trusted, HostPort challenges)
        implements CertificateSource {
    @Override
    public String description() {
        return String.join(",", domains) + " from " + directory;
    }
}
