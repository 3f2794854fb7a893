package dev.anvil.metadata.upkeep;

import dev.anvil.catalogue.lifecycle.LifecycleRules;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.feed.FeedUpkeep;
import dev.anvil.metadata.usage.RegionalUsageStore;
import dev.anvil.metadata.usage.ReportedUsageRows;
import dev.anvil.model.DriveId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** One round of upkeep of the regional catalogue. */
public final class Upkeep {
    /** A little longer than the undo of a mass deletion is offered. */
    private static final Duration BURST_MEMORY = Duration.ofDays(8);

    private static final int ROWS_PER_BATCH = 5_000;
    private static final int MAX_BATCHES = 100;

    /** Replicas of versions that were deleted for good are refused for this long, also after a site was away. */
    private static final Duration DELETION_MEMORY = Duration.ofDays(30);

    /** Longer than the usual absence of a drive, for which a reclaim waits. */
    private static final Duration OVERDUE = Duration.ofDays(7);

    private final RegionalDatabase database;
    private final RegionalUsageStore usage;
    private final Optional<ReportedUsageRows> reported;
    private final Duration commitRetention;
    private long knownEpoch;
    private long roundsSinceEpoch;

    public Upkeep(
            RegionalDatabase database,
            RegionalUsageStore usage,
            Optional<ReportedUsageRows> reported,
            Duration commitRetention) {
        this.reported = reported;
        this.database = database;
        this.usage = usage;
        this.commitRetention = commitRetention;
    }

    /** Executes all steps, also if one of them fails. Throws the first failure at the end. */
    public void run() {
        List<Runnable> steps = List.of(
                new FeedUpkeep(database)::run,
                usage::aggregate,
                this::examineRemovals,
                () -> repeat("forget_removal_counts"),
                () -> repeat("forget_edit_counts", BURST_MEMORY),
                () -> repeat("forget_commits", commitRetention),
                () -> repeat("forget_deleted_versions", DELETION_MEMORY),
                () -> repeat("forget_refusals"),
                () -> repeat("release_kept_blobs"),
                () -> repeat("reclaim_overdue_blobs", OVERDUE),
                () -> repeat("forget_lifecycle_keys", LifecycleRules.SCAN_INTERVAL),
                () -> reported.ifPresent(rows -> rows.report(usage)),
                this::advanceEpoch);
        RuntimeException failure = null;
        for (Runnable step : steps) {
            try {
                step.run();
            } catch (RuntimeException e) {
                if (failure == null) {
                    failure = e;
                }
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Records which drives the backups have lost. A node that is down for a while still has its shards. */
    public void noteDrivesOfBackups(ClusterView view) {
        List<NodeView> nodes = view.nodes(NodeRole.STORAGE);
        if (view.settling() || nodes.isEmpty()) {
            return;
        }
        Object present = nodes.stream()
                .filter(node -> !node.state().isWorseThan(NodeState.DOWN))
                .flatMap(node -> node.drives().stream())
                .filter(DriveView::readable)
                .map(drive -> drive.id().value())
                .toArray(UUID[]::new);
        database.call("select note_drives_of_backups(?)", present);
        Object removed = view.givenUp().stream()
                .filter(drive -> view.nodeOf(drive).stream().allMatch(node -> node.state() == NodeState.DECOMMISSIONED))
                .map(DriveId::value)
                .toArray(UUID[]::new);
        repeatUntilZero("select release_removed_shards(?, ?)", removed, ROWS_PER_BATCH);
    }

    /** Calls a function that handles a batch of rows, until it finds none. */
    private void repeat(String function) {
        repeatUntilZero("select " + function + "(?)", ROWS_PER_BATCH);
    }

    private void repeatUntilZero(String sql, Object... parameters) {
        for (int batch = 0; batch < MAX_BATCHES; batch++) {
            if (database.value(Integer.class, sql, parameters) == 0) {
                return;
            }
        }
    }

    /** Looks for mass deletions, with one transaction for each bucket. */
    private void examineRemovals() {
        long deadline = System.nanoTime() + Duration.ofSeconds(1).toNanos();
        for (UUID bucket : database.list((row, _) -> row.getObject(1, UUID.class), "select buckets_to_examine()")) {
            database.call("select examine_removals(?)", bucket);
            if (System.nanoTime() - deadline > 0) {
                return;
            }
        }
    }

    /** The only step that is needed while the catalogue is idle. It writes nothing then. */
    void advanceEpoch() {
        roundsSinceEpoch++;
        long epoch = database.value(Long.class, "select advance_epoch(?, ?)", knownEpoch, roundsSinceEpoch);
        if (epoch != knownEpoch) {
            knownEpoch = epoch;
            roundsSinceEpoch = 0;
        }
    }

    /** Calls a function that deletes old rows in batches and returns their number. */
    private void repeat(String function, Duration retention) {
        for (int batch = 0; batch < MAX_BATCHES; batch++) {
            int deleted = database.value(
                    Integer.class,
                    "select " + function + "(?::interval, ?)",
                    SqlValues.interval(retention),
                    ROWS_PER_BATCH);
            if (deleted < ROWS_PER_BATCH) {
                return;
            }
        }
    }
}
