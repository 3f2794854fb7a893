package dev.anvil.standalone.join.rpc;

import com.google.protobuf.ByteString;
import dev.anvil.join.v1.JoinRequest;
import dev.anvil.join.v1.JoinServiceGrpc;
import dev.anvil.model.CommandFailure;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Calls the node that has invited this machine. */
public final class JoinClient {
    /** Includes the time in which the other node waits for ports that a firewall blocks. */
    private static final int TIMEOUT_SECONDS = 30;

    /** How gRPC reports a connection that the server has closed, depending on the moment. */
    private static final Set<Status.Code> CLOSED =
            Set.of(Status.Code.UNAVAILABLE, Status.Code.UNKNOWN, Status.Code.INTERNAL);

    private JoinClient() {}

    /** Sends an encrypted request and returns the encrypted answer. */
    public static byte[] join(HostPort invitingNode, String invitationId, byte[] request) {
        JoinRequest message = JoinRequest.newBuilder()
                .setInvitationId(invitationId)
                .setNode(ByteString.copyFrom(request))
                .build();
        try {
            return call(invitingNode, credentialsFor(invitingNode), message);
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                throw new CommandFailure(
                        invitingNode
                                + " accepts no nodes this way: it runs without --network, or its services are separate"
                                + " processes. docs/operations/scaling.md describes how to add a node there",
                        e);
            }
            throw new CommandFailure(
                    invitingNode + " refuses: " + String.valueOf(e.getStatus().getDescription()), e);
        }
    }

    /**
     * A node with HTTPS closes connections without TLS, whereas any other answers a request without an invitation. The
     * certificate is not verified, because the key of the invitation encrypts and authenticates both messages.
     */
    private static ChannelCredentials credentialsFor(HostPort node) {
        ChannelCredentials plaintext = InsecureChannelCredentials.create();
        try {
            call(node, plaintext, JoinRequest.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            if (CLOSED.contains(e.getStatus().getCode())) {
                return TlsChannelCredentials.newBuilder()
                        .trustManager(InsecureTrustManagerFactory.INSTANCE.getTrustManagers())
                        .build();
            }
        }
        return plaintext;
    }

    private static byte[] call(HostPort node, ChannelCredentials credentials, JoinRequest request) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(node.host(), node.port(), credentials)
                .build();
        try {
            return JoinServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join(request)
                    .getAnswer()
                    .toByteArray();
        } finally {
            channel.shutdownNow();
        }
    }
}
