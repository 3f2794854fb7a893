package dev.anvil.postgres.drive;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How far the primary has come on its way to the wanted quorum. This class decides and has no I/O:
 * {@link ReplicatedPostgres} passes it what a round has observed, carries out the {@link QuorumStep} that it returns,
 * and reports the result.
 *
 * <p>A value of {@code synchronous_standby_names} goes through these states, and a new value begins at the left again:
 *
 * <pre>
 *   Written ──the server applies it──▶ Applied ◀──enough standbys have the earlier commits──▶ Confirmed
 * </pre>
 *
 * <p>Times are durations on a monotonic clock. Not thread-safe.
 */
final class QuorumChange {
    /** A step that has not taken effect after this time is reported. */
    static final Duration STEP_TIMEOUT = Duration.ofSeconds(30);

    /**
     * @param wanted the quorum of the standbys that are healthy now
     * @param recorded the quorum of the record in force
     * @param proposed the quorum of a record that is not in force yet
     * @param recordIsCurrent whether the newest record has the present witnesses and secrets
     * @param flushed the durable end of the log on each connected standby
     */
    record Observation(
            Quorum wanted,
            Quorum recorded,
            Optional<Quorum> proposed,
            boolean recordIsCurrent,
            Map<String, Long> flushed) {}

    private sealed interface State {
        /** @param needsCheckpoint whether commits waited for no standby before; only a checkpoint ends that at once */
        record Written(boolean needsCheckpoint) implements State {}

        /** @param position the end of the log when every further commit began to wait for the quorum */
        record Applied(long position) implements State {}

        record Confirmed(long position) implements State {}
    }

    private Quorum setting;
    private State state = new State.Written(false);
    private QuorumStep step = new QuorumStep.AwaitStandbys();
    private Duration stepSince = Duration.ZERO;

    /** Each start writes a record, which ends the {@link RestoreMarker} of any other data folder. */
    private boolean startRecorded;

    QuorumChange(Quorum recorded, Optional<Quorum> proposed) {
        this.setting = QuorumStep.atStart(recorded, proposed);
    }

    QuorumStep next(Observation seen, Duration now) {
        Set<String> upToDate = switch (state) {
            case State.Written _ -> Set.of();
            case State.Applied(long position) -> confirm(position, seen.flushed());
            case State.Confirmed(long position) -> confirm(position, seen.flushed());
        };
        Optional<Quorum> applied = state instanceof State.Written ? Optional.empty() : Optional.of(setting);
        QuorumStep next = QuorumStep.next(seen.wanted(), seen.recorded(), seen.proposed(), applied, upToDate);
        if (next instanceof QuorumStep.Done && !(startRecorded && seen.recordIsCurrent())) {
            next = new QuorumStep.WriteRecord(seen.wanted());
        }
        if (next instanceof QuorumStep.Configure(Quorum quorum) && !quorum.equals(setting)) {
            state = new State.Written(quorum.confirmations() > 0 && (!commitsWait() || needsCheckpoint()));
            setting = quorum;
        }
        if (!next.equals(step)) {
            step = next;
            stepSince = now;
        }
        return next;
    }

    /** Returns the standbys that have the log up to this position. */
    private Set<String> confirm(long position, Map<String, Long> flushed) {
        Set<String> upToDate = flushed.entrySet().stream()
                .filter(standby -> standby.getValue() >= position)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        state = setting.isReachedBy(upToDate) ? new State.Confirmed(position) : new State.Applied(position);
        return upToDate;
    }

    /** The result of {@link QuorumStep.WriteRecord}. */
    void recordProposed() {
        startRecorded = true;
    }

    /** The result of {@link QuorumStep.Configure}, with the end of the log at that moment. */
    void applied(long position) {
        state = new State.Applied(position);
    }

    /** Returns the quorum that belongs in the settings of the primary. */
    Quorum setting() {
        return setting;
    }

    boolean commitsWait() {
        return setting.confirmations() > 0;
    }

    boolean needsCheckpoint() {
        return state instanceof State.Written(boolean needsCheckpoint) && needsCheckpoint;
    }

    /** Returns whether enough standbys have all commits from before the present setting. */
    boolean isConfirmed() {
        return state instanceof State.Confirmed;
    }

    boolean isDone() {
        return step instanceof QuorumStep.Done;
    }

    boolean isOverdue(Duration now) {
        return now.minus(stepSince).compareTo(STEP_TIMEOUT) > 0;
    }
}
