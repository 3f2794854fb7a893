package dev.anvil.membership.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.membership.gossip.FailureReport;
import dev.anvil.membership.gossip.MessageDropReason;
import dev.anvil.membership.gossip.PeerHeartbeat;
import dev.anvil.membership.gossip.PeerName;
import dev.anvil.membership.gossip.SelfReportedStatus;
import dev.anvil.membership.view.Announcement;
import dev.anvil.membership.view.NodeEntry;
import dev.anvil.membership.view.NodeIntent;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.testkit.Seed;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HeartbeatCodecTest {
    private static final PeerName PEER = new PeerName("12D3KooWtest");

    private final HeartbeatCodec codec = new HeartbeatCodec(ClusterSecret.of("a secret for this test only"), "here");
    private final PeerHeartbeat heartbeat = new PeerHeartbeat(
            PEER,
            List.of("/ip4/203.0.113.1/udp/7443/quic-v1"),
            "203.0.113.1:50051",
            Instant.parse("2026-01-01T00:00:00Z"),
            -7,
            8,
            9,
            SelfReportedStatus.JOINING,
            List.of(new NodeEntry(
                    new Announcement(
                            NodeId.create(),
                            NodeRole.STORAGE,
                            "203.0.113.1:50071",
                            "rack-1",
                            List.of(new DriveView(DriveId.create(), 1_000, 10, true, false)),
                            "host",
                            "node-1"),
                    NodeState.SUSPECT,
                    Instant.parse("2026-01-01T00:00:00Z"))),
            List.of(new FailureReport(new PeerName("12D3KooWother"), 5, true)),
            List.of(
                    NodeIntent.maintenance(NodeId.create(), Instant.EPOCH, Instant.ofEpochSecond(60)),
                    new NodeIntent(
                            NodeId.create(),
                            NodeIntent.RequestedState.DRAIN,
                            Instant.parse("2026-01-01T00:00:00Z"),
                            Set.of()),
                    new NodeIntent(
                            NodeId.create(),
                            NodeIntent.RequestedState.DECOMMISSION,
                            Instant.parse("2026-01-01T00:00:00Z"),
                            Set.of(DriveId.create(), DriveId.create()))),
            List.of(new NodeEntry(
                    new Announcement(
                            NodeId.create(),
                            NodeRole.STORAGE,
                            "203.0.113.2:50071",
                            "rack-2",
                            List.of(new DriveView(DriveId.create(), 1_000, 10, true, true)),
                            "host",
                            "node-1"),
                    NodeState.LOST,
                    Instant.parse("2026-01-01T00:00:00Z"))),
            7);

    @Test
    void encodingIsReversible() throws RejectedMessageException {
        assertThat(codec.decode(codec.encode(heartbeat), PEER)).isEqualTo(heartbeat);
    }

    @Test
    void dropsHeartbeatsOfOtherSecretsAuthorsAndRegions() {
        byte[] bytes = codec.encode(heartbeat);
        HeartbeatCodec stranger = new HeartbeatCodec(ClusterSecret.of("another secret, just as long"), "here");
        HeartbeatCodec elsewhere = new HeartbeatCodec(ClusterSecret.of("a secret for this test only"), "elsewhere");
        assertDropped(() -> stranger.decode(bytes, PEER), MessageDropReason.SIGNATURE);
        assertDropped(() -> elsewhere.decode(bytes, PEER), MessageDropReason.REGION);
        assertDropped(() -> codec.decode(bytes, new PeerName("12D3KooWother")), MessageDropReason.AUTHOR);
    }

    @Test
    void detectsChangedBitsAndInvalidInput() {
        Random random = Seed.random();
        byte[] good = codec.encode(heartbeat);
        for (int i = 0; i < 2_000; i++) {
            byte[] bad = good.clone();
            bad[random.nextInt(bad.length)] ^= (byte) (1 << random.nextInt(8));
            assertThatThrownBy(() -> codec.decode(bad, PEER)).isInstanceOf(RejectedMessageException.class);
            byte[] garbage = new byte[random.nextInt(500)];
            random.nextBytes(garbage);
            assertThatThrownBy(() -> codec.decode(garbage, PEER)).isInstanceOf(RejectedMessageException.class);
        }
    }

    private static void assertDropped(
            org.assertj.core.api.ThrowableAssert.ThrowingCallable decoding, MessageDropReason reason) {
        assertThatThrownBy(decoding)
                .isInstanceOfSatisfying(
                        RejectedMessageException.class,
                        dropped -> assertThat(dropped.reason()).isEqualTo(reason));
    }
}
