package dev.anvil.standalone.setting;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.runtime.setting.HostPort;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The IP address or host name at which other machines reach this node. The node listens on all interfaces, so that
 * local clients continue to work, and addresses that are translated by a router can be given.
 */
public record NetworkAddress(String host) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9.-]{0,250}[A-Za-z0-9])?");

    public static void requireValid(String option, String address) {
        var _ = parse(new SettingValue(option, address));
    }

    static NetworkAddress parse(SettingValue setting) {
        String host = setting.value().replaceAll("[\\[\\]]", "");
        boolean isValid = literal(host)
                .map(address -> !address.isLoopbackAddress() && !address.isAnyLocalAddress())
                .orElseGet(() -> NAME.matcher(host).matches() && !host.equals("localhost"));
        throwIf(
                !isValid,
                setting.name(),
                setting.value(),
                "give the IP address or name at which other machines reach this one, without a port");
        return new NetworkAddress(host);
    }

    private static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Returns the address of all interfaces. */
    String wildcard() {
        return isIpv6() ? "::" : "0.0.0.0";
    }

    private boolean isIpv6() {
        return literal(host).filter(Inet6Address.class::isInstance).isPresent();
    }

    /** Returns the address with all interfaces instead of a loopback address, which no other machine could reach. */
    HostPort reachable(HostPort address) {
        return HostPort.isLoopback(address.host()) ? new HostPort(wildcard(), address.port()) : address;
    }

    QuicMultiaddr listen(int port) {
        return QuicMultiaddr.of(isIpv6() ? "ip6" : "ip4", wildcard(), port);
    }

    public QuicMultiaddr announced(int port) {
        return QuicMultiaddr.of(isIpv6() ? "ip6" : literal(host).isPresent() ? "ip4" : "dns", host, port);
    }

    @Override
    public String toString() {
        return host;
    }
}
