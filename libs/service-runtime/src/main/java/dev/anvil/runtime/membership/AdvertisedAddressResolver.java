package dev.anvil.runtime.membership;

import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/** Determines the address at which others reach a service, which may differ from the one that it is bound to. */
public final class AdvertisedAddressResolver {
    private static final String VARIABLE = "PUBLIC_GRPC_ADDR";

    private AdvertisedAddressResolver() {}

    /**
     * @param configured the operator's setting, HOST:PORT, or blank; port 0 means the actual port
     * @param bound the host that the server is bound to, which may be a wildcard
     * @param port the actual port of the server
     */
    public static HostPort of(String configured, String bound, int port) {
        if (!configured.isBlank()) {
            HostPort address = HostPort.parse(VARIABLE, configured);
            return address.port() == 0 ? new HostPort(address.host(), port) : address;
        }
        return new HostPort(isWildcard(bound) ? ownHost() : bound, port);
    }

    /**
     * Refuses a loopback address if a peer is on another machine, whose services would connect to themselves.
     *
     * @param fix how the operator sets another address
     */
    public static void requireReachableFrom(String host, List<String> peers, String fix) {
        if (peers.isEmpty()
                || resolve(host).filter(InetAddress::isLoopbackAddress).isEmpty()) {
            return;
        }
        for (String peer : peers) {
            if (resolve(peer).filter(address -> !isOwn(address)).isPresent()) {
                throw new InvalidSettingException(
                        "the address of this node",
                        host,
                        "the cluster at " + peer + " cannot reach a loopback address; " + fix);
            }
        }
    }

    /** Names of other nodes may be registered only later. */
    private static Optional<InetAddress> resolve(String host) {
        try {
            return Optional.of(InetAddress.getByName(host));
        } catch (UnknownHostException _) {
            return Optional.empty();
        }
    }

    private static boolean isOwn(InetAddress address) {
        try {
            return address.isLoopbackAddress()
                    || address.isAnyLocalAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            throw new UncheckedIOException("cannot list the addresses of this machine", e);
        }
    }

    /** Also recognizes the long form of the IPv6 wildcard. */
    private static boolean isWildcard(String bound) {
        if (bound.isBlank() || bound.equals("*")) {
            return true;
        }
        try {
            return InetAddress.ofLiteral(bound.replaceAll("[\\[\\]]", "")).isAnyLocalAddress();
        } catch (IllegalArgumentException _) {
            // A host name is never a wildcard.
            return false;
        }
    }

    /**
     * Resolves the machine's name. If that fails or gives a loopback address, which is common, uses the address of a
     * network interface.
     */
    private static String ownHost() {
        try {
            InetAddress localHost = InetAddress.getLocalHost();
            return localHost.isLoopbackAddress()
                    ? firstInterfaceAddress().orElse(localHost.getHostAddress())
                    : localHost.getHostAddress();
        } catch (UnknownHostException e) {
            return firstInterfaceAddress()
                    .orElseThrow(() -> new InvalidSettingException(
                            VARIABLE,
                            "not set",
                            "cannot determine the address of this machine (" + e.getMessage()
                                    + "): set the address at which other nodes reach it, as HOST:PORT"));
        }
    }

    private static Optional<String> firstInterfaceAddress() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                    .map(InetAddress::getHostAddress)
                    .findFirst();
        } catch (SocketException _) {
            return Optional.empty();
        }
    }
}
