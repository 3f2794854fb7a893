package dev.anvil.gateway.memory;

import dev.anvil.gateway.backend.catalogue.RegionDirectory;
import dev.anvil.model.RegionName;
import java.util.Map;
import java.util.Optional;

/** @param others the endpoints of the regions other than that of the gateway */
public record MemoryRegions(Map<RegionName, String> others) implements RegionDirectory {
    @Override
    public Optional<String> endpointOf(RegionName region) {
        return Optional.ofNullable(others.get(region));
    }

    @Override
    public boolean hasSeveralRegions() {
        return !others.isEmpty();
    }
}
