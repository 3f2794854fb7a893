package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.backend.catalogue.CatalogueAvailability;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** A gateway whose catalogue is full stays ready: load balancers must still send reads and deletions to it. */
@Component
record CatalogueReadiness(ObjectProvider<CatalogueAvailability> catalogues) implements ReadinessCondition {
    @Override
    public Optional<String> problem() {
        return catalogues.stream()
                .map(CatalogueAvailability::problem)
                .flatMap(Optional::stream)
                .findFirst();
    }

    @Override
    public Optional<String> writeProblem() {
        return catalogues.stream().anyMatch(CatalogueAvailability::isFull)
                ? Optional.of("the file system of the databases is nearly full: objects can be read and deleted, but"
                        + " nothing can be added")
                : Optional.empty();
    }
}
