package dev.anvil.postgres.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StandbyHealthTest {
    private final StandbyHealth health = new StandbyHealth(Duration.ZERO);

    @BeforeEach
    void followUntilPosition100() {
        assertThat(health.observe(100, 100, Duration.ZERO)).isTrue();
    }

    @Test
    void theFirstCommitAfterAPauseWaitsForTheDiskToSpinUp() {
        Duration later = Duration.ofHours(1);
        health.observe(Optional.of(new ControlSession.Progress(100, 100, true, true)), 100, later);

        assertThat(health.isWorthWaitingFor(later.plusSeconds(20))).isTrue();
        assertThat(health.isWorthWaitingFor(later.plusSeconds(30))).isFalse();

        health.observe(Optional.of(new ControlSession.Progress(200, 200, true, true)), 200, later);
        assertThat(health.isWorthWaitingFor(later.plus(StandbyHealth.QUORUM_TIMEOUT)))
                .isFalse();
    }

    @Test
    void aStandbyThatReceivesNothingLeavesTheQuorumBeforeItIsReplaced() {
        assertThat(health.observe(100, 100, StandbyHealth.QUORUM_TIMEOUT)).isFalse();

        assertThat(health.isWorthWaitingFor(StandbyHealth.QUORUM_TIMEOUT)).isFalse();
        assertThat(health.isStuck(StandbyHealth.MAX_SILENCE)).isFalse();
        assertThat(health.isStuck(StandbyHealth.MAX_SILENCE.plusSeconds(1))).isTrue();
    }

    @Test
    void theReplayMayPauseForALimitedTimeWhileTheLogArrives() {
        Duration tooLate = StandbyHealth.MAX_REPLAY_PAUSE.plusSeconds(1);

        assertThat(health.observe(200, 100, StandbyHealth.MAX_REPLAY_PAUSE)).isTrue();
        assertThat(health.observe(300, 100, tooLate)).isFalse();
        assertThat(health.isStuck(tooLate)).isTrue();
    }

    @Test
    void theReplayOfABacklogIsProgressButCommitsDoNotWaitForIt() {
        Duration later = Duration.ofHours(1);

        assertThat(health.observe(900, 100, Duration.ZERO)).isTrue();
        assertThat(health.observe(900, 200, later)).isTrue();
        assertThat(health.isStuck(later)).isFalse();
        assertThat(health.isWorthWaitingFor(later)).isFalse();
    }

    @Test
    void theStandbyOfAnIdlePrimaryIsHealthy() {
        Duration later = Duration.ofHours(1);

        health.observe(Optional.of(new ControlSession.Progress(100, 100, true, true)), 100, later);

        assertThat(health.isStuck(later)).isFalse();
        assertThat(health.isWorthWaitingFor(later)).isTrue();
    }
}
