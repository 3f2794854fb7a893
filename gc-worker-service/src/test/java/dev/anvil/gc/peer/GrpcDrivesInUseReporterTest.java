package dev.anvil.gc.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.Drive;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.admin.v1.Node;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.membership.v1.ForgetDrivesRequest;
import dev.anvil.membership.v1.MembershipServiceGrpc;
import dev.anvil.model.DriveId;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GrpcDrivesInUseReporterTest {
    private final String name = InProcessServerBuilder.generateName();
    private final DriveId missed = DriveId.create();
    private final DriveId empty = DriveId.create();
    private final DriveId givenUp = DriveId.create();
    private final DriveId away = DriveId.create();
    private final List<String> forgotten = new CopyOnWriteArrayList<>();
    private final GrpcDrivesInUseReporter drives = new GrpcDrivesInUseReporter(
            () -> Optional.of(new HostPort("member", 1)),
            _ -> InProcessChannelBuilder.forName(name).build());
    private Server server;

    @BeforeEach
    void serve() throws Exception {
        server = InProcessServerBuilder.forName(name)
                .addService(new MembershipServiceGrpc.MembershipServiceImplBase() {
                    @Override
                    public void getView(GetViewRequest request, StreamObserver<ClusterView> answers) {
                        answers.onNext(ClusterView.newBuilder()
                                .addNodes(node(NodeState.NODE_STATE_LOST, missed, empty))
                                .addNodes(node(NodeState.NODE_STATE_DECOMMISSIONED, givenUp))
                                .addNodes(node(NodeState.NODE_STATE_DOWN, away))
                                .build());
                        answers.onCompleted();
                    }

                    @Override
                    public void forgetDrives(ForgetDrivesRequest request, StreamObserver<ClusterView> answers) {
                        forgotten.addAll(request.getDriveIdsList());
                        answers.onNext(ClusterView.getDefaultInstance());
                        answers.onCompleted();
                    }
                })
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        server.shutdownNow();
    }

    @Test
    void removesOnlyLostDrivesWithoutShards() {
        drives.reportDrivesInUse(Set.of(missed));
        assertThat(forgotten).containsExactlyInAnyOrder(empty.toString(), givenUp.toString());
    }

    @Test
    void repeatsTheReportIfTheMemberDoesNotAnswer() {
        server.shutdownNow();
        drives.reportDrivesInUse(Set.of());
        assertThat(forgotten).isEmpty();
    }

    private static Node node(NodeState state, DriveId... drives) {
        Node.Builder node = Node.newBuilder().setState(state);
        for (DriveId drive : drives) {
            node.addDrives(Drive.newBuilder().setDriveId(drive.toString()));
        }
        return node.build();
    }
}
