package dev.anvil.client.history;

import dev.anvil.api.v1.History;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings and the state of a bucket's history.
 *
 * @param retention how long deleted and overwritten objects are kept; zero if the history is off
 * @param defaultRetention whether the retention is that of the installation
 * @param earliest the earliest time that can be read and restored, apart from snapshots
 * @param now the clock of the catalogue
 * @param snapshotBytes the part of {@code historyBytes} that snapshots and branches keep
 * @param branch null unless the bucket is a branch
 * @param changes the last restores, undeletions and merges, the newest first
 */
public record BucketHistory(
        Duration retention,
        boolean defaultRetention,
        Instant earliest,
        Instant now,
        long historyBytes,
        long snapshotBytes,
        List<SnapshotSchedule> schedules,
        @Nullable Branch branch,
        List<BucketChangeInfo> changes,
        List<UnreliablePeriod> unreliablePeriods,
        @Nullable MassDeletion massDeletion) {
    /**
     * Clients have deleted or overwritten unusually many objects.
     *
     * @param undoAt the last point in time before they began
     */
    public record MassDeletion(String undoAt, Instant started, long objects) {}

    /** The times in this period are refused, because the clock of the catalogue was wrong. */
    public record UnreliablePeriod(Instant start, Instant end) {}

    public BucketHistory {
        unreliablePeriods = List.copyOf(unreliablePeriods);
        schedules = List.copyOf(schedules);
        changes = List.copyOf(changes);
    }

    /** Returns whether deletions can be undone. */
    public boolean isOn() {
        return retention.isPositive();
    }

    public static BucketHistory of(History message) {
        var deletion = message.getMassDeletion();
        return new BucketHistory(
                TimeProtoConverter.duration(message.getRetention()),
                message.getDefaultRetention(),
                TimeProtoConverter.instant(message.getEarliest()),
                TimeProtoConverter.instant(message.getNow()),
                message.getHistoryBytes(),
                message.getSnapshotBytes(),
                message.getSchedulesList().stream().map(SnapshotSchedule::of).toList(),
                message.hasBranch() ? Branch.of(message.getBranch()) : null,
                message.getChangesList().stream().map(BucketChangeInfo::of).toList(),
                message.getUnreliablePeriodsList().stream()
                        .map(period -> new UnreliablePeriod(
                                TimeProtoConverter.instant(period.getStart()),
                                TimeProtoConverter.instant(period.getEnd())))
                        .toList(),
                message.hasMassDeletion()
                        ? new MassDeletion(
                                deletion.getUndoAt(),
                                TimeProtoConverter.instant(deletion.getStarted()),
                                deletion.getObjects())
                        : null);
    }
}
