package dev.anvil.runtime.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.runtime.setting.HostPort;
import java.util.List;
import org.junit.jupiter.api.Test;

class InProcessServersTest {
    private final InProcessServers servers = new InProcessServers();

    @Test
    void findsAServerByItsAddress() {
        servers.add(new HostPort("127.0.0.1", 5001), "one", List.of(), false);
        assertThat(servers.find(new HostPort("127.0.0.1", 5001)).map(InProcessServers.Server::name))
                .contains("one");
        assertThat(servers.find(new HostPort("127.0.0.1", 5002))).isEmpty();
        assertThat(servers.find(new HostPort("127.0.0.2", 5001)))
                .as("another process may use the port at this address")
                .isEmpty();
    }

    @Test
    void findsAWildcardServerAtEveryLocalAddress() {
        servers.add(new HostPort("0.0.0.0", 5001), "one", List.of(), false);
        assertThat(servers.find(new HostPort("127.0.0.1", 5001)).map(InProcessServers.Server::name))
                .contains("one");
        assertThat(servers.find(new HostPort("127.0.0.9", 5001)).map(InProcessServers.Server::name))
                .contains("one");
        assertThat(servers.find(new HostPort("192.0.2.1", 5001))).isEmpty();
    }
}
