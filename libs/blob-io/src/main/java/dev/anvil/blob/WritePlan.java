package dev.anvil.blob;

import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;

/**
 * The scheme of a new blob and the drives of its shards.
 *
 * @param drives one for each shard; there may be fewer than the scheme has shards
 */
public record WritePlan(RedundancyScheme scheme, List<DriveId> drives) {
    /**
     * Chooses the first drives, but passes over those whose node already has as many shards as the blob can lose.
     *
     * @param preferred the scheme to use unless a narrower one is safer with these drives
     * @param available best first
     */
    public static WritePlan of(RedundancyScheme preferred, List<DriveId> available, Function<DriveId, ?> nodeOf) {
        Map<Object, Integer> drivesPerNode = new HashMap<>();
        int[] rankInNode = new int[available.size()];
        for (int i = 0; i < rankInNode.length; i++) {
            rankInNode[i] = drivesPerNode.merge(nodeOf.apply(available.get(i)), 1, Integer::sum);
        }
        RedundancyScheme scheme = preferred.forAvailableDrives(available.size()).forNodes(drivesPerNode.values());
        List<DriveId> chosen = new ArrayList<>();
        List<DriveId> passedOver = new ArrayList<>();
        for (int i = 0; i < rankInNode.length && chosen.size() < scheme.shards(); i++) {
            (rankInNode[i] <= scheme.parity() ? chosen : passedOver).add(available.get(i));
        }
        chosen.addAll(passedOver);
        return onFirstOf(chosen, scheme);
    }

    /** Returns the plan for a small blob. */
    public WritePlan asCopies() {
        return onFirstOf(drives, scheme.asCopies());
    }

    /**
     * Returns the plan for a blob of a certain size, without the slow drives that its redundancy does not need.
     *
     * @param forSize narrows a plan for large blobs to its first drives
     */
    public WritePlan avoiding(
            Predicate<DriveId> isSlow,
            List<DriveId> available,
            Function<DriveId, ?> nodeOf,
            UnaryOperator<WritePlan> forSize) {
        WritePlan usual = forSize.apply(this);
        WritePlan faster = forSize.apply(avoiding(isSlow, available, nodeOf));
        // The drive that moves up among the first ones may be on a node that has a shard already.
        return faster.equals(usual) || faster.survivedNodes(nodeOf) >= usual.survivedNodes(nodeOf)
                ? faster
                : usual.avoiding(isSlow, available, nodeOf);
    }

    /**
     * Replaces each slow drive by another one of its node, or else leaves it out together with one data shard. The
     * parity stays and no node gains a shard, so the blob survives every failure that it would survive with this plan.
     */
    private WritePlan avoiding(Predicate<DriveId> isSlow, List<DriveId> available, Function<DriveId, ?> nodeOf) {
        List<DriveId> chosen = new ArrayList<>(drives);
        int data = scheme.data();
        for (DriveId drive : drives) {
            if (!isSlow.test(drive)) {
                continue;
            }
            Optional<DriveId> substitute = available.stream()
                    .filter(other -> !chosen.contains(other) && !isSlow.test(other))
                    .filter(other -> nodeOf.apply(other).equals(nodeOf.apply(drive)))
                    .findFirst();
            if (substitute.isPresent()) {
                chosen.set(chosen.indexOf(drive), substitute.get());
            } else if (2 * (data - 1) >= scheme.data()) {
                // A stripe of less than half the width would waste too much space.
                chosen.remove(drive);
                data--;
            }
        }
        return new WritePlan(new RedundancyScheme(data, scheme.parity()), chosen);
    }

    static WritePlan onFirstOf(List<DriveId> drives, RedundancyScheme scheme) {
        return new WritePlan(scheme, drives.subList(0, Math.min(drives.size(), scheme.shards())));
    }

    public boolean hasQuorum() {
        return drives.size() >= scheme.writeQuorum();
    }

    int spareShards() {
        return drives.size() - scheme.data();
    }

    /** Surviving the loss of a node comes first, then the number of drives that may be lost. */
    boolean isSaferThan(WritePlan other, Function<DriveId, ?> nodeOf) {
        boolean survivesANode = survivesANode(nodeOf);
        return survivesANode == other.survivesANode(nodeOf) ? spareShards() > other.spareShards() : survivesANode;
    }

    boolean survivesANode(Function<DriveId, ?> nodeOf) {
        return survivedNodes(nodeOf) > 0;
    }

    /** Returns how many nodes may be lost, whichever they are. */
    private long survivedNodes(Function<DriveId, ?> nodeOf) {
        Map<Object, Integer> shardsPerNode = new HashMap<>();
        drives.forEach(drive -> shardsPerNode.merge(nodeOf.apply(drive), 1, Integer::sum));
        return shardsPerNode.values().stream()
                .sorted(Comparator.reverseOrder())
                .gather(Gatherers.scan(() -> 0, Integer::sum))
                .filter(lost -> lost <= spareShards())
                .count();
    }
}
