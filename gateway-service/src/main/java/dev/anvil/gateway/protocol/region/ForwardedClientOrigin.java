package dev.anvil.gateway.protocol.region;

import dev.anvil.model.RegionName;

/**
 * How a client reached the gateway that forwarded its request.
 *
 * @param region the region that the client signed for: that of the first gateway, or that of the bucket
 * @param host the host name that the client used, which its signature covers
 * @param domain the domain whose subdomains are buckets at the first gateway
 * @param client the address of the client
 * @param scheme {@code https} if the client used TLS
 */
public record ForwardedClientOrigin(RegionName region, String host, String domain, String client, String scheme) {}
