package dev.anvil.standalone.setting;

import dev.anvil.runtime.port.PortBinding;
import dev.anvil.runtime.setting.HostPort;
import java.util.List;
import java.util.Optional;

/**
 * The settings for finding other nodes and being found by them.
 *
 * @param explicit whether the address was set explicitly; otherwise another port is used if this one is taken
 * @param storagePort the port of the drives, if it was set
 */
public record ClusterDiscoverySettings(
        QuicMultiaddr listen,
        boolean explicit,
        Optional<Integer> storagePort,
        boolean initialise,
        List<QuicMultiaddr> bootstrap,
        boolean mdns,
        List<QuicMultiaddr> announced,
        String publicApi) {
    private static final int STORAGE_PORT = 50_071;

    public ClusterDiscoverySettings {
        bootstrap = List.copyOf(bootstrap);
        announced = List.copyOf(announced);
    }

    /** Returns the settings with a free port. Fails if an explicitly set port is taken. */
    ClusterDiscoverySettings withFreePort() {
        return new ClusterDiscoverySettings(
                PortCheck.free("--cluster", listen, explicit),
                explicit,
                storagePort,
                initialise,
                bootstrap,
                mdns,
                announced,
                publicApi);
    }

    /** Returns the settings with the public addresses of this node, unless they are set. */
    ClusterDiscoverySettings announcing(NetworkAddress network, int apiPort) {
        return new ClusterDiscoverySettings(
                listen,
                explicit,
                storagePort,
                initialise,
                bootstrap,
                mdns,
                announced.isEmpty() ? List.of(network.announced(listen.port())) : announced,
                publicApi.isEmpty() ? new HostPort(network.host(), apiPort).toString() : publicApi);
    }

    /** Returns the address of the drives: local only, or the address on which this node listens for other peers. */
    public HostPort storage() {
        if (storagePort.isPresent()) {
            return new HostPort(listen.host(), storagePort.get());
        }
        return listen.isLoopback()
                ? new HostPort(listen.host(), 0)
                : PortBinding.freeOrAny(new HostPort(listen.host(), STORAGE_PORT));
    }

    /** Returns the host at which others reach this node, if it differs from the one that it listens on. */
    public Optional<String> publicHost() {
        if (!publicApi.isEmpty()) {
            return Optional.of(HostPort.parse("PUBLIC_API_ADDR", publicApi).host());
        }
        return announced.stream().map(QuicMultiaddr::host).findFirst();
    }
}
