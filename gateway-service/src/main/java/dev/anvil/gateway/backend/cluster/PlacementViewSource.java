package dev.anvil.gateway.backend.cluster;

import dev.anvil.placement.PlacementView;

/** Provides the latest view of the region's drives for placement. */
@FunctionalInterface
public interface PlacementViewSource {
    PlacementView current();
}
