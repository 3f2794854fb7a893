package dev.anvil.failover.raft;

import dev.anvil.failover.raft.RaftNetwork.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * Plugs a {@link RaftNetwork} into Ratis, which creates this class by its name. The transports that Ratis includes
 * would need another port, and a second copy of gRPC and Netty in memory.
 */
public final class RaftTransport implements RpcType {
    private static final String NETWORK = "anvil.network";

    static Parameters parameters(RaftNetwork network) {
        Parameters parameters = new Parameters();
        parameters.put(NETWORK, network, RaftNetwork.class);
        return parameters;
    }

    @Override
    public String name() {
        return RaftTransport.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new Calls(this, parameters.getNonNull(NETWORK, RaftNetwork.class));
    }

    /** The network has the addresses and the connections, so there is nothing to start, to reconnect or to close. */
    private record Calls(RpcType type, RaftNetwork network) implements ServerFactory, RaftServerRpc {
        @Override
        public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
            return RequestVoteReplyProto.parseFrom(call(request.getServerRequest(), Kind.REQUEST_VOTE, request));
        }

        @Override
        public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
            return AppendEntriesReplyProto.parseFrom(call(request.getServerRequest(), Kind.APPEND_ENTRIES, request));
        }

        @Override
        public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
            return InstallSnapshotReplyProto.parseFrom(
                    call(request.getServerRequest(), Kind.INSTALL_SNAPSHOT, request));
        }

        @Override
        public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
                throws IOException {
            return StartLeaderElectionReplyProto.parseFrom(
                    call(request.getServerRequest(), Kind.START_ELECTION, request));
        }

        private byte[] call(RaftRpcRequestProto header, Kind kind, MessageLite request) throws IOException {
            return network.call(header.getReplyId().toStringUtf8(), kind, request.toByteArray());
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return this;
        }

        @Override
        public RpcType getRpcType() {
            return type;
        }

        @Override
        public InetSocketAddress getInetSocketAddress() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        }

        @Override
        public void start() {}

        @Override
        public void addRaftPeers(Collection<RaftPeer> peers) {}

        @Override
        public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {}

        @Override
        public void close() {}
    }
}
