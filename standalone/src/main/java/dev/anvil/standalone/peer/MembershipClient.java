package dev.anvil.standalone.peer;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.admin.v1.GetViewRequest;
import dev.anvil.membership.v1.MembershipServiceGrpc;
import dev.anvil.membership.v1.MembershipServiceGrpc.MembershipServiceBlockingStub;
import io.grpc.ManagedChannel;

/** Reads the view of the cluster from membership, like any service does. */
public final class MembershipClient implements AutoCloseable {
    private final ManagedChannel channel;
    private final MembershipServiceBlockingStub stub;

    /** @param channel is closed with this client */
    public MembershipClient(ManagedChannel channel) {
        this.channel = channel;
        this.stub = MembershipServiceGrpc.newBlockingStub(channel);
    }

    public ClusterView get() {
        return stub.getView(GetViewRequest.getDefaultInstance());
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
