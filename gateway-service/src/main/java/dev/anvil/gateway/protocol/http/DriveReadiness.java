package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.backend.cluster.PlacementViewSource;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Objects can only be stored if there are drives for them. With full drives the gateway stays ready, because load
 * balancers would otherwise also keep away reads, and the deletions that free space.
 */
@Component
record DriveReadiness(ObjectProvider<PlacementViewSource> views) implements ReadinessCondition {
    @Override
    public Optional<String> problem() {
        return views.stream().anyMatch(view -> view.current().defaultScheme().isEmpty())
                ? Optional.of("no drive is available for new objects")
                : Optional.empty();
    }

    @Override
    public Optional<String> writeProblem() {
        return problem().isEmpty()
                        && views.stream().anyMatch(view -> !view.current().acceptsBlobs())
                ? Optional.of("new objects cannot be stored, because too many drives are full, failed or drained")
                : Optional.empty();
    }
}
