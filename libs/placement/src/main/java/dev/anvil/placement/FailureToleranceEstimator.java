package dev.anvil.placement;

import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The drives of a sample of blobs, which tell how many failures data survives. A scheme counts drives, but a failure
 * often takes several: 8+4 over two nodes with six drives each survives the loss of any four drives, but not the loss
 * of a node, and six folders on one disk do not survive the loss of that disk. The worst blob of the sample counts.
 */
public final class FailureToleranceEstimator {
    private static final int BLOBS = 128;

    private final List<List<PlacementDrive>> blobs = new ArrayList<>();

    /** Places the blobs on these drives, whatever the state of the drives is. */
    public FailureToleranceEstimator(Collection<PlacementDrive> drives, RedundancyScheme scheme) {
        Map<DriveId, PlacementDrive> byId =
                drives.stream().collect(Collectors.toMap(PlacementDrive::id, Function.identity()));
        Rendezvous placement = new Rendezvous(
                drives.stream().filter(drive -> drive.weight() > 0).toList());
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < BLOBS; i++) {
            BlobId blob = new BlobId(new UUID(
                    (random.nextLong() & ~0xf000L) | 0x7000L, (random.nextLong() & ~(3L << 62)) | Long.MIN_VALUE));
            blobs.add(placement.rank(blob).stream()
                    .limit(scheme.shards())
                    .map(byId::get)
                    .toList());
        }
    }

    /**
     * Returns how many failure domains, such as nodes or disks, may fail at the same time.
     *
     * @param spareShards how many shards a blob may lose
     */
    public int toleratedFailures(Function<PlacementDrive, ?> domain, int spareShards) {
        return blobs.stream()
                .mapToInt(blob -> toleratedFailures(shardsPerDomain(blob, domain), spareShards))
                .min()
                .orElseThrow();
    }

    /** Returns the most shards that one node has of one blob. */
    public int maxShardsPerNode() {
        return blobs.stream()
                .flatMap(blob -> shardsPerDomain(blob, PlacementDrive::node).stream())
                .mapToInt(Long::intValue)
                .max()
                .orElse(0);
    }

    /** The domains with the most shards come first, because the worst case is that they fail. */
    private static List<Long> shardsPerDomain(List<PlacementDrive> blob, Function<PlacementDrive, ?> domain) {
        return blob.stream().collect(Collectors.groupingBy(domain, Collectors.counting())).values().stream()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    private static int toleratedFailures(List<Long> shardsPerDomain, int spareShards) {
        long lost = 0;
        int domains = 0;
        for (long shards : shardsPerDomain) {
            lost += shards;
            if (lost > spareShards) {
                return domains;
            }
            domains++;
        }
        return domains;
    }
}
