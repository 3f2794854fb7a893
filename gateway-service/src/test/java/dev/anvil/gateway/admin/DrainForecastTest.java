package dev.anvil.gateway.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.GetDrainPreviewResponse;
import dev.anvil.metadata.v1.MeasureBlobsResponse;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DrainForecastTest {
    @Test
    void fiveOfSixDrivesNeedMoreSpaceForTheSameRedundancy() {
        GetDrainPreviewResponse preview = drainFirst(400, 1_000, 1_000, 1_000, 1_000, 1_000, 1_000);

        assertThat(preview.getObstacle()).isEmpty();
        assertThat(preview.getNeedsConsent()).isTrue();
        assertThat(preview.getSchemeAfter()).isEqualTo("2+2");
        assertThat(preview.getSurvivesAfter().getDisks()).isEqualTo(2);
        assertThat(preview.getUsedBytesAfter()).isEqualTo(3_200);
    }

    @Test
    void aDrainThatDoesNotFitIsRefused() {
        assertThat(drainFirst(610, 1_000, 1_000, 1_000, 1_000, 1_000, 1_000).getObstacle())
                .contains("do not fit");
    }

    @ParameterizedTest
    @ValueSource(ints = {950, 1_000})
    void aFullDriveCanBeReplacedByOneOfTheSameSize(int used) {
        List<DriveView> drives = IntStream.range(0, 7)
                .mapToObj(i -> new DriveView(DriveId.create(), 1_000, i < 6 ? used : 0, true, true))
                .toList();

        assertThat(drainFirst(used, drives).getObstacle()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 950})
    void roomOnDrivesThatHaveAShardOfEveryBlobDoesNotMakeUpForASmallSuccessor(int used) {
        List<DriveView> drives = IntStream.range(0, 7)
                .mapToObj(i -> new DriveView(DriveId.create(), i < 6 ? 1_000 : used - 30, i < 6 ? used : 0, true, true))
                .toList();

        assertThat(drainFirst(used, drives).getObstacle()).contains("lack 30 B");
    }

    @Test
    void oneLargeDriveTakesOnlyOneShardOfEachBlob() {
        assertThat(drainFirst(650, 1_000, 1_000, 1_000, 1_000, 1_000, 100_000).getObstacle())
                .contains("do not fit");
    }

    @Test
    void aDrainThatOnlyMovesShardsNeedsNoConsent() {
        assertThat(drainFirst(100, 1_000, 1_000, 1_000, 1_000, 1_000, 1_000, 1_000)
                        .getNeedsConsent())
                .isFalse();
    }

    @Test
    void drainOfAWorkingDriveNeedsConsentWhileAnotherHasFailed() {
        List<DriveView> drives = IntStream.range(0, 9)
                .mapToObj(i -> new DriveView(DriveId.create(), 1_000, 100, i > 0, i > 0))
                .toList();

        assertThat(drainFirst(100, drives).getNeedsConsent())
                .as("the failed drive")
                .isFalse();
        GetDrainPreviewResponse preview = drainFirst(100, drives.reversed());
        assertThat(preview.getNeedsConsent()).isTrue();
        assertThat(preview.getWarningsList()).singleElement().asString().contains("may survive less");
    }

    private static GetDrainPreviewResponse drainFirst(long usedPerDrive, long... capacities) {
        return drainFirst(
                usedPerDrive,
                LongStream.of(capacities)
                        .mapToObj(capacity -> new DriveView(DriveId.create(), capacity, usedPerDrive, true, true))
                        .toList());
    }

    private static GetDrainPreviewResponse drainFirst(long usedPerDrive, List<DriveView> drives) {
        NodeView node = new NodeView(
                NodeId.create(),
                NodeRole.STORAGE,
                new HostPort("a", 1),
                "",
                NodeState.UP,
                Instant.EPOCH,
                drives,
                false);
        MeasureBlobsResponse.Builder blobs = MeasureBlobsResponse.newBuilder();
        blobs.addGroupsBuilder()
                .setData(4)
                .setParity(2)
                .setBlobs(10)
                .setBytes(4 * usedPerDrive)
                .setBytesOnDrives(usedPerDrive);
        return new DrainForecast(
                        ClusterView.of(1, false, List.of(node)),
                        Set.of(drives.getFirst().id()),
                        _ -> blobs.build())
                .response(false);
    }
}
