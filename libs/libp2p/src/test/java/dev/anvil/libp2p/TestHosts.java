package dev.anvil.libp2p;

import dev.anvil.libp2p.address.Multiaddr;
import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.host.HostSettings;
import dev.anvil.libp2p.host.RedialSettings;
import dev.anvil.libp2p.hostkey.HostKey;
import dev.anvil.libp2p.transport.QuicLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Hosts on the loopback interface that are closed after the test. */
public final class TestHosts implements AutoCloseable {
    public static final Multiaddr LOOPBACK = Multiaddr.parse("/ip4/127.0.0.1/udp/0/quic-v1");
    public static final RedialSettings EAGER =
            new RedialSettings(Duration.ofMillis(20), Duration.ofMillis(500), Duration.ofMillis(500));

    private final List<Host> hosts = new ArrayList<>();

    public static HostSettings settings() {
        return settings(QuicLimits.DEFAULT);
    }

    private static HostSettings settings(QuicLimits limits) {
        return new HostSettings(List.of(LOOPBACK), List.of(), "test/1", limits, EAGER);
    }

    public Host start() throws IOException {
        return start(HostKey.generate(), settings());
    }

    public Host start(QuicLimits limits) throws IOException {
        return start(HostKey.generate(), settings(limits));
    }

    public Host start(HostKey key, HostSettings settings) throws IOException {
        Host host = new Host(key, settings);
        hosts.add(host);
        return host.start();
    }

    public static Multiaddr address(Host host) {
        return host.addresses().getFirst();
    }

    @Override
    public void close() {
        hosts.parallelStream().forEach(Host::close);
    }
}
