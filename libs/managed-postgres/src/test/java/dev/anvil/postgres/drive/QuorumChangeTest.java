package dev.anvil.postgres.drive;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class QuorumChangeTest {
    private static final Quorum ONE = Quorum.of(Set.of("a"));
    private static final Quorum TWO = Quorum.of(Set.of("a", "b"));

    private Duration now = Duration.ZERO;

    @Test
    void theRecordPromisesAQuorumOnlyAfterItsStandbysHaveTheEarlierCommits() {
        QuorumChange change = new QuorumChange(Quorum.NONE, Optional.empty());

        assertThat(next(change, TWO, Quorum.NONE, 900)).isEqualTo(new QuorumStep.Configure(TWO));
        assertThat(change.isConfirmed()).isFalse();
        change.applied(100);
        assertThat(next(change, TWO, Quorum.NONE, 99)).isEqualTo(new QuorumStep.AwaitStandbys());
        assertThat(change.isConfirmed()).isFalse();
        assertThat(next(change, TWO, Quorum.NONE, 100)).isEqualTo(new QuorumStep.WriteRecord(TWO));
        assertThat(change.isConfirmed()).isTrue();
    }

    @Test
    void aNewSettingIsNotConfirmedByThePositionOfTheOldOne() {
        QuorumChange change = new QuorumChange(ONE, Optional.empty());
        change.applied(100);
        var _ = next(change, ONE, ONE, 100);

        assertThat(next(change, TWO, ONE.widenedFor(TWO), 100)).isEqualTo(new QuorumStep.Configure(TWO));

        assertThat(change.isConfirmed()).isFalse();
        assertThat(change.needsCheckpoint()).isFalse();
    }

    @Test
    void theFirstQuorumNeedsACheckpointEvenIfItChangesBeforeItIsApplied() {
        QuorumChange change = new QuorumChange(Quorum.NONE, Optional.empty());

        var _ = next(change, ONE, Quorum.NONE, 0);
        var _ = next(change, TWO, Quorum.NONE, 0);
        assertThat(change.needsCheckpoint()).isTrue();

        change.applied(100);
        assertThat(change.needsCheckpoint()).isFalse();
    }

    @Test
    void eachStartWritesARecordEvenIfNothingHasChanged() {
        QuorumChange change = new QuorumChange(TWO, Optional.empty());
        change.applied(100);

        assertThat(next(change, TWO, TWO, 100)).isEqualTo(new QuorumStep.WriteRecord(TWO));
        change.recordProposed();
        assertThat(next(change, TWO, TWO, 100)).isEqualTo(new QuorumStep.Done());
    }

    @Test
    void aRepeatedStepBecomesOverdue() {
        QuorumChange change = new QuorumChange(TWO, Optional.empty());
        var _ = next(change, TWO, TWO, 0);
        now = QuorumChange.STEP_TIMEOUT.plusSeconds(1);

        var _ = next(change, TWO, TWO, 0);
        assertThat(change.isOverdue(now)).isTrue();

        change.applied(100);
        var _ = next(change, TWO, TWO, 0);
        assertThat(change.isOverdue(now)).isFalse();
    }

    private QuorumStep next(QuorumChange change, Quorum wanted, Quorum recorded, long flushed) {
        return change.next(
                new QuorumChange.Observation(
                        wanted, recorded, Optional.empty(), true, Map.of("a", flushed, "b", flushed)),
                now);
    }
}
