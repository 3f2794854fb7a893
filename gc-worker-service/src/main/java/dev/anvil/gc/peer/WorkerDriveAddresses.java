package dev.anvil.gc.peer;

import dev.anvil.blob.peer.DriveAddresses;
import dev.anvil.model.DriveId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.util.Optional;
import java.util.function.Supplier;

/** Tasks are repeated, so a worker waits for a suspect node only as long as a gateway does for one that is down. */
record WorkerDriveAddresses(Supplier<ClusterView> view) implements DriveAddresses {
    @Override
    public Optional<HostPort> addressOf(DriveId drive) {
        return answeringNode(drive).map(NodeView::address);
    }

    @Override
    public boolean isSlow(DriveId drive) {
        return view.get().isSlow(drive);
    }

    @Override
    public boolean isUp(DriveId drive) {
        return answeringNode(drive)
                .filter(node -> node.state() != NodeState.SUSPECT)
                .isPresent();
    }

    private Optional<NodeView> answeringNode(DriveId drive) {
        return view.get().nodeOf(drive).filter(node -> node.state().mayAnswer());
    }
}
