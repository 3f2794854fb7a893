package dev.anvil.gateway.backend.cluster;

import dev.anvil.blob.peer.DriveAddresses;
import dev.anvil.model.DriveId;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import java.util.Optional;
import java.util.function.Supplier;

/** The addresses and the health of drives. A node that is considered down keeps its address and is tried last. */
public final class MembershipDriveAddresses implements DriveAddresses {
    private final Supplier<ClusterView> view;
    private final PlacementViewSource placement;
    private final String ownZone;

    public MembershipDriveAddresses(Supplier<ClusterView> view, PlacementViewSource placement, String ownZone) {
        this.ownZone = ownZone;
        this.view = view;
        this.placement = placement;
    }

    @Override
    public Optional<HostPort> addressOf(DriveId drive) {
        return view.get().nodeOf(drive).map(NodeView::address);
    }

    @Override
    public boolean isSuspect(DriveId drive) {
        NodeView node = view.get().nodesByDrive().get(drive);
        return node != null && node.state() == NodeState.SUSPECT;
    }

    @Override
    public boolean isSlow(DriveId drive) {
        return view.get().isSlow(drive);
    }

    @Override
    public boolean isInOwnZone(DriveId drive) {
        NodeView node = view.get().nodesByDrive().get(drive);
        return !ownZone.isEmpty() && node != null && node.zone().equals(ownZone);
    }

    @Override
    public boolean isRotating(DriveId drive) {
        return view.get().isRotating(drive);
    }

    @Override
    public boolean isUp(DriveId drive) {
        return placement
                .current()
                .drive(drive)
                .filter(known -> known.state().isReadable())
                .isPresent();
    }
}
