package dev.anvil.gateway.protocol.grpc;

import dev.anvil.model.ShortPolicy;

/**
 * Compares the patterns of policies: a pattern covers another one if it matches everything that the other one matches.
 */
final class ShortPolicyCoverage {
    private ShortPolicyCoverage() {}

    static boolean covers(ShortPolicy grant, String action, String resource) {
        return covers(grant.action(), action) && covers(grant.resource(), resource);
    }

    /** A star matches any text and is supported only at the end. */
    static boolean covers(String pattern, String other) {
        return pattern.endsWith("*")
                ? other.startsWith(pattern.substring(0, pattern.length() - 1))
                : pattern.equals(other);
    }
}
