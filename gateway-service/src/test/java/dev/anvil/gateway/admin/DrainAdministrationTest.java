package dev.anvil.gateway.admin;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.Node;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.admin.v1.Role;
import dev.anvil.admin.v1.SetNodeStateRequest;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.peer.RegisteredMembership;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.gateway.protocol.grpc.GrpcResponses;
import dev.anvil.gateway.protocol.grpc.MemoryApi;
import dev.anvil.membership.v1.MembershipServiceGrpc;
import dev.anvil.metadata.v1.AuditLogGrpc;
import dev.anvil.metadata.v1.BlobCatalogueGrpc;
import dev.anvil.metadata.v1.CensusCatalogueGrpc;
import dev.anvil.metadata.v1.CountShardsResponse;
import dev.anvil.metadata.v1.FindLocksResponse;
import dev.anvil.metadata.v1.GetCensusResponse;
import dev.anvil.metadata.v1.MeasureBlobsResponse;
import dev.anvil.metadata.v1.NoteChangeResponse;
import dev.anvil.model.AdminRole;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.crypto.LossConfirmation;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.redundancy.LastBackup;
import dev.anvil.model.redundancy.RedundancyReport;
import dev.anvil.model.redundancy.RedundancyReport.State;
import dev.anvil.policy.ConditionContext;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.HandlerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerMethodDefinition;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DrainAdministrationTest {
    private static final String SECRET = "the secret of the cluster";
    private static final String NODE = NodeId.create().toString();
    private static final String DRIVE = DriveId.create().toString();
    private static final String LOST_DRIVE = DriveId.create().toString();

    @Test
    void anAccessKeyAloneCannotLowerTheRedundancyOfLockedData() {
        for (NodeState state : List.of(NodeState.NODE_STATE_DRAINING, NodeState.NODE_STATE_DECOMMISSIONED)) {
            assertThatThrownBy(() -> setState(new Backends(2, true), state, "guessed"))
                    .hasMessageContaining("ANVIL_CLUSTER_SECRET");
        }
    }

    @Test
    void aDrainIsAcceptedWithTheSecretOrWithoutLocks() throws IOException {
        setState(new Backends(2, true), NodeState.NODE_STATE_DRAINING, SECRET);
        setState(new Backends(2, false), NodeState.NODE_STATE_DRAINING, "guessed");
    }

    @Test
    void aReplacementIsNotRefusedForSpaceOnceTheNewDriveIsInService() throws IOException {
        Backends backends = new Backends(7, false);
        MeasureBlobsResponse.Builder blobs = MeasureBlobsResponse.newBuilder();
        blobs.addGroupsBuilder().setData(4).setParity(2).setBytes(4L << 50).setBytesOnDrives(1L << 50);
        backends.answer(BlobCatalogueGrpc.getMeasureBlobsMethod(), blobs.build());
        SetNodeStateRequest.Builder drain =
                SetNodeStateRequest.newBuilder().setNodeId(DRIVE).setState(NodeState.NODE_STATE_DRAINING);

        assertThatThrownBy(() -> setState(backends, drain.build(), State.COMPLETE))
                .hasMessageContaining("do not fit");
        setState(backends, drain.setReplaced(true).build(), State.COMPLETE);
        assertThatThrownBy(() -> setState(new Backends(7, true), drain.build(), State.COMPLETE))
                .hasMessageContaining("ANVIL_CLUSTER_SECRET");
    }

    /** Each of several gateways sees seven drives, of which one is dispensable. */
    @Test
    void simultaneousDrainsCannotEvadeTheCheckForLockedData() {
        assertThatThrownBy(() -> setState(new Backends(7, true), NodeState.NODE_STATE_DRAINING, "guessed"))
                .hasMessageContaining("ANVIL_CLUSTER_SECRET");
    }

    @Test
    void aDriveThatWorksOrLoadsIsNeverGivenUp() {
        for (String subject : List.of(DRIVE, NODE)) {
            assertThatThrownBy(() -> setState(new Backends(2, false), loss(subject, 3), State.UNREADABLE))
                    .hasMessageContaining("It works");
            Backends loading = new Backends(2, false, NodeState.NODE_STATE_UP, true);
            assertThatThrownBy(() -> setState(loading, loss(subject, 3), State.UNREADABLE))
                    .hasMessageContaining("still loading");
        }
    }

    @Test
    void aLossIsAcceptedOnlyAfterACompleteCountAndForTheObjectsThatWereShown() throws IOException {
        Backends backends = new Backends(2, false, NodeState.NODE_STATE_DOWN);
        for (String subject : List.of(DRIVE, NODE, LOST_DRIVE)) {
            for (State incomplete : List.of(State.COUNTING, State.UNKNOWN)) {
                assertThatThrownBy(() -> setState(backends, loss(subject, 3), incomplete))
                        .hasMessageContaining("not known yet");
            }
            setState(backends, loss(subject, 0), State.DEGRADED);
            assertThatThrownBy(() -> setState(backends, loss(subject, 2), State.UNREADABLE))
                    .hasMessageContainingAll("3 unreadable objects", "--even-if-unreadable");
            setState(backends, loss(subject, 3), State.UNREADABLE);
        }
        assertThatThrownBy(() -> setState(backends, loss(DriveId.create().toString(), 0), State.DEGRADED))
                .hasMessageContaining("unknown");
    }

    private static SetNodeStateRequest loss(String subject, long unreadable) {
        return SetNodeStateRequest.newBuilder()
                .setNodeId(subject)
                .setState(NodeState.NODE_STATE_DECOMMISSIONED)
                .setAcceptLoss(true)
                .setAcceptedUnreadableObjects(unreadable)
                .build();
    }

    private static void setState(Backends services, NodeState state, String secret) throws IOException {
        SetNodeStateRequest request = SetNodeStateRequest.newBuilder()
                .setNodeId(DRIVE)
                .setState(state)
                .setLossConfirmation(LossConfirmation.withSecret(secret).create(DRIVE, Instant.EPOCH))
                .build();
        setState(services, request, State.COMPLETE);
    }

    private static void setState(Backends services, SetNodeStateRequest request, State objects) throws IOException {
        RedundancyReport report = new RedundancyReport(
                objects,
                null,
                0,
                0,
                0,
                "",
                "",
                new RedundancyReport.StoredObjects(0, 0, 0, 0, 0, objects == State.UNREADABLE ? 3 : 0),
                new RedundancyReport.Repair(0, 0, 0),
                List.of(),
                LastBackup.NONE,
                objects == State.COUNTING
                        ? List.of(new Finding(Finding.Kind.COUNTING, Finding.Severity.INFO, "", ""))
                        : List.of());
        String name = InProcessServerBuilder.generateName();
        Server server = InProcessServerBuilder.forName(name)
                .fallbackHandlerRegistry(services)
                .build()
                .start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
        try (var membership = new RegisteredMembership(() -> Optional.of(new HostPort("a", 1)), _ -> channel)) {
            var clients = new AdminBackendClients(channel, membership);
            var handler = new DrainAdministration(
                    clients, new LockedDataGuard(clients, ClusterSecret.of(SECRET), () -> Instant.EPOCH), () -> report);
            ApiCaller caller = new ApiCaller(
                    MemoryGateway.credential("acme", "ID", AdminRole.SUPER_ADMIN),
                    "secret",
                    List.of(),
                    MemoryGateway.accessKeys(_ -> Optional.empty()),
                    ConditionContext.NONE);
            MemoryApi.runAs(caller, () -> {
                var _ = handler.setState(request);
            });
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    /** The membership and the catalogue of one node. */
    private static final class Backends extends HandlerRegistry {
        private final Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();

        Backends(int disks, boolean locked) {
            this(disks, locked, NodeState.NODE_STATE_UP);
        }

        Backends(int disks, boolean locked, NodeState state) {
            this(disks, locked, state, false);
        }

        Backends(int disks, boolean locked, NodeState state, boolean loading) {
            Node.Builder node = Node.newBuilder()
                    .setNodeId(NODE)
                    .setRole(Role.ROLE_STORAGE)
                    .setGrpcAddress("a:1")
                    .setState(state);
            for (int disk = 1; disk <= disks; disk++) {
                node.addDrivesBuilder()
                        .setDriveId(disk == 1 ? DRIVE : DriveId.create().toString())
                        .setDiskId(disk)
                        .setCapacityBytes(1L << 40)
                        .setUsableBytes(1L << 40)
                        .setLoading(loading)
                        .setReadable(!loading)
                        .setWritable(!loading);
            }
            ClusterView view = ClusterView.newBuilder().addNodes(node).build();
            answer(MembershipServiceGrpc.getGetViewMethod(), view);
            answer(MembershipServiceGrpc.getSetNodeStateMethod(), view);
            answer(
                    BlobCatalogueGrpc.getFindLocksMethod(),
                    FindLocksResponse.newBuilder().setFound(locked).build());
            answer(BlobCatalogueGrpc.getMeasureBlobsMethod(), MeasureBlobsResponse.getDefaultInstance());
            answer(
                    BlobCatalogueGrpc.getCountShardsMethod(),
                    CountShardsResponse.newBuilder()
                            .addAllCounts(Collections.nCopies(disks, 5L))
                            .build());
            answer(
                    CensusCatalogueGrpc.getGetCensusMethod(),
                    GetCensusResponse.newBuilder().addNeededDrives(LOST_DRIVE).build());
            answer(AuditLogGrpc.getNoteChangeMethod(), NoteChangeResponse.getDefaultInstance());
        }

        private <Q, R> void answer(MethodDescriptor<Q, R> method, R response) {
            methods.put(
                    method.getFullMethodName(),
                    ServerMethodDefinition.create(
                            method,
                            ServerCalls.asyncUnaryCall(
                                    (_, observer) -> GrpcResponses.respond(observer, () -> response))));
        }

        @Override
        public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
            return Objects.requireNonNull(methods.get(name), name);
        }
    }
}
