package dev.anvil.gateway.background.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.backend.setting.StoredSetting;
import dev.anvil.metadata.v1.AlertCatalogueGrpc;
import dev.anvil.metadata.v1.LeaseReceiverRequest;
import dev.anvil.metadata.v1.LeaseReceiverResponse;
import dev.anvil.model.NodeId;
import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Kind;
import dev.anvil.model.finding.Finding.Severity;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.testkit.FakeChannel;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three gateways with one receiver, in simulated time. */
class AlertChannelTest {
    private static final Finding DRIVE = new Finding(Kind.DRIVE_FAILED, "n1:/d1", Severity.BAD, "drive", "");
    private static final Finding NODE = new Finding(Kind.NODE_DOWN, "n1", Severity.BAD, "node", "");
    private static final Finding DEGRADED = new Finding(Kind.OBJECTS_DEGRADED, Severity.WARN, "degraded", "");

    private int startedGateways;
    private final List<Gateway> gateways = new ArrayList<>();
    private final List<AlertMessage> received = new ArrayList<>();
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private List<Finding> present = List.of();
    private boolean catalogueWorks = true;
    private @Nullable Gateway holder;
    private Instant renewed = Instant.EPOCH;
    private String document = "";

    @BeforeEach
    void start() {
        restart("slack");
    }

    @Test
    void theOnlyGatewayWritesToTheCatalogueOnlyForNews() {
        restart("heartbeat");
        gateways.subList(1, 3).clear();
        run(5, DEGRADED);
        Instant lastWrite = renewed;
        run(60, DEGRADED);
        assertThat(renewed).isEqualTo(lastWrite);
        assertThat(received).hasSize(65);
        assertThat(document).contains("degraded");
    }

    @Test
    void twoGatewaysWriteToTheCatalogueOnlyForNewsAndTellThemOnce() {
        gateways.removeLast();
        run(10);
        run(10, DEGRADED);
        Instant lastWrite = renewed;
        run(60, DEGRADED);
        assertThat(renewed).isEqualTo(lastWrite);

        Collections.reverse(gateways);
        run(10, DEGRADED, DRIVE);
        run(10, DEGRADED);
        run(10);
        assertThat(titles()).containsExactly("degraded", "drive", "Over: drive", "Over: degraded");
    }

    @Test
    void twoGatewaysTellAProblemThatKeepsReturning() {
        gateways.removeLast();
        run(10);
        for (int i = 0; i < 10; i++) {
            run(1, DEGRADED);
            run(1);
        }

        assertThat(titles()).containsExactly("degraded");
    }

    @Test
    void aSecondGatewayDoesNotRepeatWhatTheOnlyOneHasTold() {
        gateways.subList(1, 3).clear();
        run(60, DEGRADED);
        gateways.addFirst(new Gateway("slack"));
        run(10, DEGRADED);
        run(10);
        assertThat(titles()).containsExactly("degraded", "Over: degraded");
    }

    @Test
    void aFailureAndItsEffectsAreOneMessageAndSoIsTheirEnd() {
        run(1, DRIVE);
        run(60, DRIVE, DEGRADED);
        run(60);
        assertThat(titles()).containsExactly("drive (and 1 more)", "Over: drive (and 1 more)");
    }

    @Test
    void aSlowDriveIsToldWithoutTheDelay() {
        run(1, NODE, new Finding(Kind.DRIVE_SLOW, "n2:/d1", Severity.WARN, "slow", ""));
        assertThat(titles()).containsExactly("slow");
    }

    @Test
    void aShortProblemIsNotToldUnlessItKeepsReturning() {
        run(1, NODE);
        run(10);
        assertThat(titles()).isEmpty();
        for (int i = 0; i < 10; i++) {
            run(1, NODE);
            run(1);
        }
        assertThat(titles()).containsExactly("node");
    }

    @Test
    void massDeletionsOfTenantsLeaveRoomForAFailure() {
        // Only the latest 100 are findings, but those that return stay open for an hour.
        for (int round = 0; round < 10; round++) {
            int first = round % 5 * 100;
            run(
                    3,
                    IntStream.range(first, first + 100)
                            .mapToObj(bucket -> new Finding(Kind.MASS_DELETION, "b" + bucket, Severity.WARN, "", ""))
                            .toArray(Finding[]::new));
        }
        run(3, DRIVE);
        assertThat(titles()).contains("drive");
    }

    @Test
    void aProblemThatFlapsStaysOpen() {
        for (int i = 0; i < 30; i++) {
            run(5, NODE);
            run(5);
        }
        run(60);
        assertThat(titles()).containsExactly("node", "Over: node", "node", "Over: node");
    }

    @Test
    void restartsNeitherRepeatAProblemNorLoseItsEnd() {
        run(5, DRIVE);
        restart("slack");
        run(2);
        run(10, DRIVE);
        restart("slack");
        run(5);
        assertThat(titles()).containsExactly("drive", "Over: drive");
    }

    @Test
    void aProblemThatCannotBeSeenIsNotOver() {
        run(5, DRIVE, DEGRADED);
        run(10, NODE, new Finding(Kind.COUNTING, Severity.INFO, "counting", ""));
        run(10, new Finding(Kind.REDUNDANCY_UNKNOWN, Severity.WARN, "unknown", ""));
        assertThat(received).hasSize(3).allMatch(message -> message.ended().isEmpty());
    }

    @Test
    void theWarningOfADriveIsNotOverWhileItIsFullOrSlow() {
        run(5, new Finding(Kind.DRIVE_WARNING, "n1:/d1", Severity.WARN, "warning", ""));
        run(5, new Finding(Kind.DRIVES_FULL, "n1", Severity.BAD, "full", ""));
        run(5, new Finding(Kind.DRIVE_SLOW, "n1:/d1", Severity.WARN, "slow", ""));

        assertThat(received).flatMap(AlertMessage::ended).map(Finding::title).containsExactly("full");
    }

    @Test
    void aProblemIsToldAgainOnlyIfItBecomesWorse() {
        for (int i = 0; i < 3; i++) {
            run(5, DEGRADED);
            run(5, new Finding(Kind.OBJECTS_DEGRADED, Severity.WARN, "other words", ""));
            run(5, new Finding(Kind.OBJECTS_DEGRADED, Severity.BAD, "worse", ""));
        }
        assertThat(titles()).containsExactly("degraded", "worse");
    }

    @Test
    void aCriticalProblemIsRepeatedDailyUnlessItIsMuted() {
        run(1_500, NODE);
        run(3_000, new Finding(Kind.NODE_DOWN, "n1", Severity.INFO, "node", ""));
        assertThat(titles()).containsExactly("node", "Still open: node");
    }

    @Test
    void aFailedMessageIsAFindingAndIsSentByAGatewayThatReachesTheReceiver() {
        gateways.forEach(gateway -> gateway.reachesReceiver = false);
        run(3, DRIVE);
        assertThat(gateways.getFirst().channel.finding()).isPresent();
        gateways.get(1).reachesReceiver = true;
        run(30, DRIVE);
        assertThat(titles()).containsExactly("drive");
        assertThat(gateways).allMatch(gateway -> gateway.channel.finding().isEmpty());
    }

    @Test
    void oneGatewayTellsOfAnOutageOfTheCatalogueAndOfItsEnd() {
        run(5, DRIVE);
        catalogueWorks = false;
        run(30, NODE);
        catalogueWorks = true;
        Collections.reverse(gateways);
        run(30, DRIVE);
        String outage = Finding.ofOutage("").title();
        assertThat(titles()).containsExactly("drive", outage, "Over: " + outage);
        assertThat(received.get(1).text()).contains("no primary", " node.");
    }

    @Test
    void oneGatewayTellsAReceiverOfItsRemovalAndRepeatsAFailedAttempt() {
        run(1);
        gateways.getFirst().reachesReceiver = false;
        gateways.removeIf(gateway -> gateway.channel.sayFarewell());
        assertThat(gateways).hasSize(1);
        gateways.getFirst().reachesReceiver = true;
        assertThat(gateways.getFirst().channel.sayFarewell()).isTrue();
        assertThat(titles()).containsExactly("The receiver a was removed or changed");
    }

    @Test
    void alertmanagerIsRemindedEveryMinute() {
        restart("alertmanager");
        run(10);
        run(12, DEGRADED);
        assertThat(received).hasSize(10);
    }

    @Test
    void aHeartbeatStopsWithTheCatalogue() {
        restart("heartbeat");
        run(10);
        catalogueWorks = false;
        run(10);
        assertThat(received).hasSize(10);
    }

    private void restart(String format) {
        gateways.clear();
        gateways.addAll(List.of(new Gateway(format), new Gateway(format), new Gateway(format)));
    }

    private void run(int minutes, Finding... findings) {
        present = List.of(findings);
        for (int round = 0; round < 6 * minutes; round++) {
            now = now.plusSeconds(10);
            gateways.forEach(gateway -> gateway.channel.run(gateway));
        }
    }

    private List<String> titles() {
        return received.stream()
                .map(message -> message.title().replace("[Anvil eu] ", ""))
                .toList();
    }

    private final class Gateway implements AlertChannel.Observation, AlertChannel.Delivery {
        private final NodeId id = new NodeId(new UUID(0, ++startedGateways));
        private final AlertChannel channel;
        private boolean reachesReceiver = true;

        Gateway(String format) {
            StoredSetting setting =
                    new StoredSetting("alert/a", Map.of("url", "https://example.com", "format", format));
            AlertLeases leases = new AlertLeases(
                    new FakeChannel().on(AlertCatalogueGrpc.getLeaseReceiverMethod(), this::lease),
                    () -> ClusterView.of(
                            1, false, gateways.stream().map(Gateway::node).toList()),
                    id);
            channel = new AlertChannel(AlertReceiver.TYPE.parse(setting), "eu", leases, this, () -> now);
        }

        private LeaseReceiverResponse lease(LeaseReceiverRequest request) {
            if (!catalogueWorks) {
                throw ServiceFailure.unavailable("no primary", new IOException());
            }
            if (equals(holder)) {
                document = request.getDocument().isEmpty() ? document : request.getDocument();
            } else if (!now.isAfter(renewed.plusSeconds(60))) {
                return LeaseReceiverResponse.getDefaultInstance();
            }
            holder = this;
            renewed = now;
            return LeaseReceiverResponse.newBuilder().setDocument(document).build();
        }

        private NodeView node() {
            return new NodeView(
                    id, NodeRole.GATEWAY, new HostPort("localhost", 1), "", NodeState.UP, now, List.of(), false);
        }

        @Override
        public Optional<String> outage() {
            return Optional.empty();
        }

        @Override
        public List<Finding> findings() {
            return present;
        }

        @Override
        public List<Finding> findingsWithoutCatalogue(String reason) {
            return Stream.concat(Stream.of(Finding.ofOutage(reason)), present.stream())
                    .toList();
        }

        @Override
        public void send(AlertReceiver receiver, AlertMessage message) throws IOException {
            if (!reachesReceiver) {
                throw new IOException("Connection refused");
            }
            received.add(message);
        }
    }
}
