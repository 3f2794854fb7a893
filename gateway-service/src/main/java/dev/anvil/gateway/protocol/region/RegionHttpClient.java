package dev.anvil.gateway.protocol.region;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.CharCodingConfig;
import org.apache.hc.core5.http.protocol.BasicHttpContext;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/**
 * HTTP connections to gateways of other regions. Requests and responses are passed on unchanged: redirects, retries,
 * decompression and additional headers would invalidate signed requests.
 */
final class RegionHttpClient implements AutoCloseable {
    private static final Timeout CONNECT_TIMEOUT = Timeout.ofSeconds(3);

    /** The timeout between two packets of a body. It is the same as for clients. */
    private static final Timeout SOCKET_TIMEOUT = Timeout.ofSeconds(60);

    /** The timeout for the head of a response. A copy within the other region may take minutes. */
    private static final Timeout RESPONSE_TIMEOUT = Timeout.ofMinutes(5);

    /** The timeout for a free connection of the pool. */
    private static final Timeout POOL_TIMEOUT = Timeout.ofSeconds(1);

    /** Shorter than the time for which gateways keep idle connections, to avoid using one that is being closed. */
    private static final TimeValue KEEP_ALIVE = TimeValue.ofSeconds(30);

    private static final TimeValue VALIDATE_AFTER_INACTIVITY = TimeValue.ofSeconds(1);

    private final CloseableHttpClient client;

    RegionHttpClient(int maxConnections, DnsResolver names) {
        CharCodingConfig latin1 = CharCodingConfig.custom()
                .setCharset(StandardCharsets.ISO_8859_1)
                .build();
        client = HttpClients.custom()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .setDnsResolver(names)
                        .setMaxConnTotal(maxConnections)
                        .setMaxConnPerRoute(maxConnections)
                        .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                                .charCodingConfig(latin1)
                                .build())
                        .setDefaultConnectionConfig(ConnectionConfig.custom()
                                .setConnectTimeout(CONNECT_TIMEOUT)
                                .setSocketTimeout(SOCKET_TIMEOUT)
                                .setValidateAfterInactivity(VALIDATE_AFTER_INACTIVITY)
                                .setTimeToLive(TimeValue.ofMinutes(10))
                                .build())
                        .build())
                .setDefaultRequestConfig(RequestConfig.custom()
                        .setConnectionRequestTimeout(POOL_TIMEOUT)
                        .setResponseTimeout(RESPONSE_TIMEOUT)
                        .setExpectContinueEnabled(true)
                        .setProtocolUpgradeEnabled(false)
                        .build())
                .setKeepAliveStrategy((_, _) -> KEEP_ALIVE)
                .disableAutomaticRetries()
                .disableRedirectHandling()
                .disableContentCompression()
                .disableCookieManagement()
                .disableAuthCaching()
                .disableDefaultUserAgent()
                .build();
    }

    /**
     * Returns the response, which the caller must close. Closing reads the rest of the body, unless the request is
     * cancelled first.
     */
    ClassicHttpResponse send(HttpHost host, HttpUriRequestBase request) throws IOException {
        return client.executeOpen(host, request, new BasicHttpContext());
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
