package dev.anvil.gateway.backend.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.sun.management.ThreadMXBean;
import dev.anvil.blob.WritePlan;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.placement.DriveState;
import dev.anvil.placement.PlacementDrive;
import dev.anvil.placement.PlacementView;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UsableCapacityTest {
    private static final int OBJECT = 24;

    /** The layouts share it and the ids of their drives, so a sample that is used for other drives would be noticed. */
    private static final PlacementSampler SAMPLER = new PlacementSampler(UnaryOperator.identity());

    private final AtomicInteger plans = new AtomicInteger();
    private final PlacementSampler counting = new PlacementSampler(plan -> {
        plans.incrementAndGet();
        return plan;
    });

    /** The free space of each drive, with a slash between nodes. A tilde marks a slow drive. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "9",
                "9 1",
                "4 4 4 4",
                "4 4 4 ~4",
                "4 4 4 4 4 ~4",
                "4 4 4 4 4 4 ~4",
                "4 4/4 4/4 ~4",
                "4/4/4/4/4/4/4/~4",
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
        Set<DriveId> slow = new HashSet<>();
        for (String ofNode : layout.split("/", -1)) {
            NodeId node = new NodeId(new UUID(1, drives.size()));
            for (String drive : ofNode.split(" ", -1)) {
                String size = drive.replace("~", "");
                DriveId id = new DriveId(new UUID(2, drives.size()));
                drives.add(new PlacementDrive(id, node, "", Long.parseLong(size), DriveState.UP));
                if (drive.startsWith("~")) {
                    slow.add(id);
                }
                free.put(id, 10_000 * Long.parseLong(size));
            }
        }
        PlacementView view = new PlacementView(drives);

        long promised = UsableCapacity.exact(view, free, slow, SAMPLER).objectBytes();

        assertThat(UsableCapacity.estimate(view, free))
                .isCloseTo(UsableCapacity.exact(view, free, Set.of(), SAMPLER).objectBytes(), withinPercentage(10));
        assertThat(promised).isCloseTo(fill(view, free, slow), withinPercentage(3));
    }

    @Test
    void theExactRoomIsNotComputedOnTheThreadOfTheRequest() {
        PlacementView view = unequalDrives(36);
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long before = threads.getCurrentThreadAllocatedBytes();

        var _ = new UsableCapacityCalculator(UsableCapacityCalculator.OWN_THREAD, Duration.ofMinutes(5))
                .capacities(view, freeAfterWriting(0, view), Set.of());

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(5 << 20);
    }

    @ParameterizedTest
    @ValueSource(ints = {18, 360})
    void writesChangeTheRoomWithoutNewSamples(int drives) {
        PlacementView view = unequalDrives(drives);
        UsableCapacity before = UsableCapacity.exact(view, freeAfterWriting(0, view), Set.of(), counting);
        assertThat(plans.getAndSet(0)).isPositive();
        Map<DriveId, Long> free = freeAfterWriting(100 << 20, view);

        UsableCapacity after = UsableCapacity.exact(view, free, Set.of(), counting);

        assertThat(plans).hasValue(0);
        assertThat(after.objectBytes()).isLessThan(before.objectBytes());
        assertThat(after)
                .isEqualTo(UsableCapacity.exact(view, free, Set.of(), new PlacementSampler(UnaryOperator.identity())));
    }

    @Test
    void unevenWritesToNearlyFullDrivesOfChangingSizeRarelyNeedNewSamples() {
        List<PlacementDrive> drives = unequalDrives(36).drives();
        Map<DriveId, Long> free = new HashMap<>();
        drives.forEach(drive -> free.put(drive.id(), drive.weight() / 10));
        Random random = new Random(1);
        var _ = UsableCapacity.exact(new PlacementView(drives), free, Set.of(), counting);
        int plansOfFirstCall = plans.getAndSet(0);

        for (int call = 0; call < 20; call++) {
            free.replaceAll((_, bytes) -> bytes - random.nextLong(200 << 20));
            List<PlacementDrive> resized = drives.stream()
                    .map(drive -> new PlacementDrive(
                            drive.id(), drive.node(), "", drive.weight() + random.nextLong(1 << 30), DriveState.UP))
                    .toList();
            var _ = UsableCapacity.exact(new PlacementView(resized), free, Set.of(), counting);
        }

        assertThat(plans.get() / 20).isLessThan(plansOfFirstCall / 4);
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void callersGetAnEstimateWhileTheCalculationIsDelayed() {
        PlacementView view = unequalDrives(18);
        Map<DriveId, Long> free = freeAfterWriting(0, view);
        UsableCapacity exact = UsableCapacity.exact(view, free, Set.of(), SAMPLER);
        List<Runnable> delayed = new ArrayList<>();
        Executor delaysTheFirst = work -> {
            if (delayed.isEmpty()) {
                delayed.add(work);
            } else {
                work.run();
            }
        };
        UsableCapacityCalculator calculator = new UsableCapacityCalculator(delaysTheFirst, Duration.ofMillis(10));

        for (int call = 0; call < 2; call++) {
            assertThat(calculator.capacities(view, free, Set.of()).large().objectBytes())
                    .isNotEqualTo(exact.objectBytes())
                    .isCloseTo(exact.objectBytes(), withinPercentage(10));
        }
        delayed.getFirst().run();

        assertThat(calculator.capacities(view, free, Set.of()).large()).isEqualTo(exact);
    }

    private static PlacementView unequalDrives(int count) {
        return new PlacementView(IntStream.range(0, count)
                .mapToObj(i -> new PlacementDrive(
                        new DriveId(new UUID(2, i)),
                        new NodeId(new UUID(1, i % 3)),
                        "",
                        (4L + i % 5) << 40,
                        DriveState.UP))
                .toList());
    }

    private static Map<DriveId, Long> freeAfterWriting(long bytesPerDrive, PlacementView view) {
        return view.drives().stream()
                .collect(Collectors.toMap(PlacementDrive::id, drive -> drive.weight() - bytesPerDrive));
    }

    private static long fill(PlacementView all, Map<DriveId, Long> free, Set<DriveId> slow) {
        Function<DriveId, NodeId> nodeOf =
                drive -> all.drive(drive).orElseThrow().node();
        long stored = 0;
        for (PlacementView view = all; view.acceptsBlobs(); stored += OBJECT) {
            List<DriveId> drives = view.drivesFor(new BlobId(new UUID(0x17000, Long.MIN_VALUE | stored)));
            WritePlan plan = WritePlan.of(view.schemeForWriting().orElseThrow(), drives, nodeOf)
                    .avoiding(slow::contains, drives, nodeOf, UnaryOperator.identity());
            plan.drives().forEach(drive -> free.merge(drive, -plan.scheme().shardBytes(OBJECT), Long::sum));
            if (free.values().removeIf(bytes -> bytes <= 0)) {
                view = all.withWritable(free.keySet());
            }
        }
        return stored;
    }
}
