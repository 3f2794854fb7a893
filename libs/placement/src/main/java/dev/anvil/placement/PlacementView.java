package dev.anvil.placement;

import dev.anvil.model.BlobId;
import dev.anvil.model.DriveId;
import dev.anvil.model.RedundancyScheme;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A snapshot of the drives of one region, and the placement decisions that follow from it. */
public final class PlacementView {
    /** Four times the widest scheme, so that a write finds enough drives even if most of them fail. */
    static final int MAX_CANDIDATES = 48;

    private final List<PlacementDrive> drives;
    private final Map<DriveId, PlacementDrive> byId;
    private final DriveTree writable;
    private final int unlistedNodes;
    private final int drivesInService;
    private final long nodesInService;
    private final Collection<Integer> writablePerNode;

    public PlacementView(List<PlacementDrive> drives) {
        this(drives, 0);
    }

    /** @param unlistedNodes the number of further nodes of the cluster, whose drives are not listed */
    public PlacementView(List<PlacementDrive> drives, int unlistedNodes) {
        this.drives = List.copyOf(drives);
        this.unlistedNodes = unlistedNodes;
        long listed = drives.stream()
                .filter(drive -> drive.state() != DriveState.DECOMMISSIONED)
                .count();
        long draining = drives.stream()
                .filter(drive -> drive.state() == DriveState.DRAINING)
                .count();
        this.drivesInService = (int) (draining < listed ? listed - draining : listed);
        this.nodesInService = drives.stream()
                        .filter(drive ->
                                drive.state() != DriveState.DECOMMISSIONED && drive.state() != DriveState.DRAINING)
                        .map(PlacementDrive::node)
                        .distinct()
                        .count()
                + unlistedNodes;
        this.writablePerNode = drives.stream()
                .filter(PlacementDrive::takesNewShards)
                .collect(Collectors.toMap(PlacementDrive::node, _ -> 1, Integer::sum))
                .values();
        this.byId = drives.stream()
                .collect(Collectors.toUnmodifiableMap(PlacementDrive::id, Function.identity(), (a, b) -> {
                    throw new IllegalArgumentException("drive " + a.id() + " occurs twice in the view, on the nodes "
                            + a.node() + " and " + b.node());
                }));
        this.writable = new DriveTree(
                drives.stream().filter(PlacementDrive::takesNewShards).toList());
    }

    public List<PlacementDrive> drives() {
        return drives;
    }

    /** Returns the view in which these drives take new shards, and the other drives in service are full. */
    public PlacementView withWritable(Set<DriveId> ids) {
        List<PlacementDrive> changed = drives.stream()
                .map(drive -> drive.state() == DriveState.DRAINING || drive.state() == DriveState.DECOMMISSIONED
                        ? drive
                        : new PlacementDrive(
                                drive.id(),
                                drive.node(),
                                drive.zone(),
                                drive.weight(),
                                ids.contains(drive.id()) ? DriveState.UP : DriveState.READ_ONLY))
                .toList();
        return new PlacementView(changed, unlistedNodes);
    }

    public Optional<PlacementDrive> drive(DriveId id) {
        return Optional.ofNullable(byId.get(id));
    }

    /**
     * Returns up to {@value #MAX_CANDIDATES} drives that take new shards, best first. A blob with n shards uses the
     * first n; the others replace drives that fail during the write.
     */
    public List<DriveId> drivesFor(BlobId blob) {
        return writable.first(MAX_CANDIDATES, blob);
    }

    /**
     * Returns the scheme for a blob that is written now. If too few drives take shards for {@link #defaultScheme}, this
     * is the scheme for the available drives, as long as it survives two losses: with four of six drives it is 2+2.
     * With two drives, the writer narrows the usual scheme to two copies itself, and then requires both. If it were
     * asked for two copies, it would acknowledge one.
     */
    public Optional<RedundancyScheme> schemeForWriting() {
        int writableDrives = writable.size();
        return defaultScheme().map(usual -> {
            RedundancyScheme scheme = nodesInService > 2 ? usual.forRemainingNodes(writablePerNode) : usual;
            if (writableDrives > 0 && writableDrives < scheme.writeQuorum()) {
                scheme = RedundancyScheme.forDrives(writableDrives);
            }
            return scheme.parity() > 1 ? scheme : usual;
        });
    }

    /** Returns on how many nodes a new blob must have shards. A cluster of two keeps writing while one is down. */
    public int minNodes() {
        return nodesInService > 2 ? 2 : 1;
    }

    /** Returns whether enough drives take new shards for a blob to be written. */
    public boolean acceptsBlobs() {
        return schemeForWriting()
                .map(scheme -> scheme.forAvailableDrives(writable.size()))
                .filter(scheme -> writable.size() >= scheme.writeQuorum() && writablePerNode.size() >= minNodes())
                .isPresent();
    }

    /** Returns whether blobs cannot be written mainly because drives are full. Some may still have room. */
    public boolean isFull() {
        long full = drives.stream()
                .filter(drive -> drive.state() == DriveState.READ_ONLY)
                .count();
        long down = drives.stream()
                .filter(drive -> drive.state() == DriveState.DOWN)
                .count();
        return !acceptsBlobs() && full > 0 && (full >= down || writable.size() == 0);
    }

    /**
     * Returns the scheme for new blobs, or empty if the region has no drive. Drives that are down count, so that an
     * outage does not reduce the redundancy of new blobs. Drained ones count only if there are no others.
     */
    public Optional<RedundancyScheme> defaultScheme() {
        // A node that is missing from the view has at least one drive.
        int count = nodesInService > 2 ? Math.max(drivesInService, 3) : drivesInService;
        return count == 0 ? Optional.empty() : Optional.of(RedundancyScheme.forDrives(count));
    }
}
