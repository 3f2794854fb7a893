package dev.anvil.gateway.backend.cluster;

import dev.anvil.blob.WritePlan;
import dev.anvil.catalogue.redundancy.RemainingDrives;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.placement.PlacementView;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * What new objects can still use. It is found by filling the drives on paper with the real placement: a sample of blobs
 * tells how fast each drive fills, and when one is full, the others continue with the scheme that they allow.
 *
 * @param objectBytes the content that fits until writes are refused
 * @param protectedBytes the part of it that survives the loss of two drives, or of as many as the usual scheme
 * @param unusableBytes the space that is left then, because an object needs several drives or nodes
 */
record Room(long objectBytes, long protectedBytes, long unusableBytes) {
    /** The drives that one round draws. Few drives get the larger sample of blobs, because each of them matters. */
    private static final int DRAWS = 24_000;

    private static final int DRAWS_OF_ESTIMATE = 400;

    /** Each round fills this part of the drives, so that the rounds grow with the logarithm of their number. */
    private static final int FILLED_DIVISOR = 8;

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

    /** Returns the room for large objects from a small sample, because uploads wait for it after each new view. */
    static long estimate(PlacementView placement, Map<DriveId, Long> free) {
        return fill(
                        placement,
                        new HashMap<>(free),
                        view -> sample(view, DRAWS_OF_ESTIMATE, Set.of(), UnaryOperator.identity()))
                .objectBytes();
    }

    /** @param slow the drives that writes avoid, which may cost space */
    static Room forLargeObjects(PlacementView placement, Map<DriveId, Long> free, Set<DriveId> slow) {
        return exact(placement, free, slow, UnaryOperator.identity());
    }

    static Room forSmallObjects(PlacementView placement, Map<DriveId, Long> free, Set<DriveId> slow) {
        return exact(placement, free, slow, WritePlan::asCopies);
    }

    /** Takes tenths of a second, for which a virtual thread would keep all other requests from its processor. */
    private static Room exact(
            PlacementView placement, Map<DriveId, Long> free, Set<DriveId> slow, UnaryOperator<WritePlan> layout) {
        return CompletableFuture.supplyAsync(
                        () -> fill(placement, new HashMap<>(free), view -> sample(view, DRAWS, slow, layout)),
                        Thread.ofPlatform().daemon().name("room")::start)
                .join();
    }

    private static Room fill(
            PlacementView placement, Map<DriveId, Long> free, Function<PlacementView, List<WritePlan>> sampler) {
        double objectBytes = 0;
        double protectedBytes = 0;
        PlacementView view = placement.withWritable(free.keySet());
        while (view.acceptsBlobs()) {
            List<WritePlan> sample = sampler.apply(view);
            int data = sample.getFirst().scheme().data();
            int shards = sample.getFirst().drives().size();
            double added = fillNextDrives(sample, free) * data / shards;
            objectBytes += added;
            protectedBytes += shards - data
                            >= Math.min(2, view.defaultScheme().orElseThrow().parity())
                    ? added
                    : 0;
            view = placement.withWritable(free.keySet());
        }
        long unusable = free.values().stream().mapToLong(Long::longValue).sum();
        return new Room(Math.round(objectBytes), Math.round(protectedBytes), unusable);
    }

    private static List<WritePlan> sample(
            PlacementView view, int draws, Set<DriveId> slow, UnaryOperator<WritePlan> layout) {
        RedundancyScheme scheme = view.schemeForWriting().orElseThrow();
        LongFunction<List<DriveId>> candidates =
                number -> view.drivesFor(new BlobId(new UUID(0x7000, Long.MIN_VALUE | number)));
        Function<DriveId, NodeId> nodeOf =
                drive -> view.drive(drive).orElseThrow().node();
        Function<List<DriveId>, WritePlan> plan =
                drives -> WritePlan.of(scheme, drives, nodeOf).avoiding(slow::contains, drives, nodeOf, layout);
        List<DriveId> first = candidates.apply(0);
        boolean usesAllDrives = plan.apply(first).drives().size() == first.size();
        return LongStream.range(0, usesAllDrives ? 1 : Math.ceilDiv(draws, first.size()))
                .mapToObj(candidates)
                .map(plan)
                .toList();
    }

    /** Removes at least one drive, and returns the bytes that all drives have taken until then. */
    private static double fillNextDrives(List<WritePlan> sample, Map<DriveId, Long> free) {
        Map<DriveId, Integer> rates = new HashMap<>();
        sample.forEach(plan -> plan.drives().forEach(drive -> rates.merge(drive, 1, Integer::sum)));
        double[] fullAfter = rates.entrySet().stream()
                .mapToDouble(rate -> (double) free.getOrDefault(rate.getKey(), 0L) / rate.getValue())
                .sorted()
                .toArray();
        // Drives that every blob needs cannot be left out without a change of the scheme.
        double time = fullAfter[(fullAfter.length - sample.getFirst().drives().size()) / FILLED_DIVISOR];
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
