package dev.anvil.standalone.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.runtime.port.PortBinding;
import dev.anvil.runtime.setting.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PortCheckTest {
    @Test
    void doesNotWaitForAPortWithAListenerAtOneOfTheAddresses() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            HostPort everyAddress = new HostPort("0.0.0.0", server.getLocalPort());

            assertThatThrownBy(() -> PortCheck.free("--api", everyAddress, message -> {
                        throw new IllegalStateException(message);
                    }))
                    .hasMessageContaining("port " + server.getLocalPort() + " is already in use");
        }
    }

    @Test
    void chosenPortIsNotChosenAgainButCanBeUsed() throws IOException {
        List<HostPort> chosen = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            chosen.add(PortBinding.bind(new HostPort("127.0.0.1", 0)));
        }

        assertThat(chosen).doesNotHaveDuplicates();
        assertThat(PortBinding.bind(chosen.getLast())).isEqualTo(chosen.getLast());
    }

    @Test
    void saysThatItWaitsForThePortOfAClosedConnection() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        HostPort address;
        try (ServerSocket server = new ServerSocket(0, 1, loopback);
                Socket client = new Socket()) {
            client.bind(new InetSocketAddress(loopback, 0));
            client.connect(server.getLocalSocketAddress());
            address = new HostPort(loopback.getHostAddress(), client.getLocalPort());
            try (Socket _ = server.accept()) {
                // The side that closes first keeps the port.
                client.close();
            }
        }
        assertThatThrownBy(() -> PortCheck.free("--api", address, message -> {
                    throw new IllegalStateException(message);
                }))
                .hasMessage("waiting up to a minute for port " + address.port()
                        + ", which an outgoing connection has used; --api HOST:PORT chooses another, and"
                        + " net.ipv4.ip_local_reserved_ports prevents it");
    }
}
