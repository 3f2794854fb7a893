package dev.anvil.gateway.backend.cluster;

import dev.anvil.catalogue.redundancy.RemainingDrives;
import dev.anvil.gateway.backend.cluster.PlacementSampler.Sample;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.placement.PlacementView;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/**
 * The size of the objects that still fit. It is found by filling the drives on paper with the real placement: a sample
 * of blobs tells how fast each drive fills, and when one is full, the others continue with the scheme that they allow.
 *
 * @param objectBytes the content that fits until writes are refused
 * @param protectedBytes the part of it that survives the loss of two drives, or of as many as the usual scheme
 * @param unusableBytes the space that is left then, because an object needs several drives or nodes
 */
record UsableCapacity(long objectBytes, long protectedBytes, long unusableBytes) {
    /** Each round fills this part of the drives, so that the rounds grow with the logarithm of their number. */
    private static final int FILLED_DIVISOR = 8;

    private static final PlacementSampler LARGE_BLOBS = new PlacementSampler(UnaryOperator.identity());

    /** Returns the free bytes of the drives that would take shards. Nodes on the same disk divide its space. */
    static Map<DriveId, Long> freeBytes(
            ClusterView view, Predicate<NodeState> counted, ToLongFunction<DriveView> freeOn) {
        Map<DriveView, NodeView> drives = new HashMap<>(new RemainingDrives(view).listed());
        drives.entrySet()
                .removeIf(drive -> !drive.getKey().readable()
                        || !counted.test(drive.getValue().state()));
        Map<Long, Set<NodeId>> nodesByDisk = new HashMap<>();
        drives.forEach((drive, node) -> nodesByDisk
                .computeIfAbsent(drive.diskId(), _ -> new HashSet<>())
                .add(node.id()));
        nodesByDisk.remove(DriveView.UNKNOWN_DISK);
        Map<DriveId, Long> free = new HashMap<>();
        drives.forEach((drive, node) -> free.put(
                drive.id(),
                freeOn.applyAsLong(drive)
                        / nodesByDisk
                                .getOrDefault(drive.diskId(), Set.of(node.id()))
                                .size()));
        free.values().removeIf(bytes -> bytes <= 0);
        return free;
    }

    /**
     * Returns the usable capacity for large objects from a small sample, because uploads wait for it after each new
     * view.
     */
    static long estimate(PlacementView placement, Map<DriveId, Long> free) {
        return estimate(placement, free, Set.of(), LARGE_BLOBS).objectBytes();
    }

    static UsableCapacity estimate(
            PlacementView placement, Map<DriveId, Long> free, Set<DriveId> slow, PlacementSampler sampler) {
        return fill(placement, new HashMap<>(free), view -> sampler.estimate(view, slow));
    }

    /** @param slow the drives that writes avoid, which may cost space */
    static UsableCapacity exact(
            PlacementView placement, Map<DriveId, Long> free, Set<DriveId> slow, PlacementSampler sampler) {
        return fill(placement, new HashMap<>(free), view -> sampler.sample(view, slow));
    }

    private static UsableCapacity fill(
            PlacementView placement, Map<DriveId, Long> free, Function<PlacementView, Sample> sampler) {
        double objectBytes = 0;
        double protectedBytes = 0;
        PlacementView view = placement.withWritable(free.keySet());
        while (view.acceptsBlobs()) {
            Sample sample = sampler.apply(view);
            int data = sample.data();
            int shards = sample.shards();
            double added = fillNextDrives(sample, free) * data / shards;
            objectBytes += added;
            protectedBytes += shards - data
                            >= Math.min(2, view.defaultScheme().orElseThrow().parity())
                    ? added
                    : 0;
            view = placement.withWritable(free.keySet());
        }
        long unusable = free.values().stream().mapToLong(Long::longValue).sum();
        return new UsableCapacity(Math.round(objectBytes), Math.round(protectedBytes), unusable);
    }

    /** Removes at least one drive, and returns the bytes that all drives have taken until then. */
    private static double fillNextDrives(Sample sample, Map<DriveId, Long> free) {
        Map<DriveId, Integer> rates = sample.rates();
        double[] fullAfter = rates.entrySet().stream()
                .mapToDouble(rate -> (double) free.getOrDefault(rate.getKey(), 0L) / rate.getValue())
                .sorted()
                .toArray();
        // Drives that every blob needs cannot be left out without a change of the scheme.
        double time = fullAfter[(fullAfter.length - sample.shards()) / FILLED_DIVISOR];
        double taken = 0;
        for (Map.Entry<DriveId, Integer> rate : rates.entrySet()) {
            long left = free.getOrDefault(rate.getKey(), 0L);
            long bytes = time >= (double) left / rate.getValue() ? left : (long) (time * rate.getValue());
            free.put(rate.getKey(), left - bytes);
            taken += (double) bytes;
        }
        free.values().removeIf(bytes -> bytes <= 0);
        return taken;
    }
}
