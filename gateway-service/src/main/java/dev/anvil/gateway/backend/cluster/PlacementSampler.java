package dev.anvil.gateway.backend.cluster;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.anvil.blob.WritePlan;
import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.placement.PlacementDrive;
import dev.anvil.placement.PlacementView;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Finds out how fast each drive fills, by placing a sample of blobs. Samples are cached, because they are expensive.
 * Writes make new ones necessary only if they change the order in which the drives will become full. Thread-safe.
 */
final class PlacementSampler {
    /** The drives that one sample draws. Few drives get the larger number of blobs, because each of them matters. */
    private static final int DRAWS = 24_000;

    private static final int DRAWS_OF_ESTIMATE = 400;

    /**
     * The samples for one {@link UsableCapacity} list each drive about eight times, so this is enough for 3,000 drives.
     */
    private static final int MAX_CACHED_DRIVES = 25_000;

    /**
     * @param data the data shards of one blob
     * @param shards all shards of one blob
     * @param rates how many shards of the sample each drive has received
     */
    record Sample(int data, int shards, Map<DriveId, Integer> rates) {}

    private record Key(Set<PlacementDrive> writable, RedundancyScheme scheme, Set<DriveId> slow) {}

    private final UnaryOperator<WritePlan> layout;
    private final Cache<Key, Sample> samples = Caffeine.newBuilder()
            .maximumWeight(MAX_CACHED_DRIVES)
            .weigher((Key key, Sample _) -> key.writable().size())
            .expireAfterAccess(Duration.ofMinutes(10))
            .build();

    /** @param layout turns the plan for a large blob into that for the size of interest */
    PlacementSampler(UnaryOperator<WritePlan> layout) {
        this.layout = layout;
    }

    /** Returns a small sample, which is not cached. */
    Sample estimate(PlacementView view, Set<DriveId> slow) {
        return draw(view, DRAWS_OF_ESTIMATE, slow);
    }

    Sample sample(PlacementView view, Set<DriveId> slow) {
        Set<PlacementDrive> writable = view.drives().stream()
                .filter(PlacementDrive::takesNewShards)
                .map(PlacementSampler::rounded)
                .collect(Collectors.toUnmodifiableSet());
        return samples.get(
                new Key(writable, view.schemeForWriting().orElseThrow(), slow), _ -> draw(view, DRAWS, slow));
    }

    /** Keeps the first eight bits of the weight. On ZFS, the size of a drive changes with the use of other datasets. */
    private static PlacementDrive rounded(PlacementDrive drive) {
        long step = Math.max(1, Long.highestOneBit(drive.weight()) >> 7);
        return new PlacementDrive(drive.id(), drive.node(), drive.zone(), drive.weight() / step * step, drive.state());
    }

    private Sample draw(PlacementView view, int draws, Set<DriveId> slow) {
        RedundancyScheme scheme = view.schemeForWriting().orElseThrow();
        LongFunction<List<DriveId>> candidates =
                number -> view.drivesFor(new BlobId(new UUID(0x7000, Long.MIN_VALUE | number)));
        Function<DriveId, NodeId> nodeOf =
                drive -> view.drive(drive).orElseThrow().node();
        Function<List<DriveId>, WritePlan> planner =
                drives -> WritePlan.of(scheme, drives, nodeOf).avoiding(slow::contains, drives, nodeOf, layout);
        List<DriveId> first = candidates.apply(0);
        WritePlan firstPlan = planner.apply(first);
        boolean usesAllDrives = firstPlan.drives().size() == first.size();
        Map<DriveId, Integer> rates = new HashMap<>();
        LongStream.range(0, usesAllDrives ? 1 : Math.ceilDiv(draws, first.size()))
                .mapToObj(candidates)
                .map(planner)
                .forEach(plan -> plan.drives().forEach(drive -> rates.merge(drive, 1, Integer::sum)));
        return new Sample(firstPlan.scheme().data(), firstPlan.drives().size(), rates);
    }
}
