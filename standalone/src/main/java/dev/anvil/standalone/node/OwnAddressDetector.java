package dev.anvil.standalone.node;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Optional;

/** Determines the address at which other machines probably reach this one. */
public final class OwnAddressDetector {
    /** An address for documentation (RFC 5737), which stands for the internet. */
    private static final InetSocketAddress ELSEWHERE = new InetSocketAddress("192.0.2.1", 9);

    private OwnAddressDetector() {}

    /** Returns the address of the default route, or else the only one; empty if there are several. */
    public static Optional<String> find() {
        return towards(ELSEWHERE).or(OwnAddressDetector::onlyAddress);
    }

    /** Returns the address that connections to another machine come from. Nothing is sent. */
    public static Optional<String> towards(InetSocketAddress other) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(other);
            InetAddress address = socket.getLocalAddress();
            return address == null || address.isAnyLocalAddress() || address.isLoopbackAddress()
                    ? Optional.empty()
                    : Optional.of(address.getHostAddress());
        } catch (IOException _) {
            // There is no route.
            return Optional.empty();
        }
    }

    private static Optional<String> onlyAddress() {
        try {
            List<String> addresses = NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                    .map(InetAddress::getHostAddress)
                    .toList();
            return addresses.size() == 1 ? Optional.of(addresses.getFirst()) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
