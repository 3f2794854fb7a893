package dev.anvil.runtime.setting;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An address in a setting: {@code host:port} or {@code [::1]:port}, optionally with {@code http://} in front. */
public record HostPort(String host, int port) {
    public HostPort {
        if (host.isEmpty() || port < 0 || port > 65_535) {
            throw new IllegalArgumentException("invalid address: '" + host + "' port " + port);
        }
    }

    public static HostPort parse(String variable, String text) {
        String address = text.strip().replaceFirst("^(http|https|grpc)://", "").replaceFirst("/+$", "");
        int colon = address.lastIndexOf(':');
        if (colon > 0 && address.indexOf(']') < colon) {
            String host = address.substring(0, colon).replaceFirst("^\\[(.*)]$", "$1");
            try {
                return new HostPort(host, Integer.parseInt(address, colon + 1, address.length(), 10));
            } catch (IllegalArgumentException _) {
                throw invalid(variable, text);
            }
        }
        throw invalid(variable, text);
    }

    /** Parses addresses separated by commas; blank text results in an empty list. */
    public static List<HostPort> parseList(String variable, String text) {
        List<HostPort> addresses = new ArrayList<>();
        for (String address : text.split(",", -1)) {
            if (!address.isBlank()) {
                addresses.add(parse(variable, address));
            }
        }
        return List.copyOf(addresses);
    }

    /** Parses at least one address. */
    public static List<HostPort> parseRequiredList(String variable, String service, String text) {
        List<HostPort> addresses = parseList(variable, text);
        if (addresses.isEmpty()) {
            throw new InvalidSettingException(
                    variable,
                    "not set",
                    "give the gRPC addresses of the " + service + " service, for example " + service + ":50061");
        }
        return addresses;
    }

    /** Returns whether the host stands for this machine alone. No name is looked up. */
    public static boolean isLoopback(String host) {
        return host.equals("localhost")
                || literal(host).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /** Returns whether the host is a name in the DNS, whose addresses may change. */
    public boolean hasHostName() {
        return !isLoopback(host) && literal(host).isEmpty();
    }

    private static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static InvalidSettingException invalid(String variable, String text) {
        return new InvalidSettingException(
                variable,
                "'" + text + "'",
                "give an address as HOST:PORT with a port from 0 to 65535, for example 0.0.0.0:50051");
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
