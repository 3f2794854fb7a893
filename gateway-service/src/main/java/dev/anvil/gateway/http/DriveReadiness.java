package dev.anvil.gateway.http;

import dev.anvil.gateway.cluster.PlacementViewSource;
import dev.anvil.placement.DriveState;
import dev.anvil.placement.PlacementView;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Objects can only be stored if there are drives for them. Full drives still serve reads and deletions. */
@Component
record DriveReadiness(ObjectProvider<PlacementViewSource> views) implements ReadinessCondition {
    @Override
    public Optional<String> problem() {
        return views.stream().anyMatch(view -> view.current().defaultScheme().isEmpty())
                ? Optional.of("no drive is available for new objects")
                : Optional.empty();
    }

    @Override
    public Optional<String> warning() {
        return views.stream().anyMatch(view -> isFull(view.current()))
                ? Optional.of("no drive accepts new objects, because the drives are full or read-only")
                : Optional.empty();
    }

    private static boolean isFull(PlacementView view) {
        return view.drives().stream().anyMatch(drive -> drive.state() == DriveState.READ_ONLY)
                && view.drives().stream().noneMatch(drive -> drive.state().takesNewShards());
    }
}
