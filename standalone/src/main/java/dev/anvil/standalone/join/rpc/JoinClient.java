package dev.anvil.standalone.join.rpc;

import com.google.protobuf.ByteString;
import dev.anvil.client.ClientFailure;
import dev.anvil.join.v1.JoinRequest;
import dev.anvil.join.v1.JoinServiceGrpc;
import dev.anvil.runtime.setting.HostPort;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.util.concurrent.TimeUnit;

/** Calls the node that has invited this machine. */
public final class JoinClient {
    /** Includes the time in which the other node waits for ports that a firewall blocks. */
    private static final int TIMEOUT_SECONDS = 30;

    private JoinClient() {}

    /** Sends an encrypted request and returns the encrypted answer. */
    public static byte[] join(HostPort invitingNode, String invitationId, byte[] request) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(invitingNode.host(), invitingNode.port())
                .usePlaintext()
                .build();
        try {
            return JoinServiceGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join(JoinRequest.newBuilder()
                            .setInvitationId(invitationId)
                            .setNode(ByteString.copyFrom(request))
                            .build())
                    .getAnswer()
                    .toByteArray();
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                throw new ClientFailure(
                        invitingNode
                                + " accepts no nodes this way: it runs without --network, or its services are separate"
                                + " processes. docs/operations/scaling.md describes how to add a node there",
                        e);
            }
            throw new ClientFailure(
                    invitingNode + " refuses: " + String.valueOf(e.getStatus().getDescription()), e);
        } finally {
            channel.shutdownNow();
        }
    }
}
