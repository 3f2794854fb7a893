package dev.anvil.gateway.security.identityprovider;

import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.backend.outbound.OutboundHttpClient;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.core5.http.ClassicHttpResponse;

/**
 * Fetches documents from identity providers, with a size limit and a timeout. Redirects are not followed. Providers
 * that tenants have created cannot make it send requests to services of this machine.
 */
final class IdentityProviderHttpClient implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_BYTES = 64 * 1024;

    private final Set<String> plaintextHosts;
    private final Predicate<String> operatorIssuers;
    private final OutboundHttpClient operatorClient;
    private final OutboundHttpClient tenantClient;

    /**
     * @param plaintextHosts the hosts that may use HTTP without TLS, and may be on this machine
     * @param operatorIssuers the providers that the operator allows on this machine, then also without TLS
     */
    IdentityProviderHttpClient(
            TrustedAuthorities authorities,
            Set<String> plaintextHosts,
            Predicate<String> operatorIssuers,
            DnsResolver names) {
        this.plaintextHosts = Set.copyOf(plaintextHosts);
        this.operatorIssuers = operatorIssuers;
        this.operatorClient = new OutboundHttpClient(authorities, names, TIMEOUT);
        this.tenantClient =
                new OutboundHttpClient(authorities, LocalAddressFilter.forIdentityProviders(names), TIMEOUT);
    }

    /** @param issuer the provider to which the document belongs */
    String get(String issuer, URI url) throws IOException {
        String host = String.valueOf(url.getHost());
        boolean isPlaintextHost = plaintextHosts.contains(host);
        boolean isOfOperator = operatorIssuers.test(issuer);
        boolean mayUsePlaintext = isPlaintextHost || (isOfOperator && IssuerUrlValidator.isLoopback(host));
        if (!"https".equals(url.getScheme()) && !("http".equals(url.getScheme()) && mayUsePlaintext)) {
            throw new IOException(url + " is not an https URL; ANVIL_IDENTITY_PLAINTEXT_HOSTS lists hosts without TLS");
        }
        HttpGet request = new HttpGet(url);
        request.setHeader("Accept", "application/json");
        OutboundHttpClient client = isPlaintextHost || isOfOperator ? operatorClient : tenantClient;
        try {
            return client.send(request, response -> contentOf(url, response));
        } catch (IOException e) {
            throw new IOException(url + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static String contentOf(URI url, ClassicHttpResponse response) throws IOException {
        if (response.getCode() != 200) {
            throw new IOException("status " + response.getCode());
        }
        try (InputStream content = response.getEntity().getContent()) {
            byte[] bytes = content.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException(url + " has more than " + MAX_BYTES + " bytes");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        operatorClient.close();
        tenantClient.close();
    }
}
