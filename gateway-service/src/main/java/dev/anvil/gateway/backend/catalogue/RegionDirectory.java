package dev.anvil.gateway.backend.catalogue;

import dev.anvil.model.RegionName;
import java.util.Optional;

/** The regions of the installation and their endpoints. */
public interface RegionDirectory {
    /** Returns a URL or HOST:PORT, or empty if none is configured. */
    Optional<String> endpointOf(RegionName region);

    /** Returns false as long as the regions are not known. */
    boolean hasSeveralRegions();
}
