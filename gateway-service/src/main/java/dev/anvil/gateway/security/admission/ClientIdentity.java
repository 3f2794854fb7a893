package dev.anvil.gateway.security.admission;

import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.UserId;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a request, as far as the {@link Admission} tells senders apart. Requests of the same kind and user are
 * one client, and the address divides the share of that client further.
 *
 * @param address an IPv4 address, the prefix of an IPv6 network, or an empty string if it is not known
 */
public record ClientIdentity(Kind kind, @Nullable UserId user, String address) {
    public static final ClientIdentity ANONYMOUS = new ClientIdentity(Kind.ANONYMOUS, null, "");
    public static final ClientIdentity UNVERIFIED = new ClientIdentity(Kind.UNVERIFIED, null, "");

    /** IPv6 addresses with the same first bytes count as one sender, because a host usually has a whole /64. */
    private static final int NETWORK_BYTES = 8;

    /** How a request is authenticated. */
    public enum Kind {
        SIGNED,
        /** A presigned URL or a signed form. Its signature may be public, so it counts apart from its signer. */
        PRESIGNED,
        /** The request is not signed, and is authorized without waiting for its client. */
        ANONYMOUS,
        /** The body must be read, or an identity provider must answer, before the request can be authorized. */
        UNVERIFIED
    }

    public static ClientIdentity of(UserId user) {
        return new ClientIdentity(Kind.SIGNED, user, "");
    }

    public static ClientIdentity of(Caller caller, boolean presigned) {
        return switch (caller) {
            case Caller.Anonymous _ -> ANONYMOUS;
            case Caller.User user -> presigned ? presignedBy(user.id()) : of(user.id());
        };
    }

    public static ClientIdentity presignedBy(UserId user) {
        return new ClientIdentity(Kind.PRESIGNED, user, "");
    }

    /** Returns this client with the address of the sender, which is the one after trusted proxies. */
    public ClientIdentity from(String ipAddress) {
        return new ClientIdentity(kind, user, networkOf(ipAddress));
    }

    ClientIdentity withoutAddress() {
        return new ClientIdentity(kind, user, "");
    }

    /** Returns an IPv4 address as it is, and the network of an IPv6 address. */
    public static String networkOf(String ipAddress) {
        if (ipAddress.indexOf(':') < 0) {
            return ipAddress;
        }
        int zone = ipAddress.indexOf('%');
        InetAddress parsed = InetAddress.ofLiteral(zone < 0 ? ipAddress : ipAddress.substring(0, zone));
        if (!(parsed instanceof Inet6Address)) {
            return parsed.getHostAddress();
        }
        StringBuilder prefix = new StringBuilder();
        byte[] bytes = parsed.getAddress();
        for (int i = 0; i < NETWORK_BYTES; i += 2) {
            HexFormat.of().formatHex(prefix, bytes, i, i + 2).append(':');
        }
        return prefix.append(":/64").toString();
    }
}
