package dev.anvil.gc.sweep;

import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeView;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/**
 * Assigns each drive to one worker by rendezvous hashing, without communication between the workers. While workers have
 * different views, a drive may be processed twice or not at all, which does no harm.
 */
@Component
public final class DriveAssignment implements Supplier<Set<DriveId>> {
    private static final long MULTIPLIER = 0x9E37_79B9_7F4A_7C15L;

    private final NodeId self;
    private final Supplier<ClusterView> views;

    public DriveAssignment(NodeId self, Supplier<ClusterView> views) {
        this.self = self;
        this.views = views;
    }

    @Override
    public Set<DriveId> get() {
        ClusterView view = views.get();
        List<NodeId> workers = view.up(NodeRole.GC_WORKER).map(NodeView::id).toList();
        Set<DriveId> own = new HashSet<>();
        for (NodeView node : view.up(NodeRole.STORAGE).toList()) {
            for (DriveView drive : node.drives()) {
                workers.stream()
                        .max(Comparator.comparingLong(worker -> affinity(worker, drive.id())))
                        .filter(self::equals)
                        .ifPresent(_ -> own.add(drive.id()));
            }
        }
        return own;
    }

    private static long affinity(NodeId worker, DriveId drive) {
        long mixed = (worker.value().getLeastSignificantBits() ^ drive.value().getLeastSignificantBits()) * MULTIPLIER;
        return (mixed ^ mixed >>> 31) * MULTIPLIER;
    }
}
