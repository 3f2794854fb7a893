package dev.anvil.gateway.protocol.region;

import java.net.URI;
import java.util.Optional;
import org.apache.hc.core5.http.HttpHost;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Parses the configured endpoint of a region: a URL or HOST:PORT. */
final class RegionEndpointParser {
    private static final Logger LOG = LoggerFactory.getLogger(RegionEndpointParser.class);

    private RegionEndpointParser() {}

    /** Returns empty if the endpoint cannot be called by a gateway. Clients are then redirected. */
    static Optional<HttpHost> parse(String endpoint) {
        try {
            URI uri = URI.create(endpoint.contains("://") ? endpoint : "http://" + endpoint);
            if (uri.getHost() != null && uri.getScheme().matches("https?")) {
                return Optional.of(new HttpHost(uri.getScheme(), uri.getHost(), uri.getPort()));
            }
        } catch (IllegalArgumentException _) {
            // Reported below.
        }
        LOG.warn("Cannot forward requests to '{}': not a valid gateway address", endpoint);
        return Optional.empty();
    }
}
