package dev.anvil.postgres.member.rpc;

import com.google.protobuf.ByteString;
import dev.anvil.failover.CatalogueMember;
import dev.anvil.failover.MemberStatus;
import dev.anvil.failover.Roster;
import dev.anvil.failover.raft.RaftNetwork;
import dev.anvil.failover.raft.RosterJson;
import dev.anvil.failover.v1.EnrolRequest;
import dev.anvil.failover.v1.EnrolResponse;
import dev.anvil.failover.v1.FailoverServiceGrpc;
import dev.anvil.failover.v1.RaftRequest;
import dev.anvil.failover.v1.StatusMessage;
import dev.anvil.failover.v1.TunnelMessage;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.tunnel.Pipe;
import dev.anvil.runtime.channel.ServiceChannelFactory;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Calls other nodes by their addresses. Thread-safe. */
public final class FailoverClient implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofMillis(2_500);

    /** A copy of the catalogue fills the buffers of its connection, and must delay neither leases nor statements. */
    private record Link(ManagedChannel calls, ManagedChannel sessions, ManagedChannel replication) {
        List<ManagedChannel> tunnels() {
            return List.of(sessions, replication);
        }

        void close() {
            calls.shutdownNow();
            tunnels().forEach(ManagedChannel::shutdownNow);
        }
    }

    private final ServiceChannelFactory channels;
    private final Map<String, Link> links = new ConcurrentHashMap<>();

    public FailoverClient(ServiceChannelFactory channels) {
        this.channels = channels;
    }

    /**
     * Asks a node about the catalogue.
     *
     * @param applicant the address of this node if it is about to start its first metadata service, or empty
     * @throws StatusRuntimeException with the codes that {@link FailoverGrpcService} explains
     */
    public Enrolment enrol(String address, String applicant) throws CatalogueMovedException {
        EnrolResponse response = stub(address)
                .enrol(EnrolRequest.newBuilder().setApplicant(applicant).build());
        Optional<DatabaseUrls> moved = DatabaseUrls.of(response.getMovedMap());
        if (moved.isPresent()) {
            throw new CatalogueMovedException(address, moved.get());
        }
        return new Enrolment(
                RosterJson.read(response.getRoster().toByteArray(), Roster.class),
                response.getPassword(),
                response.getFromMember(),
                response.getAdmitted());
    }

    public MemberStatus exchange(String address, MemberStatus own) throws IOException {
        Link link = link(address);
        boolean wasConnected = link.calls().getState(false) == ConnectivityState.READY;
        // The channel keeps gRPC's backoff for five seconds after a connection. A node can restart in that time.
        prepare(link.calls());
        try {
            MemberStatus answer = status(stub(address).exchangeStatus(message(own)));
            // The handshake should not be a part of the pause, if this node becomes the primary.
            prepare(link.sessions());
            if (own.roster().lists(own.sender().id())) {
                prepare(link.replication());
            }
            return answer;
        } catch (StatusRuntimeException e) {
            if (wasConnected && e.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED) {
                // After a partition, TCP takes about as long again to resume. Later calls use new connections.
                link.calls().enterIdle();
                link.tunnels().forEach(ManagedChannel::enterIdle);
            }
            throw new IOException(e.getMessage(), e);
        }
    }

    private static void prepare(ManagedChannel channel) {
        if (channel.getState(true) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.resetConnectBackoff();
        }
    }

    public byte[] callRaft(CatalogueMember recipient, RaftNetwork.Kind kind, byte[] message) throws IOException {
        try {
            return stub(recipient.address())
                    .callRaft(RaftRequest.newBuilder()
                            .setRecipient(recipient.id())
                            .setKind(kind.name())
                            .setMessage(ByteString.copyFrom(message))
                            .build())
                    .getMessage()
                    .toByteArray();
        } catch (StatusRuntimeException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Does not wait. If the node refuses the connection or cannot be reached, the pipe ends. */
    public Pipe connect(String address, TunnelRequest request) {
        Responses responses = new Responses();
        Link link = link(address);
        boolean replicates = request.purpose() == TunnelRequest.Purpose.REPLICATION;
        FailoverServiceGrpc.newStub(replicates ? link.replication() : link.sessions())
                .connect(responses)
                .onNext(TunnelMessage.newBuilder()
                        .setTarget(request.toMessage())
                        .build());
        return responses.pipe();
    }

    static StatusMessage message(MemberStatus status) {
        return StatusMessage.newBuilder()
                .setStatus(ByteString.copyFrom(RosterJson.write(status)))
                .build();
    }

    static MemberStatus status(StatusMessage message) {
        return RosterJson.read(message.getStatus().toByteArray(), MemberStatus.class);
    }

    private FailoverServiceGrpc.FailoverServiceBlockingStub stub(String address) {
        return FailoverServiceGrpc.newBlockingStub(link(address).calls()).withDeadlineAfter(DEADLINE);
    }

    private Link link(String address) {
        return links.computeIfAbsent(address, _ -> {
            HostPort node = HostPort.parse("the address of a node", address);
            return new Link(channels.open(node), channels.openForData(node), channels.openForData(node));
        });
    }

    /** Closes the connections to all other addresses. */
    public void retain(Set<String> addresses) {
        links.forEach((address, link) -> {
            if (!addresses.contains(address) && links.remove(address, link)) {
                link.close();
            }
        });
    }

    @Override
    public void close() {
        retain(Set.of());
    }

    private static final class Responses implements ClientResponseObserver<TunnelMessage, TunnelMessage> {
        private volatile @Nullable GrpcPipe pipe;

        GrpcPipe pipe() {
            return Objects.requireNonNull(pipe);
        }

        @Override
        public void beforeStart(ClientCallStreamObserver<TunnelMessage> call) {
            call.disableAutoRequestWithInitial(GrpcPipe.PREFETCHED_MESSAGES);
            pipe = new GrpcPipe(call, () -> call.cancel("the connection was closed", null));
        }

        @Override
        public void onNext(TunnelMessage message) {
            pipe().onNext(message);
        }

        @Override
        public void onError(Throwable failure) {
            pipe().onError(failure);
        }

        @Override
        public void onCompleted() {
            pipe().onCompleted();
        }
    }
}
