package dev.anvil.membership.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.admin.v1.ClusterView;
import dev.anvil.libp2p.hostkey.HostKey;
import dev.anvil.membership.peer.ClusterProtoConverter;
import dev.anvil.membership.peer.HeartbeatCodec;
import dev.anvil.membership.view.Announcement;
import dev.anvil.membership.view.MembershipView;
import dev.anvil.membership.view.NodeEntry;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prints what one peer receives from the others and sends to a service, for nodes with all roles and 12 drives. */
@RunsIn(Level.BY_HAND)
class MembershipCostSpeedTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final long TERABYTE = 1L << 40;
    private static final int SECONDS = 60;

    @ParameterizedTest
    @CsvSource({"3", "100", "1000"})
    void gossip(int size) {
        SimulatedCluster cluster = new SimulatedCluster(size, 0, Seed.value());
        cluster.run(Duration.ofSeconds(120));
        cluster.heartbeats = 0;
        cluster.pings = 0;
        cluster.run(Duration.ofSeconds(SECONDS));
        double heartbeats = (double) cluster.heartbeats / size / SECONDS;
        System.out.printf(
                "%d nodes: %.1f heartbeats/s, %.0f bytes/s, %.1f pings/s, %.1f connections%n",
                size,
                heartbeats,
                heartbeats * heartbeatBytes(),
                (double) cluster.pings / size / SECONDS,
                cluster.machines().stream()
                        .mapToInt(machine -> cluster.connectionsOf(machine).size())
                        .average()
                        .orElseThrow());

        SimulatedCluster.Machine failed = cluster.machine(1);
        failed.stopped = true;
        Duration suspected = cluster.runUntil(Duration.ofMinutes(1), _ -> failed.timesSuspect == size - 1);
        cluster.restart(failed);
        Duration returned = cluster.runUntil(Duration.ofMinutes(1), SimulatedCluster::agrees);
        System.out.printf(
                "  all suspect a failed node after %d ms, and agree %d ms after its start%n",
                suspected.toMillis(), returned.toMillis());
        assertThat(cluster.agrees()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"3", "100", "1000"})
    void views(int size) {
        List<NodeEntry> services = new ArrayList<>();
        for (int node = 0; node < size; node++) {
            services.addAll(servicesOfANode());
        }
        MembershipView before = new MembershipView(START.toEpochMilli(), services, false, Set.of(), Set.of(), Map.of());
        services.subList(0, NodeRole.values().length)
                .replaceAll(service -> new NodeEntry(service.announcement(), NodeState.SUSPECT, START));
        MembershipView after = new MembershipView(before.version() + 1, services, false, Set.of(), Set.of(), Map.of());
        Function<MembershipView, ClusterView> toMessage =
                view -> ClusterProtoConverter.view(view, new RegionName("us-east-1"), address(), List.of());
        System.out.printf(
                "%d nodes: a view has %d bytes, the failure of a node %d, and no change %d%n",
                size,
                toMessage.apply(before).getSerializedSize(),
                ClusterProtoConverter.changes(before, after, toMessage).getSerializedSize(),
                ClusterProtoConverter.changes(after, after, toMessage).getSerializedSize());
    }

    private static int heartbeatBytes() {
        PeerName name = new PeerName(HostKey.generate().peerId().toString());
        PeerHeartbeat heartbeat = new FailureDetector(name, false, SimulatedCluster.TIMINGS, START, Seed.random())
                .nextHeartbeat(List.of(address()), "203.0.113.1:50051", servicesOfANode(), START);
        return new HeartbeatCodec(ClusterSecret.of("a1".repeat(32)), "us-east-1").encode(heartbeat).length;
    }

    private static String address() {
        return "/ip4/203.0.113.1/udp/7443/quic-v1/p2p/" + HostKey.generate().peerId();
    }

    private static List<NodeEntry> servicesOfANode() {
        String process = NodeId.create().toString();
        DriveView.Details details = new DriveView.Details("/mnt/drive-10", "/dev/sda1", "", Optional.empty(), false);
        List<DriveView> drives = Stream.generate(() -> new DriveView(
                        DriveId.create(),
                        4 * TERABYTE,
                        TERABYTE,
                        true,
                        true,
                        1,
                        new DriveView.Space(TERABYTE, TERABYTE),
                        details))
                .limit(12)
                .toList();
        return Stream.of(NodeRole.values())
                .map(role -> new Announcement(
                        NodeId.create(),
                        role,
                        "203.0.113.1:50051",
                        "rack-1",
                        role == NodeRole.STORAGE ? drives : List.of(),
                        process,
                        "node-100"))
                .map(announcement -> new NodeEntry(announcement, NodeState.UP, START))
                .toList();
    }
}
