package dev.anvil.gateway.backend.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.anvil.blob.WritePlan;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.placement.DriveState;
import dev.anvil.placement.PlacementDrive;
import dev.anvil.placement.PlacementView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoomTest {
    private static final int OBJECT = 8;

    /** The free space of each drive, with a slash between nodes. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "9",
                "9 1",
                "4 4 4 4",
                "1 1 8 8",
                "1 1 1 1 1 1 9",
                "1 2 3 4 5 6 7 8",
                "1 1/2 2/9 9",
                "1/1/9 9 9 9",
                "1 2 3 4 1 2 3 4/1 1 1 1 1 1 1 1/4 4 4 4 4 4 4 4/2 2"
            })
    void equalsWhatFitsObjectByObject(String layout) {
        List<PlacementDrive> drives = new ArrayList<>();
        Map<DriveId, Long> free = new HashMap<>();
        for (String ofNode : layout.split("/", -1)) {
            NodeId node = new NodeId(new UUID(1, drives.size()));
            for (String size : ofNode.split(" ", -1)) {
                DriveId id = new DriveId(new UUID(2, drives.size()));
                drives.add(new PlacementDrive(id, node, "", Long.parseLong(size), DriveState.UP));
                free.put(id, 10_000 * Long.parseLong(size));
            }
        }
        PlacementView view = new PlacementView(drives);

        long promised = Room.forLargeObjects(view, free).objectBytes();

        assertThat(promised).isCloseTo(fill(view, free), withinPercentage(3));
    }

    private static long fill(PlacementView all, Map<DriveId, Long> free) {
        long stored = 0;
        for (PlacementView view = all; view.acceptsBlobs(); stored += OBJECT) {
            WritePlan plan = WritePlan.of(
                    view.schemeForWriting().orElseThrow(),
                    view.drivesFor(new BlobId(new UUID(0x17000, Long.MIN_VALUE | stored))),
                    drive -> all.drive(drive).orElseThrow().node());
            plan.drives().forEach(drive -> free.merge(drive, -plan.scheme().shardBytes(OBJECT), Long::sum));
            if (free.values().removeIf(bytes -> bytes <= 0)) {
                view = all.withWritable(free.keySet());
            }
        }
        return stored;
    }
}
