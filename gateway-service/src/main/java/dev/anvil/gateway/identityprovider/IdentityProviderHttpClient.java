package dev.anvil.gateway.identityprovider;

import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.SystemDefaultRoutePlanner;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * Fetches documents from identity providers, with a size limit and a timeout. Redirects are not followed. Providers
 * that tenants have created cannot make it send requests to services of this machine.
 */
final class IdentityProviderHttpClient implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_BYTES = 64 * 1024;
    /** {@link TokenSignatureVerifier} limits the number of requests. */
    private static final int MAX_CONNECTIONS = 1_000;

    private final TrustedAuthorities authorities;
    private final Set<String> plaintextHosts;
    private final Predicate<String> operatorIssuers;
    private final DnsResolver names;
    private @Nullable CloseableHttpClient operatorClient;
    private @Nullable CloseableHttpClient tenantClient;

    /**
     * @param plaintextHosts the hosts that may use HTTP without TLS, and may be on this machine
     * @param operatorIssuers the providers in the settings, which may be on this machine, then also without TLS
     */
    IdentityProviderHttpClient(
            TrustedAuthorities authorities,
            Set<String> plaintextHosts,
            Predicate<String> operatorIssuers,
            DnsResolver names) {
        this.authorities = authorities;
        this.plaintextHosts = Set.copyOf(plaintextHosts);
        this.operatorIssuers = operatorIssuers;
        this.names = names;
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
        CloseableHttpClient client = isPlaintextHost || isOfOperator ? operatorClient() : tenantClient();
        FutureTask<String> exchange =
                new FutureTask<>(() -> client.execute(request, response -> contentOf(url, response)));
        // On a platform thread, because a slow look-up of a name would block the carrier of a virtual thread.
        Thread.ofPlatform().daemon().name("identity-provider").start(exchange);
        try {
            return exchange.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            request.cancel();
            throw new IOException(url + " did not answer within " + TIMEOUT.toSeconds() + " s", e);
        } catch (ExecutionException e) {
            throw new IOException(url + " cannot be read: " + e.getCause(), e);
        } catch (InterruptedException _) {
            request.cancel();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while reading " + url);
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

    /** Creates the client on first use, because most installations have no provider. */
    private synchronized CloseableHttpClient operatorClient() {
        CloseableHttpClient client = operatorClient == null ? newClient(names) : operatorClient;
        operatorClient = client;
        return client;
    }

    private synchronized CloseableHttpClient tenantClient() {
        CloseableHttpClient client = tenantClient == null ? newClient(new LocalAddressFilter(names)) : tenantClient;
        tenantClient = client;
        return client;
    }

    private CloseableHttpClient newClient(DnsResolver resolver) {
        Timeout timeout = Timeout.of(TIMEOUT);
        return HttpClients.custom()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .setDnsResolver(resolver)
                        .setTlsSocketStrategy(new DefaultClientTlsStrategy(authorities.context()))
                        .setMaxConnTotal(MAX_CONNECTIONS)
                        .setMaxConnPerRoute(MAX_CONNECTIONS)
                        .setDefaultConnectionConfig(ConnectionConfig.custom()
                                .setConnectTimeout(timeout)
                                .setSocketTimeout(timeout)
                                .build())
                        .build())
                .setRoutePlanner(new SystemDefaultRoutePlanner(ProxySelector.getDefault()))
                .disableAutomaticRetries()
                .disableRedirectHandling()
                .disableContentCompression()
                .disableCookieManagement()
                .build();
    }

    @Override
    public synchronized void close() throws IOException {
        if (operatorClient != null) {
            operatorClient.close();
        }
        if (tenantClient != null) {
            tenantClient.close();
        }
    }
}
