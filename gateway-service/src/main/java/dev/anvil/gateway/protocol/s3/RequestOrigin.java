package dev.anvil.gateway.protocol.s3;

import dev.anvil.model.RegionName;

/**
 * How the client reached the gateway.
 *
 * @param path the path as it was sent
 * @param clientAddress the address of the client
 * @param region the region that signatures are expected to name: that of the gateway or that of the bucket
 * @param forwarded whether a gateway of another region forwarded the request
 */
public record RequestOrigin(
        String scheme, String host, String path, String clientAddress, RegionName region, boolean forwarded) {
    /** Returns the URL without its query, for {@code Location} elements. */
    public String url() {
        return scheme + "://" + host + path;
    }
}
