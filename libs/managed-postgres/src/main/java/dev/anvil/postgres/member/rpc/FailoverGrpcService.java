package dev.anvil.postgres.member.rpc;

import com.google.protobuf.ByteString;
import dev.anvil.failover.MemberStatus;
import dev.anvil.failover.raft.RaftNetwork;
import dev.anvil.failover.raft.RosterJson;
import dev.anvil.failover.v1.EnrolRequest;
import dev.anvil.failover.v1.EnrolResponse;
import dev.anvil.failover.v1.FailoverServiceGrpc;
import dev.anvil.failover.v1.RaftRequest;
import dev.anvil.failover.v1.RaftResponse;
import dev.anvil.failover.v1.StatusMessage;
import dev.anvil.failover.v1.TunnelMessage;
import dev.anvil.model.FailureMessage;
import dev.anvil.postgres.DatabaseUrls;
import dev.anvil.postgres.tunnel.Pipe;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers other nodes from the beginning of the start, because the databases may depend on them. */
public final class FailoverGrpcService extends FailoverServiceGrpc.FailoverServiceImplBase {
    /** The full name of the method that renews the lease. */
    public static final String STATUS_METHOD =
            FailoverServiceGrpc.getExchangeStatusMethod().getFullMethodName();

    public static final String TUNNEL_METHOD =
            FailoverServiceGrpc.getConnectMethod().getFullMethodName();

    private static final Logger LOG = LoggerFactory.getLogger(FailoverGrpcService.class);

    /** The part of this node that knows the catalogue. */
    public interface Handler {
        Enrolment enrol(String applicant);

        MemberStatus answer(MemberStatus caller);

        byte[] receiveRaft(String recipient, RaftNetwork.Kind kind, byte[] message) throws IOException;

        /** Returns when the connection has ended. */
        void connect(TunnelRequest request, Pipe caller) throws IOException;
    }

    private interface Answer<T> {
        T of(Handler node) throws IOException;
    }

    private volatile Optional<Handler> handler = Optional.empty();
    private volatile Status refusal = Status.UNAVAILABLE.withDescription("the node is starting");
    private volatile Map<String, String> moved = Map.of();

    /** Nodes that were stopped during the move learn of it in this way. */
    public void reportMove(DatabaseUrls urls) {
        moved = urls.variables();
        handler = Optional.empty();
    }

    public void serve(Handler node) {
        handler = Optional.of(node);
    }

    /** The first node of a new cluster creates the catalogue when all others have said this. */
    public void reportNoCatalogue() {
        refusal = Status.NOT_FOUND.withDescription("the node waits for a catalogue too");
    }

    @Override
    public void enrol(EnrolRequest request, StreamObserver<EnrolResponse> response) {
        if (!moved.isEmpty()) {
            response.onNext(EnrolResponse.newBuilder().putAllMoved(moved).build());
            response.onCompleted();
            return;
        }
        answer(response, node -> {
            Enrolment enrolment = node.enrol(request.getApplicant());
            return EnrolResponse.newBuilder()
                    .setRoster(ByteString.copyFrom(RosterJson.write(enrolment.roster())))
                    .setPassword(enrolment.password())
                    .setFromMember(enrolment.fromMember())
                    .setAdmitted(enrolment.admitted())
                    .build();
        });
    }

    @Override
    public void exchangeStatus(StatusMessage request, StreamObserver<StatusMessage> response) {
        answer(response, node -> FailoverClient.message(node.answer(FailoverClient.status(request))));
    }

    @Override
    public void callRaft(RaftRequest request, StreamObserver<RaftResponse> response) {
        answer(response, node -> {
            byte[] answer = node.receiveRaft(
                    request.getRecipient(),
                    RaftNetwork.Kind.valueOf(request.getKind()),
                    request.getMessage().toByteArray());
            return RaftResponse.newBuilder()
                    .setMessage(ByteString.copyFrom(answer))
                    .build();
        });
    }

    /** This method and its callbacks run on the event loop, and must not block. */
    @Override
    public StreamObserver<TunnelMessage> connect(StreamObserver<TunnelMessage> response) {
        ServerCallStreamObserver<TunnelMessage> call = (ServerCallStreamObserver<TunnelMessage>) response;
        call.disableAutoRequest();
        GrpcPipe pipe = new GrpcPipe(call, call::onCompleted);
        call.setOnCancelHandler(pipe::onCompleted);
        call.request(GrpcPipe.PREFETCHED_MESSAGES);
        Thread.startVirtualThread(() -> {
            try (pipe) {
                handler.orElseThrow(() -> new IOException(refusal.getDescription()))
                        .connect(TunnelRequest.of(pipe.next().getTarget()), pipe);
            } catch (IOException e) {
                LOG.debug("A connection of another node to the catalogue has failed", e);
            }
        });
        return pipe;
    }

    private <T> void answer(StreamObserver<T> response, Answer<T> answer) {
        try {
            response.onNext(answer.of(handler.orElseThrow(refusal::asException)));
            response.onCompleted();
        } catch (StatusException e) {
            response.onError(e);
        } catch (IOException e) {
            response.onError(
                    Status.UNAVAILABLE.withDescription(FailureMessage.of(e)).asException());
        }
    }
}
