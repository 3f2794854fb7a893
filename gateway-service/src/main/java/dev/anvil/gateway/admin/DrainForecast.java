package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.GetDrainPreviewResponse;
import dev.anvil.admin.v1.GetRedundancyResponse;
import dev.anvil.catalogue.redundancy.DriveTopology;
import dev.anvil.catalogue.redundancy.RemainingDrives;
import dev.anvil.catalogue.redundancy.Tolerance;
import dev.anvil.gateway.backend.cluster.MembershipPlacementViewSource;
import dev.anvil.gateway.backend.cluster.NewBlobTolerance;
import dev.anvil.metadata.v1.MeasureBlobsResponse;
import dev.anvil.model.DriveId;
import dev.anvil.model.HumanReadableBytes;
import dev.anvil.model.RedundancyScheme;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeView;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Computes what a drain costs in space and redundancy, and whether the remaining drives can take its shards. */
final class DrainForecast {
    private static final int NODES_FOR_FAILOVER = 3;

    private final ClusterView before;
    private final ClusterView after;
    private final RemainingDrives remaining;
    private final List<DriveView> working;
    private final boolean drainsWorkingDrive;
    private long rewrittenBlobs;
    private long writtenBytes;

    /** The shards on the remaining drives that rewrites replace. */
    private long replacedBytes;

    /** The shards that the blobs without a rewrite have on the remaining drives. */
    private long stayingBytes;

    /** One shard of each blob, which is the most that a drive can take. */
    private long maxBytesPerDrive;

    /** @param measure adds up the blobs that have shards on the given drives */
    DrainForecast(ClusterView view, Set<DriveId> drained, Function<Set<DriveId>, MeasureBlobsResponse> measure) {
        Set<DriveId> leaving = new HashSet<>(view.draining());
        leaving.addAll(drained);
        before = view;
        after = view.withDraining(leaving);
        remaining = new RemainingDrives(after);
        working = workingOf(remaining);
        drainsWorkingDrive = workingOf(new RemainingDrives(before)).size() > working.size();
        if (!working.isEmpty() && !drained.isEmpty()) {
            measure.apply(leaving).getGroupsList().forEach(this::add);
        }
    }

    private static List<DriveView> workingOf(RemainingDrives drives) {
        return drives.listed().entrySet().stream()
                .filter(drive ->
                        drive.getKey().readable() && drive.getValue().state().mayAnswer())
                .map(Map.Entry::getKey)
                .toList();
    }

    private void add(MeasureBlobsResponse.Group group) {
        RedundancyScheme present = new RedundancyScheme(group.getData(), group.getParity());
        RedundancyScheme scheme = remaining.schemeFor(present, group.getSmall());
        long shardBytes = scheme.shardBytes(group.getBytes());
        maxBytesPerDrive += shardBytes;
        if (scheme.equals(present)) {
            writtenBytes += group.getBytesOnDrives();
            stayingBytes += scheme.shards() * shardBytes - group.getBytesOnDrives();
        } else {
            rewrittenBlobs += group.getBlobs();
            writtenBytes += scheme.shards() * shardBytes;
            replacedBytes += present.shards() * present.shardBytes(group.getBytes()) - group.getBytesOnDrives();
        }
    }

    /** @param hasFailover whether nodes elect the primary of the catalogue */
    GetDrainPreviewResponse response(boolean hasFailover) {
        Tolerance now = tolerance(before);
        Tolerance then = tolerance(after);
        boolean isNew = !before.draining().equals(after.draining());
        boolean endsFailover = hasFailover
                && remaining.listed().values().stream()
                                .map(NodeView::id)
                                .distinct()
                                .count()
                        < NODES_FOR_FAILOVER;
        boolean lacksDrives = working.size() < remaining.count();
        GetDrainPreviewResponse.Builder response = GetDrainPreviewResponse.newBuilder()
                .setObstacle(isNew ? obstacle() : "")
                .setNeedsConsent(isNew
                        && (rewrittenBlobs > 0
                                || endsFailover
                                || (lacksDrives && drainsWorkingDrive)
                                || !then.min(now).equals(now)))
                .setRemainingDrives(remaining.count())
                .setSchemeBefore(new RemainingDrives(before).scheme().toString())
                .setSchemeAfter(remaining.scheme().toString())
                .setSurvivesBefore(message(now))
                .setSurvivesAfter(message(then))
                .setRewrittenObjects(rewrittenBlobs)
                .setWrittenBytes(writtenBytes)
                .setUsedBytesBefore(liveBytes())
                .setUsedBytesAfter(Math.max(0, liveBytes() - replacedBytes) + writtenBytes)
                .setTotalBytes(working.stream()
                        .mapToLong(drive -> drive.usedBytes() + drive.space().usableBytes())
                        .sum());
        if (endsFailover) {
            response.addWarnings("Fewer than three nodes remain, so one of them gets the only catalogue."
                    + " No request is served while that node is down.");
        }
        if (lacksDrives) {
            response.addWarnings("Only " + working.size() + " of the remaining drives work, so objects may survive less"
                    + " than this: see `anvil status`."
                    + " The drain may wait until the others return, or are drained too.");
        }
        return response.build();
    }

    private String obstacle() {
        if (working.isEmpty()) {
            return "No other node has a drive that takes shards, so nothing can move and uploads would fail."
                    + " Add a node first.";
        }
        // Drives that are away will take their shards later, and their free space is unknown.
        long limit = working.size() < remaining.scheme().shards() ? Long.MAX_VALUE : maxBytesPerDrive;
        double replacedShare = Math.min(1, (double) replacedBytes / Math.max(1, liveBytes()));
        // A drive takes no second shard of a blob. It has at least the staying shards that the others cannot have.
        long slack = Math.max(0, working.stream().mapToLong(this::maxStayingOn).sum() - stayingBytes);
        long availableBytes = 0;
        for (DriveView drive : working) {
            long staying = Math.max(0, maxStayingOn(drive) - slack);
            availableBytes += Math.clamp(
                    availableBytesOn(drive) + Math.round(replacedShare * liveBytes(drive)), 0, limit - staying);
        }
        return availableBytes >= writtenBytes
                ? ""
                : "The objects do not fit: the remaining drives lack "
                        + new HumanReadableBytes(writtenBytes - availableBytes)
                        + ". Add drives, or delete objects and their history.";
    }

    private long maxStayingOn(DriveView drive) {
        return Math.min(liveBytes(drive), maxBytesPerDrive);
    }

    /** A mostly empty drive may be filled completely, so that it can replace a full one of the same size. */
    private long availableBytesOn(DriveView drive) {
        boolean isSuccessor = rewrittenBlobs == 0 && liveBytes(drive) < drive.freeBytes();
        return isSuccessor ? drive.freeBytes() : drive.bytesForMoves();
    }

    private long liveBytes() {
        return working.stream().mapToLong(DrainForecast::liveBytes).sum();
    }

    private static long liveBytes(DriveView drive) {
        return drive.usedBytes() - drive.space().deadBytes();
    }

    private static Tolerance tolerance(ClusterView view) {
        MembershipPlacementViewSource placement = new MembershipPlacementViewSource();
        placement.accept(view);
        return NewBlobTolerance.of(placement.current(), DriveTopology.of(view)).orElse(Tolerance.NONE);
    }

    private static GetRedundancyResponse.Survives message(Tolerance tolerance) {
        return GetRedundancyResponse.Survives.newBuilder()
                .setDisks(tolerance.disks())
                .setNodes(tolerance.nodes())
                .setZones(tolerance.zones())
                .build();
    }
}
