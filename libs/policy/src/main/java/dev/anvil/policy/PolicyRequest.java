package dev.anvil.policy;

import java.util.Locale;

/**
 * An action on a resource for which policies are evaluated.
 *
 * @param action the action, such as {@code s3:GetObject}; not case-sensitive
 * @param resource the ARN of the resource
 * @param keys whether the resource is complete, or the prefix of several
 */
public record PolicyRequest(
        RequestPrincipal principal, String action, String resource, Keys keys, CachedConditionKeys conditionKeys) {
    /** The resources for which the action must be allowed. */
    public enum Keys {
        EXACT,
        /** At least one that starts with the resource. */
        SOME,
        /** All that start with the resource. */
        ALL
    }

    public PolicyRequest {
        action = action.toLowerCase(Locale.ROOT);
    }

    public PolicyRequest(RequestPrincipal principal, String action, String resource, ConditionContext conditionKeys) {
        this(principal, action, resource, Keys.EXACT, CachedConditionKeys.of(conditionKeys));
    }
}
