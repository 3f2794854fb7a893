package dev.anvil.placement;

import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Orders drives for a blob by <a href="https://doi.org/10.1016/j.ipl.2005.11.003">weighted random sampling without
 * replacement</a>, with the blob's id as the seed.
 *
 * <p>The order is that of a race in which each drive arrives after an exponentially distributed time, with its weight
 * as the rate. Failure domains alternate: within a zone, the first drives of all nodes come before the second drive of
 * any node, and the first drives of all zones come before the second drive of any zone.
 *
 * <p>Only the arrivals that are needed are drawn. The distribution has no memory, so the next of the remaining parts of
 * a domain arrives at the rate of the sum of their weights, and is each of them in proportion to its weight. A drive
 * therefore costs one binary search on each level of the tree.
 */
final class DriveTree {
    /** Weights are scaled to this size, so that their sum cannot overflow. Some file systems report 8 EiB. */
    private static final int WEIGHT_BITS = 38;

    private static final List<Function<PlacementDrive, String>> LEVELS = List.of(
            PlacementDrive::zone,
            drive -> drive.node().toString(),
            drive -> drive.id().toString());

    private final Domain region;

    /** @param drives with positive weights */
    DriveTree(List<PlacementDrive> drives) {
        long heaviest = drives.stream().mapToLong(PlacementDrive::weight).max().orElse(0);
        int shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(heaviest) - WEIGHT_BITS);
        this.region = new Domain(drives, 0, shift);
    }

    int size() {
        return region.drives.size();
    }

    /** Returns the first drives for the blob, best first. */
    List<DriveId> first(int limit, BlobId blob) {
        long seed = new SplittableRandom(blob.value().getMostSignificantBits()).nextLong()
                ^ blob.value().getLeastSignificantBits();
        SplittableRandom random = new SplittableRandom(seed);
        Race race = new Race(region, 0);
        DriveId[] order = new DriveId[Math.min(limit, size())];
        for (int i = 0; i < order.length; i++) {
            race.advance(random);
            order[i] = race.current.drives.getFirst().id();
        }
        return List.of(order);
    }

    /** The region, a zone, a node or a drive. */
    private static final class Domain {
        private final List<PlacementDrive> drives;
        private final List<Domain> parts = new ArrayList<>();
        /** For each part, the sum of the weights before it. */
        private final long[] offsets;

        private final long weight;

        Domain(List<PlacementDrive> drives, int level, int shift) {
            this.drives = drives;
            if (drives.size() > 1) {
                drives.stream()
                        .collect(Collectors.groupingBy(LEVELS.get(level), TreeMap::new, Collectors.toList()))
                        .values()
                        .forEach(part -> parts.add(new Domain(part, level + 1, shift)));
            }
            this.offsets = new long[parts.size()];
            long sum = 0;
            for (int i = 0; i < offsets.length; i++) {
                offsets[i] = sum;
                sum += parts.get(i).weight;
            }
            this.weight = drives.size() == 1 ? Math.max(1, drives.getFirst().weight() >> shift) : sum;
        }
    }

    /** A position in the order of one domain's drives. */
    private static final class Race {
        private static final Comparator<Race> BY_TURN = (first, second) -> first.drawn == second.drawn
                ? Double.compare(first.time, second.time)
                : Integer.compare(first.drawn, second.drawn);

        private final Domain domain;
        /** The parts that have further drives, of which the next one is not drawn yet. */
        private final List<Race> used = new ArrayList<>();

        private final PriorityQueue<Race> waiting = new PriorityQueue<>(1, BY_TURN);
        /** The indexes of the parts that have arrived, in ascending order. */
        private int[] arrived = new int[1];

        private long remainingWeight;
        private int drawn;
        /** The drive that was drawn last, and the time of its arrival. */
        private Domain current;

        private double time;

        Race(Domain domain, double firstArrival) {
            this.domain = domain;
            this.current = domain;
            this.remainingWeight = domain.weight;
            this.time = firstArrival;
        }

        void advance(SplittableRandom random) {
            if (!domain.parts.isEmpty()) {
                Race part = remainingWeight > 0 ? nextNewPart(random) : nextUsedPart(random);
                current = part.current;
                time = part.time;
                if (part.drawn < part.domain.drives.size()) {
                    used.add(part);
                }
            }
            drawn++;
        }

        private Race nextNewPart(SplittableRandom random) {
            double arrival = drawn == 0 ? time : time + random.nextExponential() / remainingWeight;
            // A point among the remaining weights becomes one among all weights by skipping the parts that arrived.
            long point = random.nextLong(remainingWeight);
            int skipped = 0;
            while (skipped < drawn && domain.offsets[arrived[skipped]] <= point) {
                point += domain.parts.get(arrived[skipped++]).weight;
            }
            int found = Arrays.binarySearch(domain.offsets, point);
            int index = found >= 0 ? found : -found - 2;
            if (drawn == arrived.length) {
                arrived = Arrays.copyOf(arrived, 4 * drawn);
            }
            System.arraycopy(arrived, skipped, arrived, skipped + 1, drawn - skipped);
            arrived[skipped] = index;
            Race part = new Race(domain.parts.get(index), arrival);
            remainingWeight -= part.domain.weight;
            part.advance(random);
            return part;
        }

        private Race nextUsedPart(SplittableRandom random) {
            for (Race part : used) {
                part.advance(random);
                waiting.add(part);
            }
            used.clear();
            return waiting.remove();
        }
    }
}
