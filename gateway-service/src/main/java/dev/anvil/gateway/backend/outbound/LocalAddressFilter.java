package dev.anvil.gateway.backend.outbound;

import dev.anvil.model.io.LocalAddresses;
import dev.anvil.runtime.failure.ServiceFailure;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.hc.client5.http.DnsResolver;

/**
 * Refuses hosts that only this machine can reach: loopback and link-local addresses, and the metadata services of
 * clouds. This prevents <a href="https://cwe.mitre.org/data/definitions/918.html">server-side request forgery</a>.
 * Clients connect to the addresses that were checked here, so a name cannot get another address in between.
 */
public final class LocalAddressFilter implements DnsResolver {
    /** The prefix of unique local addresses, the private addresses of IPv6 (RFC 4193). */
    private static final int UNIQUE_LOCAL = 0xfc;

    private static final int UNIQUE_LOCAL_MASK = 0xfe;

    private final DnsResolver names;
    private final Set<String> allowedHosts;
    private final Predicate<InetAddress> alsoRefused;
    private final String advice;

    private LocalAddressFilter(
            DnsResolver names, Set<String> allowedHosts, Predicate<InetAddress> alsoRefused, String advice) {
        this.names = names;
        this.allowedHosts =
                allowedHosts.stream().map(LocalAddressFilter::normalize).collect(Collectors.toUnmodifiableSet());
        this.alsoRefused = alsoRefused;
        this.advice = advice;
    }

    /** For addresses that administrators of the installation set through the API. */
    public static LocalAddressFilter allowing(Set<String> hosts, DnsResolver names) {
        return new LocalAddressFilter(
                names, hosts, _ -> false, "add the host to ANVIL_ALLOWED_LOCAL_HOSTS on every gateway");
    }

    /** Tenants can create identity providers, so this also refuses the private addresses of this machine. */
    public static LocalAddressFilter forIdentityProviders(DnsResolver names) {
        return new LocalAddressFilter(
                names,
                Set.of(),
                address -> isPrivate(address) && belongsToThisMachine(address),
                "set ANVIL_IDENTITY_PROVIDERS_n_ISSUER, or add the host to ANVIL_IDENTITY_PLAINTEXT_HOSTS");
    }

    /** Clients report it like a name that does not exist. */
    private static final class LocalAddressException extends UnknownHostException {
        private static final long serialVersionUID = 1;

        LocalAddressException(String message) {
            super(message);
        }
    }

    /** Returns whether the operator has allowed this host, whatever its addresses are. */
    public boolean isAllowed(String host) {
        return allowedHosts.contains(normalize(host));
    }

    /** Refuses a URL, or HOST:PORT, before it is stored. */
    public void requirePermitted(String address) {
        try {
            String host = new URI(address.contains("://") ? address : "//" + address).getHost();
            if (host != null) {
                var _ = resolve(host);
            }
        } catch (LocalAddressException e) {
            throw ServiceFailure.invalid(String.valueOf(e.getMessage()));
        } catch (UnknownHostException | URISyntaxException _) {
            // The name may exist later, and each connection checks it. The owner of the setting checks the syntax.
        }
    }

    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
        InetAddress[] addresses = names.resolve(host);
        if (isAllowed(host)) {
            return addresses;
        }
        for (InetAddress address : addresses) {
            InetAddress reached = LocalAddresses.withoutIpv6Prefix(address);
            if (LocalAddresses.isLocal(reached) || alsoRefused.test(reached)) {
                throw new LocalAddressException(host + " is an address of this machine, of its link or of a cloud's"
                        + " metadata service (" + address.getHostAddress() + "). To allow it, " + advice);
            }
        }
        return addresses;
    }

    @Override
    public String resolveCanonicalHostname(String host) throws UnknownHostException {
        return names.resolveCanonicalHostname(host);
    }

    private static String normalize(String host) {
        return host.strip().replace("[", "").replace("]", "").toLowerCase(Locale.ROOT);
    }

    private static boolean isPrivate(InetAddress address) {
        return address.isSiteLocalAddress()
                || (address instanceof Inet6Address && (address.getAddress()[0] & UNIQUE_LOCAL_MASK) == UNIQUE_LOCAL);
    }

    private static boolean belongsToThisMachine(InetAddress address) {
        try {
            return NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException _) {
            // Without the list of interfaces, every private address may belong to this machine.
            return true;
        }
    }
}
