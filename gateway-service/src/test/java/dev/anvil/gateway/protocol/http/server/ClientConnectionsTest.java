package dev.anvil.gateway.protocol.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.protocol.http.server.ClientConnections.State;
import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.gateway.security.admission.MinRate;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClientConnectionsTest {
    private static final Duration SILENCE = Duration.ofMinutes(1);
    private static final int MEMORY = 100_000;

    private final AtomicLong now = new AtomicLong();
    private final ClientMemory memory = new ClientMemory(MEMORY, 0, 0);

    private record Client(EmbeddedChannel channel, ClientConnections.Connection connection) {
        boolean isOpen() {
            channel.runPendingTasks();
            return channel.isOpen();
        }
    }

    private ClientConnections limitedTo(int connections) {
        return new ClientConnections(
                new ClientConnectionSettings(SILENCE, connections, 10, 0, MinRate.NONE), memory, now::get);
    }

    private Client connect(ClientConnections connections, String address, State state, long bytes) {
        EmbeddedChannel channel = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(InetAddress.ofLiteral(address), 1);
            }
        };
        Client client = new Client(channel, connections.add(channel));
        now.addAndGet(1_000);
        client.connection().set(state, bytes);
        return client;
    }

    private void pass(Duration time) {
        now.addAndGet(time.toNanos());
    }

    @Test
    void newConnectionsReplaceIdleOnesThenUnfinishedOnesAndNeverRequests() {
        ClientConnections connections = limitedTo(4);
        Client serving = connect(connections, "10.0.0.1", State.SERVING, 0);
        Client unfinished = connect(connections, "10.0.0.1", State.UNFINISHED, 0);
        Client longIdle = connect(connections, "10.0.0.1", State.IDLE, 0);
        Client idle = connect(connections, "10.0.0.1", State.IDLE, 0);
        pass(Duration.ofSeconds(1));
        for (Client next : List.of(longIdle, idle, unfinished)) {
            assertThat(next.isOpen()).isTrue();
            var _ = connect(connections, "10.0.0.2", State.SERVING, 0);
            assertThat(next.isOpen()).isFalse();
        }
        var _ = connect(connections, "10.0.0.2", State.SERVING, 0);
        assertThat(serving.isOpen()).isTrue();
    }

    @Test
    void connectionWhoseRequestArrivesJustInTimeIsKept() {
        ClientConnections connections = limitedTo(1);
        Client idle = connect(connections, "10.0.0.1", State.IDLE, 0);
        var _ = connect(connections, "10.0.0.2", State.NEW, 0);
        idle.connection().set(State.SERVING, 0);
        assertThat(idle.isOpen()).isTrue();
    }

    @Test
    void floodOfUnfinishedConnectionsDisplacesOnlyItsOwnAddress() {
        ClientConnections connections = limitedTo(1_000);
        Client honest = connect(connections, "10.0.0.1", State.UNFINISHED, 990);
        List<Client> flood = Stream.generate(() -> connect(connections, "10.0.0.2", State.UNFINISHED, 990))
                .limit(200)
                .toList();
        assertThat(honest.isOpen()).isTrue();
        assertThat(flood).filteredOn(Client::isOpen).isEqualTo(flood.subList(151, 200));
        assertThat(memory.usedBytes()).isEqualTo(MEMORY / 2);

        pass(Duration.ofSeconds(3));
        connections.closeExpired();
        flood.forEach(client -> client.channel().runPendingTasks());
        honest.channel().runPendingTasks();
        assertThat(memory.usedBytes()).isEqualTo(MEMORY / 4);
    }

    @Test
    void floodLeavesMemoryForRequestsBesideACrowd() {
        ClientConnections connections = limitedTo(1_000);
        memory.charge(MEMORY * 9 / 10);
        List<Client> flood = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            flood.add(connect(connections, "10.0.0.2", State.UNFINISHED, 90));
            flood.forEach(client -> client.channel().runPendingTasks());
        }
        assertThat(memory.freeBytes()).isGreaterThan(memory.headroomBytes() / 3);
    }

    @Test
    void onlyConnectionsWithARequestHaveNoDeadline() {
        ClientConnections connections = limitedTo(1_000);
        Map<State, Client> clients = new EnumMap<>(State.class);
        for (State state : State.values()) {
            clients.put(state, connect(connections, "10.0.0.1", state, 0));
        }
        pass(SILENCE.minusSeconds(1));
        // Bytes that trickle in do not extend the deadline.
        Objects.requireNonNull(clients.get(State.UNFINISHED)).connection().set(State.UNFINISHED, 5);
        assertThat(openAfterCheck(connections, clients)).containsExactly(State.values());
        pass(Duration.ofSeconds(2));
        assertThat(openAfterCheck(connections, clients)).containsExactly(State.IDLE, State.SERVING);
        pass(ClientConnections.IDLE_TIMEOUT.minus(SILENCE));
        assertThat(openAfterCheck(connections, clients)).containsExactly(State.SERVING);
    }

    private static List<State> openAfterCheck(ClientConnections connections, Map<State, Client> clients) {
        connections.closeExpired();
        return clients.entrySet().stream()
                .filter(client -> client.getValue().isOpen())
                .map(Map.Entry::getKey)
                .toList();
    }
}
