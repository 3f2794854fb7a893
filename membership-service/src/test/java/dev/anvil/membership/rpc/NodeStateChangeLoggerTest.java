package dev.anvil.membership.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.anvil.membership.view.Announcement;
import dev.anvil.membership.view.MembershipView;
import dev.anvil.membership.view.NodeEntry;
import dev.anvil.model.NodeId;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class NodeStateChangeLoggerTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger(NodeStateChangeLogger.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final NodeStateChangeLogger states =
            new NodeStateChangeLogger(Duration.ofSeconds(3), Duration.ofMinutes(10));

    @BeforeEach
    void listen() {
        log.start();
        logger.addAppender(log);
    }

    @AfterEach
    void stop() {
        logger.detachAppender(log);
    }

    @Test
    void eachChangeOfANodeIsLoggedOnceWithItsServicesTogether() {
        for (NodeState state : List.of(NodeState.UP, NodeState.SUSPECT, NodeState.DOWN, NodeState.LOST, NodeState.UP)) {
            states.logChanges(view(node(1, state)));
            states.logChanges(view(node(1, state)));
        }
        states.logChanges(view(List.of()));
        assertThat(log.list)
                .extracting(ILoggingEvent::getLevel)
                .containsExactly(Level.INFO, Level.WARN, Level.WARN, Level.WARN, Level.INFO, Level.INFO);
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo("Node 10.0.0.1:50051 (host-1): unknown -> up, joined"),
                        line -> assertThat(line).contains("up -> suspect, no heartbeat for 3 s"),
                        line -> assertThat(line).contains("suspect -> down, still no heartbeat"),
                        line -> assertThat(line).contains("down -> lost, no heartbeat for 600 s"),
                        line -> assertThat(line).contains("lost -> up, reachable again"),
                        line -> assertThat(line).contains("up -> unknown, removed"));
    }

    @Test
    void stoppedNodeIsLoggedWithoutWarning() {
        states.logChanges(view(node(1, NodeState.UP)));
        states.logChanges(view(node(1, NodeState.DOWN)));
        assertThat(log.list.getLast().getLevel()).isEqualTo(Level.INFO);
        assertThat(log.list.getLast().getFormattedMessage()).contains("up -> down, stopped");
    }

    @Test
    void nodesThatFailTogetherAreLoggedInOneLine() {
        for (NodeState state : List.of(NodeState.UP, NodeState.SUSPECT)) {
            List<NodeEntry> all = new ArrayList<>();
            IntStream.range(0, 200).forEach(number -> all.addAll(node(number, state)));
            states.logChanges(view(all));
        }
        assertThat(log.list).hasSize(2);
        assertThat(log.list.getLast().getFormattedMessage())
                .startsWith("200 nodes 10.0.0.0:50051")
                .contains("10.0.0.199:50051", "up -> suspect");
    }

    private static List<NodeEntry> node(int number, NodeState state) {
        String host = "host-" + number;
        return List.of(
                entry(number, NodeRole.STORAGE, ":50071", host, state),
                entry(number, NodeRole.GATEWAY, ":50051", host, state));
    }

    private static NodeEntry entry(int number, NodeRole role, String port, String host, NodeState state) {
        NodeId id = new NodeId(new UUID(number, role.ordinal()));
        return new NodeEntry(
                new Announcement(id, role, "10.0.0." + number + port, "", List.of(), host, ""), state, Instant.EPOCH);
    }

    private static MembershipView view(List<NodeEntry> entries) {
        return new MembershipView(1, entries, false, Set.of(), Set.of(), Map.of());
    }
}
