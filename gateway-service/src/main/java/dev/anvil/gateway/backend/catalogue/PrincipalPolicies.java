package dev.anvil.gateway.backend.catalogue;

import dev.anvil.model.ShortPolicy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The JSON policies that limit a user or a role.
 *
 * @param policies inline and managed policies, of a user also those of its groups
 * @param boundary the permissions boundary, or null if there is none
 */
public record PrincipalPolicies(
        List<Named> policies, @Nullable String boundary) {
    public static final PrincipalPolicies NONE = new PrincipalPolicies(List.of(), null);

    /**
     * A policy.
     *
     * @param name the name of an inline policy or the ARN of a managed one
     */
    public record Named(String name, String document) {}

    public PrincipalPolicies {
        policies = List.copyOf(policies);
    }

    /** Translates policies in the short form. Those with an unknown action allow nothing. */
    public static PrincipalPolicies of(List<ShortPolicy> shortForms) {
        return new PrincipalPolicies(
                shortForms.stream()
                        .filter(policy -> !policy.iamActions().isEmpty())
                        .map(policy -> new Named(policy.name(), policy.document()))
                        .toList(),
                null);
    }
}
