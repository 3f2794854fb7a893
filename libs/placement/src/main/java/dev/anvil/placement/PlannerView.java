package dev.anvil.placement;

import dev.anvil.model.BlobLayout;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The cluster as the {@link ShardPlanner} sees it.
 *
 * @param withoutFailures the scheme that new blobs would get if no drive had failed
 * @param afterDrains the scheme that a blob must get when it leaves the draining drives
 * @param awaitsANode whether three or more nodes remain after the drains, and one of them is away
 */
public record PlannerView(
        List<PlannerDrive> drives,
        Set<DriveId> draining,
        RedundancyScheme withoutFailures,
        Function<BlobLayout, RedundancyScheme> afterDrains,
        boolean awaitsANode) {
    /** Returns the drives that stay, and that all nodes can read. */
    public List<PlannerDrive> available() {
        return drives.stream().filter(drive -> mayHold(drive, Goal.LAYOUT)).toList();
    }

    boolean mayHold(PlannerDrive drive, Goal goal) {
        return !draining.contains(drive.id())
                && drive.state() != PlannerDrive.State.ABSENT
                && (drive.state() != PlannerDrive.State.UNREACHABLE || goal.isRepair());
    }
}
