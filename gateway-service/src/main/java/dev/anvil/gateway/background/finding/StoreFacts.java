package dev.anvil.gateway.background.finding;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.CountTasksResponse;
import dev.anvil.model.finding.Finding;
import dev.anvil.status.DrainDelays;
import dev.anvil.status.TrafficStatistics;
import java.time.Instant;
import java.util.List;

/** What other services know about the region. Each method throws {@code ServiceFailure} if they do not answer. */
public interface StoreFacts {
    /** A restore to the point in time {@code undoAt} undoes the deletion. */
    record MassDeletion(String tenant, String bucket, String undoAt, long objects) {}

    ClusterView cluster();

    CountTasksResponse tasks();

    DrainDelays drainDelays();

    boolean isDeletionHalted();

    List<TrafficStatistics> traffic(Instant after);

    List<MassDeletion> massDeletions();

    /** Returns what the other gateways have shared in the last two minutes. */
    List<Finding> sharedFindings();

    /** Replaces the findings that only this gateway knows. */
    void share(List<Finding> findings);
}
