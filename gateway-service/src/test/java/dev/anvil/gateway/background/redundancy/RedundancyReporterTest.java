package dev.anvil.gateway.background.redundancy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.peer.BlobRedundancy;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.metadata.v1.CensusGroup;
import dev.anvil.metadata.v1.CensusGroup.Condition;
import dev.anvil.metadata.v1.GetCensusResponse;
import dev.anvil.metadata.v1.SurvivedFailures;
import org.junit.jupiter.api.Test;

class RedundancyReporterTest {
    private Tolerance newBlobs = new Tolerance(2, 1, 0);
    private double countedShare = 1;
    private int missingDrives;

    @Test
    void aRolloutWaitsForRepairsEvenIfObjectsWouldSurviveAnotherNode() {
        assertThat(waitsFor(Condition.COMPLETE, 1)).isFalse();
        assertThat(waitsFor(Condition.REPAIRING, 1)).isTrue();
        assertThat(waitsFor(Condition.DRIVE_ABSENT, 1)).isTrue();

        countedShare = 0.9;
        assertThat(waitsFor(Condition.COMPLETE, 1)).isTrue();
    }

    @Test
    void objectsOnTooFewNodesMatterOnlyIfTheyCanBeSpread() {
        assertThat(waitsFor(Condition.COMPLETE, 0)).isTrue();

        newBlobs = new Tolerance(2, 0, 0);
        assertThat(waitsFor(Condition.COMPLETE, 0)).isFalse();
    }

    @Test
    void damageThatCannotBeRepairedMattersOnlyIfTheNextNodeWouldAddToIt() {
        assertThat(waitsFor(Condition.NO_TARGET, 1)).isFalse();
        assertThat(waitsFor(Condition.NO_TARGET, 0)).isTrue();
        assertThat(waitsFor(Condition.UNREADABLE, -1)).isFalse();

        missingDrives = 3;
        assertThat(waitsFor(Condition.UNREADABLE, -1)).isTrue();
    }

    private boolean waitsFor(Condition condition, int survivedNodes) {
        SurvivedFailures survives =
                SurvivedFailures.newBuilder().setNodes(survivedNodes).build();
        GetCensusResponse census = GetCensusResponse.newBuilder()
                .setCountedShare(countedShare)
                .setSurvives(survives)
                .addHistogram(CensusGroup.newBuilder()
                        .setCondition(condition)
                        .setSurvives(survives)
                        .setBlobs(1))
                .build();
        return RedundancyReporter.obstacleToStop(new BlobRedundancy(census), newBlobs, missingDrives)
                .isPresent();
    }
}
