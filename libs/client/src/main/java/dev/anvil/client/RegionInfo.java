package dev.anvil.client;

import java.time.Instant;

/** A region. */
public record RegionInfo(String name, String endpoint, Instant created) {
    static RegionInfo of(dev.anvil.admin.v1.Region region) {
        return new RegionInfo(region.getName(), region.getEndpoint(), Instant.ofEpochMilli(region.getCreatedMillis()));
    }
}
