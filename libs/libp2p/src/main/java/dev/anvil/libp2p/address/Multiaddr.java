package dev.anvil.libp2p.address;

import dev.anvil.libp2p.hostkey.PeerId;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An address for QUIC such as {@code /ip4/192.0.2.1/udp/7443/quic-v1}, with ip4, ip6, dns, dns4 or dns6, and optionally
 * {@code /p2p/PEER-ID}, the identity that the peer must prove.
 */
public record Multiaddr(
        HostKind kind, String host, int port, @Nullable PeerId peer) {
    private static final int MAX_PORT = 65_535;
    private static final Pattern HOST_NAME = Pattern.compile("(?=.{1,253}$)[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?"
            + "(\\.[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?)*\\.?");

    public Multiaddr {
        if (port < 0 || port > MAX_PORT) {
            throw new IllegalArgumentException("Invalid port: " + port);
        }
        host = switch (kind) {
            case IP4 -> Inet4Address.ofLiteral(host).getHostAddress();
            case IP6 -> Ipv6Formatter.of(ip6(host));
            case DNS, DNS4, DNS6 -> {
                if (!HOST_NAME.matcher(host).matches()) {
                    throw new IllegalArgumentException("Invalid host name: '" + host + "'");
                }
                yield host;
            }
        };
    }

    private static Inet6Address ip6(String host) {
        // An IPv4-mapped IPv6 address would be parsed to an Inet4Address and fail much later.
        if (InetAddress.ofLiteral(host) instanceof Inet6Address address && address.getScopeId() == 0) {
            return address;
        }
        throw new IllegalArgumentException("Invalid IPv6 address: '" + host + "'");
    }

    public static Multiaddr of(InetSocketAddress socket) {
        InetAddress address = socket.getAddress();
        if (address instanceof Inet6Address ipv6) {
            return new Multiaddr(HostKind.IP6, Ipv6Formatter.of(ipv6), socket.getPort(), null);
        }
        return new Multiaddr(HostKind.IP4, address.getHostAddress(), socket.getPort(), null);
    }

    public static Multiaddr parse(String text) {
        return MultiaddrTextCodec.parse(text);
    }

    public byte[] encode() {
        return MultiaddrBinaryEncoder.encode(this);
    }

    public Optional<PeerId> expectedPeer() {
        return Optional.ofNullable(peer);
    }

    public Multiaddr withPeer(PeerId id) {
        return new Multiaddr(kind, host, port, id);
    }

    public Multiaddr withoutPeer() {
        return peer == null ? this : new Multiaddr(kind, host, port, null);
    }

    /** Returns the IP address, or empty if the host is a name. */
    public Optional<InetAddress> literal() {
        return kind.isName() ? Optional.empty() : Optional.of(InetAddress.ofLiteral(host));
    }

    @Override
    public String toString() {
        return MultiaddrTextCodec.format(this);
    }
}
