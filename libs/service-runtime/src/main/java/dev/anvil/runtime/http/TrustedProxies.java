package dev.anvil.runtime.http;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.model.IpRangeMatcher;
import java.util.List;
import java.util.function.Function;

/**
 * The proxies whose {@code X-Forwarded-For} and {@code X-Forwarded-Proto} are evaluated. Any other client could forge
 * these headers.
 *
 * @param ranges addresses, and ranges such as {@code 10.0.0.0/8}
 */
public record TrustedProxies(List<String> ranges) {
    public TrustedProxies {
        ranges = ranges.stream().map(String::strip).toList();
        for (String range : ranges) {
            throwIf(
                    !IpRangeMatcher.isValid(range),
                    "ANVIL_TRUSTED_PROXIES",
                    range,
                    "give addresses or ranges, separated by commas, for example 127.0.0.1,10.0.0.0/8");
        }
    }

    /**
     * Returns the last address that does not belong to a trusted proxy. Each proxy appends the address of its client to
     * {@code X-Forwarded-For}.
     *
     * @param peer the address at the other end of the connection
     * @param headers returns all values of a header
     */
    public String clientAddress(String peer, Function<String, List<String>> headers) {
        String address = peer;
        if (!contains(address)) {
            return address;
        }
        String[] hops = String.join(",", headers.apply("X-Forwarded-For")).split(",", -1);
        for (int i = hops.length - 1; i >= 0 && contains(address) && IpRangeMatcher.isAddress(hops[i].strip()); i--) {
            address = hops[i].strip();
        }
        return address;
    }

    /**
     * Returns the scheme that the client uses, {@code http} or {@code https}.
     *
     * @param peer the address at the other end of the connection
     * @param scheme the scheme of the connection
     * @param headers returns all values of a header
     */
    public String clientScheme(String peer, String scheme, Function<String, List<String>> headers) {
        if (contains(peer)) {
            List<String> forwarded = headers.apply("X-Forwarded-Proto");
            if (!forwarded.isEmpty()
                    && (forwarded.getFirst().equals("https")
                            || forwarded.getFirst().equals("http"))) {
                return forwarded.getFirst();
            }
        }
        return scheme;
    }

    public boolean contains(String address) {
        for (String range : ranges) {
            if (IpRangeMatcher.contains(address, range)) {
                return true;
            }
        }
        return false;
    }
}
