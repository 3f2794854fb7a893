package dev.anvil.gc.peer;

import dev.anvil.admin.v1.Drive;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.gc.audit.DrivesInUseReporter;
import dev.anvil.membership.v1.ForgetDrivesRequest;
import dev.anvil.membership.v1.MembershipServiceGrpc;
import dev.anvil.membership.v1.MembershipServiceGrpc.MembershipServiceBlockingStub;
import dev.anvil.model.DriveId;
import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to the membership process that this worker is registered with, which informs the others. The calls are rare,
 * so no connection is kept open.
 */
final class GrpcDrivesInUseReporter implements DrivesInUseReporter {
    private static final Logger LOG = LoggerFactory.getLogger(GrpcDrivesInUseReporter.class);

    private final Supplier<Optional<HostPort>> peer;
    private final Function<HostPort, ManagedChannel> connect;

    GrpcDrivesInUseReporter(Supplier<Optional<HostPort>> peer, Function<HostPort, ManagedChannel> connect) {
        this.peer = peer;
        this.connect = connect;
    }

    @Override
    public void reportDrivesInUse(Set<DriveId> drivesInUse) {
        peer.get().ifPresent(address -> {
            ManagedChannel channel = connect.apply(address);
            try {
                forgetUnusedDrives(MembershipServiceGrpc.newBlockingStub(channel), drivesInUse);
            } catch (StatusRuntimeException e) {
                LOG.info("Cannot report unused drives to peer {}; will be retried: {}", address, FailureMessage.of(e));
            } finally {
                channel.shutdown();
            }
        });
    }

    private static void forgetUnusedDrives(MembershipServiceBlockingStub membership, Set<DriveId> drivesInUse) {
        List<String> unusedDrives = membership.getView(GetViewRequest.getDefaultInstance()).getNodesList().stream()
                .filter(node -> node.getState() == NodeState.NODE_STATE_LOST
                        || node.getState() == NodeState.NODE_STATE_DECOMMISSIONED)
                .flatMap(node -> node.getDrivesList().stream())
                .map(Drive::getDriveId)
                .filter(drive -> !drivesInUse.contains(DriveId.parse(drive)))
                .toList();
        if (!unusedDrives.isEmpty()) {
            LOG.debug(
                    "No object has a shard on these drives, so they can be removed if they are lost: {}", unusedDrives);
            var _ = membership.forgetDrives(ForgetDrivesRequest.newBuilder()
                    .addAllDriveIds(unusedDrives)
                    .build());
        }
    }
}
