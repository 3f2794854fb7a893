package dev.anvil.libp2p.host;

import dev.anvil.libp2p.address.HostKind;
import dev.anvil.libp2p.address.Multiaddr;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Derives the addresses that others can dial from the addresses of the sockets. */
final class DialableAddressResolver {
    private static final Logger log = LoggerFactory.getLogger(DialableAddressResolver.class);

    private DialableAddressResolver() {}

    /**
     * Returns the addresses to bind. A socket on "::" serves IPv4 as well, and a second one on the same port would
     * fail.
     */
    static List<Multiaddr> toBind(List<Multiaddr> wanted) {
        return wanted.stream()
                .filter(address -> !(isWildcard(address, HostKind.IP4)
                        && wanted.stream()
                                .anyMatch(other -> isWildcard(other, HostKind.IP6)
                                        && address.port() != 0
                                        && other.port() == address.port())))
                .toList();
    }

    private static boolean isWildcard(Multiaddr address, HostKind kind) {
        return address.kind() == kind
                && address.literal().map(InetAddress::isAnyLocalAddress).orElse(false);
    }

    /** Replaces a wildcard by every address of the machine. */
    static Stream<Multiaddr> dialable(InetSocketAddress bound) {
        if (!bound.getAddress().isAnyLocalAddress()) {
            return Stream.of(Multiaddr.of(bound));
        }
        boolean isDualStack = bound.getAddress() instanceof Inet6Address;
        List<InetAddress> usable = localAddresses().stream()
                .filter(address -> isDualStack || !(address instanceof Inet6Address))
                .toList();
        List<InetAddress> external =
                usable.stream().filter(address -> !address.isLoopbackAddress()).toList();
        return (external.isEmpty() ? usable : external)
                .stream().map(address -> Multiaddr.of(new InetSocketAddress(address, bound.getPort())));
    }

    private static List<InetAddress> localAddresses() {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(DialableAddressResolver::isUp)
                    .flatMap(NetworkInterface::inetAddresses)
                    // Link-local addresses are valid only together with the name of a network interface of the other
                    // host.
                    .filter(address -> !address.isLinkLocalAddress())
                    .toList();
        } catch (SocketException e) {
            log.warn("Cannot list the addresses of this machine; set the announced addresses explicitly", e);
            return List.of();
        }
    }

    private static boolean isUp(NetworkInterface networkInterface) {
        try {
            return networkInterface.isUp();
        } catch (SocketException e) {
            log.debug("Ignoring network interface {}", networkInterface.getName(), e);
            return false;
        }
    }

    static Optional<InetSocketAddress> socket(Multiaddr address) {
        return address.literal().map(literal -> new InetSocketAddress(literal, address.port()));
    }
}
