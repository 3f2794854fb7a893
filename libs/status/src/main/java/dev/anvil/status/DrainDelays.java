package dev.anvil.status;

import dev.anvil.admin.v1.RebalancingStatus;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The reasons for which workers have put off the drains of drives, by the id of the drive. */
public record DrainDelays(Map<String, String> reasons) {
    public static DrainDelays of(RebalancingStatus status) {
        return new DrainDelays(status.getDelayedDrivesList().stream()
                .collect(Collectors.toMap(drive -> drive, _ -> status.getDrainObstacle())));
    }

    public Optional<String> ofAny(Collection<String> drives) {
        return drives.stream().filter(reasons::containsKey).findFirst().map(reasons::get);
    }
}
