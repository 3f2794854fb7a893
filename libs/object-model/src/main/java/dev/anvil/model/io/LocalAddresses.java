package dev.anvil.model.io;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The addresses that only this machine can reach: loopback, link-local, and the metadata services of clouds. */
public final class LocalAddresses {
    /** The metadata services that are not link-local. */
    private static final Set<InetAddress> METADATA_SERVICES = Stream.of(
                    "100.100.100.200", // Alibaba
                    "168.63.129.16", // Azure
                    "192.0.0.192", // Oracle
                    "fd00:c1::a9fe:a9fe", // Oracle
                    "fd00:ec2::254", // AWS
                    "fd00:ec2::23", // AWS, identities of pods
                    "fd20:ce::254", // Google
                    "fd00:a9fe:a9fe::1", // Akamai
                    "fd00:42::42") // Scaleway
            .map(InetAddress::ofLiteral)
            .collect(Collectors.toUnmodifiableSet());

    /** The prefixes of IPv6 addresses that continue with an IPv4 address. */
    private static final Set<String> IPV4_PREFIXES = Set.of(
            "000000000000000000000000", // compatible, RFC 4291
            "00000000000000000000ffff", // mapped, RFC 4291
            "0000000000000000ffff0000", // translated, RFC 2765
            "0064ff9b0000000000000000", // NAT64, RFC 6052
            "0064ff9b0001000000000000", // NAT64, RFC 8215
            "2002"); // 6to4, RFC 3056

    private LocalAddresses() {}

    /**
     * Returns whether a client may follow a link in a document of this origin: it keeps TLS, and leads to no other host
     * that is local. If the name gets another address afterwards, the check of the certificate ends the connection.
     */
    public static boolean mayFollow(URI origin, URI link) {
        String host = link.getHost();
        if (host == null
                || !("https".equals(link.getScheme()) || origin.getScheme().equals(link.getScheme()))) {
            return false;
        }
        return host.equalsIgnoreCase(origin.getHost()) || !hasLocalAddress(host);
    }

    private static boolean hasLocalAddress(String host) {
        try {
            for (InetAddress address : InetAddress.getAllByName(host)) {
                if (isLocal(withoutIpv6Prefix(address))) {
                    return true;
                }
            }
            return false;
        } catch (UnknownHostException _) {
            // A proxy may know the name. Otherwise the connection reports this.
            return false;
        }
    }

    /** Returns the address that a connection reaches in the end. */
    public static InetAddress withoutIpv6Prefix(InetAddress address) throws UnknownHostException {
        if (address instanceof Inet6Address) {
            String digits = HexFormat.of().formatHex(address.getAddress());
            for (String prefix : IPV4_PREFIXES) {
                if (digits.startsWith(prefix)) {
                    int start = prefix.length() / 2;
                    return InetAddress.getByAddress(Arrays.copyOfRange(address.getAddress(), start, start + 4));
                }
            }
        }
        return address;
    }

    /** Addresses that begin with a zero mean "this host", or are reserved. */
    public static boolean isLocal(InetAddress address) {
        return address.isLoopbackAddress()
                || address.getAddress()[0] == 0
                || address.isLinkLocalAddress()
                || address.isMulticastAddress()
                || METADATA_SERVICES.contains(address);
    }
}
