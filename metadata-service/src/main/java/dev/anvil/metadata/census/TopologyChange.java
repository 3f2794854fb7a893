package dev.anvil.metadata.census;

import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.model.DriveId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;

/** What has happened to the drives since a count, and what the counted blobs therefore still survive at least. */
final class TopologyChange {
    /**
     * The change of one kind of failure domain.
     *
     * @param failed the number of domains that have lost a drive
     * @param merged whether drives of different domains are now in the same one
     * @param split whether drives of the same domain are now in different ones
     */
    private record Domains(int failed, boolean merged, boolean split) {
        int remaining(int survived) {
            return merged ? 0 : Math.max(0, survived - failed);
        }

        boolean isUnchanged() {
            return failed == 0 && !merged && !split;
        }
    }

    private final Domains disks;
    private final Domains nodes;
    private final Domains zones;

    TopologyChange(DriveTopology then, DriveTopology now) {
        Map<DriveId, DriveTopology.Member> present = now.byId();
        this.disks = compare(then, present, DriveTopology.Member::disk);
        this.nodes = compare(then, present, DriveTopology.Member::node);
        this.zones = compare(then, present, DriveTopology.Member::zone);
    }

    private static Domains compare(
            DriveTopology then,
            Map<DriveId, DriveTopology.Member> present,
            ToIntFunction<DriveTopology.Member> domain) {
        Set<Integer> failed = new HashSet<>();
        Set<Integer> before = new HashSet<>();
        Set<Integer> after = new HashSet<>();
        Set<List<Integer>> pairs = new HashSet<>();
        for (DriveTopology.Member former : then.readable()) {
            DriveTopology.Member drive = present.get(former.id());
            if (drive == null) {
                failed.add(domain.applyAsInt(former));
            } else {
                before.add(domain.applyAsInt(former));
                after.add(domain.applyAsInt(drive));
                pairs.add(List.of(domain.applyAsInt(former), domain.applyAsInt(drive)));
            }
        }
        return new Domains(failed.size(), pairs.size() > after.size(), pairs.size() > before.size());
    }

    /** Returns whether a blob that had all its shards would be counted exactly as before. */
    boolean sparesCompleteBlobs() {
        return disks.isUnchanged() && nodes.isUnchanged() && zones.isUnchanged();
    }

    /** A blob that survived any n domains survives any n - f more after f of them have failed. */
    Tolerance lowerBound(Tolerance counted) {
        boolean isReadable = counted.disks() >= disks.failed()
                || counted.nodes() >= nodes.failed()
                || counted.zones() >= zones.failed();
        return isReadable
                ? new Tolerance(
                        disks.remaining(counted.disks()),
                        nodes.remaining(counted.nodes()),
                        zones.remaining(counted.zones()))
                : Tolerance.UNREADABLE;
    }
}
