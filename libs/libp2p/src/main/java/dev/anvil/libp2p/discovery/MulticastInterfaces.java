package dev.anvil.libp2p.discovery;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds one address of each network interface that is up, supports multicast and is not the loopback interface. */
final class MulticastInterfaces {
    private static final Logger log = LoggerFactory.getLogger(MulticastInterfaces.class);

    private MulticastInterfaces() {}

    static List<InetAddress> addresses() {
        try (Stream<NetworkInterface> interfaces = NetworkInterface.networkInterfaces()) {
            return interfaces
                    .filter(MulticastInterfaces::isUsable)
                    .map(MulticastInterfaces::address)
                    .flatMap(Optional::stream)
                    .toList();
        } catch (SocketException e) {
            log.warn("Cannot list the network interfaces; mDNS finds no peers", e);
            return List.of();
        }
    }

    /** Returns whether the address is in one of the interface's IPv4 subnets. */
    static boolean isOnLink(InetAddress address, NetworkInterface networkInterface) {
        return address instanceof Inet4Address
                && networkInterface.getInterfaceAddresses().stream()
                        .filter(own -> own.getAddress() instanceof Inet4Address)
                        .anyMatch(own -> commonPrefixLength(own.getAddress(), address) >= own.getNetworkPrefixLength());
    }

    private static int commonPrefixLength(InetAddress one, InetAddress other) {
        return Integer.numberOfLeadingZeros(ByteBuffer.wrap(one.getAddress()).getInt()
                ^ ByteBuffer.wrap(other.getAddress()).getInt());
    }

    private static boolean isUsable(NetworkInterface networkInterface) {
        try {
            return networkInterface.isUp()
                    && networkInterface.supportsMulticast()
                    && !networkInterface.isLoopback()
                    && !networkInterface.isPointToPoint();
        } catch (SocketException e) {
            log.debug("Ignoring network interface {}", networkInterface.getName(), e);
            return false;
        }
    }

    private static Optional<InetAddress> address(NetworkInterface networkInterface) {
        return networkInterface
                .inetAddresses()
                .filter(address -> address instanceof Inet4Address)
                .findFirst();
    }
}
