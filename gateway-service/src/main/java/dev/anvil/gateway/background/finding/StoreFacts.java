package dev.anvil.gateway.background.finding;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.CountTasksResponse;
import dev.anvil.admin.v1.EventTargetStatus;
import dev.anvil.admin.v1.SpaceDescription;
import dev.anvil.metadata.v1.ListMassDeletionsResponse.Deletion;
import dev.anvil.model.finding.Finding;
import dev.anvil.status.DrainDelays;
import dev.anvil.status.TrafficStatistics;
import java.time.Instant;
import java.util.List;

/** What other services know about the region. Each method throws {@code ServiceFailure} if they do not answer. */
public interface StoreFacts {

    /** The reason of the failure of {@link #cluster} if no membership service is reachable. */
    String NO_MEMBERSHIP = "NO_MEMBERSHIP";

    ClusterView cluster();

    SpaceDescription space();

    CountTasksResponse tasks();

    DrainDelays drainDelays();

    boolean isDeletionHalted();

    List<TrafficStatistics> traffic(Instant after);

    List<Deletion> massDeletions();

    List<EventTargetStatus> eventTargets();

    /** Returns what the other gateways have shared in the last two minutes. */
    List<Finding> sharedFindings();

    /** Replaces the findings that only this gateway knows. */
    void share(List<Finding> findings);
}
