package dev.anvil.membership.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.anvil.admin.v1.NodeState;
import dev.anvil.membership.gossip.FailureReport;
import dev.anvil.membership.gossip.MessageDropReason;
import dev.anvil.membership.gossip.PeerHeartbeat;
import dev.anvil.membership.gossip.PeerName;
import dev.anvil.membership.v1.ClusterMessage;
import dev.anvil.membership.v1.ClusterStatement;
import dev.anvil.membership.v1.Standing;
import dev.anvil.runtime.credential.ClusterSecret;
import java.time.Instant;

/** Encodes heartbeats and signs them with the cluster secret. */
public final class HeartbeatCodec {
    private static final String PURPOSE = "anvil-cluster-message-v1";

    private final ClusterSecret secret;
    private final String region;

    public HeartbeatCodec(ClusterSecret secret, String region) {
        this.secret = secret;
        this.region = region;
    }

    public byte[] encode(PeerHeartbeat heartbeat) {
        ByteString statement = statement(heartbeat).toByteString();
        return ClusterMessage.newBuilder()
                .setStatement(statement)
                .setSignature(ByteString.copyFrom(secret.sign(PURPOSE, statement.toByteArray())))
                .build()
                .toByteArray();
    }

    /** @throws RejectedMessageException if the bytes are not a valid heartbeat of this cluster */
    PeerHeartbeat decode(byte[] bytes, PeerName author) throws RejectedMessageException {
        try {
            ClusterMessage message = ClusterMessage.parseFrom(bytes);
            byte[] signed = message.getStatement().toByteArray();
            if (!secret.accepts(PURPOSE, signed, message.getSignature().toByteArray())) {
                throw new RejectedMessageException(MessageDropReason.SIGNATURE);
            }
            ClusterStatement statement = ClusterStatement.parseFrom(signed);
            if (!statement.getPeerId().equals(author.value())) {
                throw new RejectedMessageException(MessageDropReason.AUTHOR);
            }
            if (!statement.getRegion().equals(region)) {
                throw new RejectedMessageException(MessageDropReason.REGION);
            }
            return heartbeat(statement, author);
        } catch (InvalidProtocolBufferException | RuntimeException _) {
            throw new RejectedMessageException(MessageDropReason.MALFORMED);
        }
    }

    ClusterStatement statement(PeerHeartbeat heartbeat) {
        return ClusterStatement.newBuilder()
                .setPeerId(heartbeat.peer().value())
                .addAllP2PAddrs(heartbeat.addresses())
                .setGrpcAddr(heartbeat.publicAddress())
                .setTimestamp(heartbeat.createdAt().toEpochMilli())
                .setInstance(heartbeat.instance())
                .setIncarnation(heartbeat.incarnation())
                .setSequence(heartbeat.sequence())
                .setStanding(
                        switch (heartbeat.status()) {
                            case JOINING -> Standing.STANDING_JOINING;
                            case UP -> Standing.STANDING_UP;
                            case LEAVING -> Standing.STANDING_LEAVING;
                        })
                .addAllServices(heartbeat.services().stream()
                        .map(ClusterProtoConverter::node)
                        .toList())
                .addAllRumours(heartbeat.failureReports().stream()
                        .map(HeartbeatCodec::report)
                        .toList())
                .setRegion(region)
                .setIntervalFactor(heartbeat.intervalFactor())
                .addAllIntents(heartbeat.intents().stream()
                        .map(ClusterProtoConverter::intent)
                        .toList())
                .addAllLost(heartbeat.lost().stream()
                        .map(ClusterProtoConverter::node)
                        .toList())
                .build();
    }

    private static dev.anvil.membership.v1.Rumour report(FailureReport report) {
        return dev.anvil.membership.v1.Rumour.newBuilder()
                .setPeerId(report.peer().value())
                .setIncarnation(report.incarnation())
                .setState(report.down() ? NodeState.NODE_STATE_DOWN : NodeState.NODE_STATE_SUSPECT)
                .build();
    }

    static PeerHeartbeat heartbeat(ClusterStatement statement, PeerName author) {
        return new PeerHeartbeat(
                author,
                statement.getP2PAddrsList(),
                statement.getGrpcAddr(),
                Instant.ofEpochMilli(statement.getTimestamp()),
                statement.getInstance(),
                statement.getIncarnation(),
                statement.getSequence(),
                switch (statement.getStanding()) {
                    case STANDING_JOINING -> dev.anvil.membership.gossip.SelfReportedStatus.JOINING;
                    case STANDING_UP -> dev.anvil.membership.gossip.SelfReportedStatus.UP;
                    case STANDING_LEAVING -> dev.anvil.membership.gossip.SelfReportedStatus.LEAVING;
                    case STANDING_UNSPECIFIED, UNRECOGNIZED -> throw new IllegalArgumentException("unknown peer state");
                },
                statement.getServicesList().stream()
                        .map(ClusterProtoConverter::nodeEntry)
                        .toList(),
                statement.getRumoursList().stream()
                        .map(report -> new FailureReport(
                                new PeerName(report.getPeerId()),
                                report.getIncarnation(),
                                report.getState() == NodeState.NODE_STATE_DOWN))
                        .toList(),
                statement.getIntentsList().stream()
                        .map(ClusterProtoConverter::intent)
                        .toList(),
                statement.getLostList().stream()
                        .map(ClusterProtoConverter::nodeEntry)
                        .toList(),
                statement.getIntervalFactor());
    }
}
