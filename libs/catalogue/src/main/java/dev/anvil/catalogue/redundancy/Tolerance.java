package dev.anvil.catalogue.redundancy;

import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;

/** How many more disks, or nodes, or zones may fail at the same time, whichever they are. */
public record Tolerance(int disks, int nodes, int zones) {
    public static final Tolerance NONE = new Tolerance(0, 0, 0);

    /** Too many drives have failed already. */
    public static final Tolerance UNREADABLE = new Tolerance(-1, -1, -1);

    /**
     * Returns what a blob survives.
     *
     * @param drives the drives of its intact shards
     * @param needed the number of shards that a read needs
     */
    public static Tolerance of(List<DriveTopology.Member> drives, int needed) {
        int spare = drives.size() - needed;
        return spare < 0
                ? UNREADABLE
                : new Tolerance(
                        survived(drives, DriveTopology.Member::disk, spare),
                        survived(drives, DriveTopology.Member::node, spare),
                        survived(drives, DriveTopology.Member::zone, spare));
    }

    /** In the worst case, the domains with the most shards fail. */
    private static int survived(
            List<DriveTopology.Member> drives, ToIntFunction<DriveTopology.Member> domain, int spare) {
        int[] domains = new int[drives.size()];
        int[] shards = new int[drives.size()];
        for (int i = 0; i < domains.length; i++) {
            domains[i] = domain.applyAsInt(drives.get(i));
            int first = 0;
            while (domains[first] != domains[i]) {
                first++;
            }
            shards[first]++;
        }
        Arrays.sort(shards);
        int survived = 0;
        int lost = 0;
        for (int i = shards.length - 1; i >= 0 && lost + shards[i] <= spare; i--) {
            lost += shards[i];
            survived++;
        }
        return survived;
    }

    public boolean isReadable() {
        return disks >= 0;
    }

    public Tolerance min(Tolerance other) {
        return new Tolerance(Math.min(disks, other.disks), Math.min(nodes, other.nodes), Math.min(zones, other.zones));
    }
}
