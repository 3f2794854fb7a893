package dev.anvil.gateway.admin;

import dev.anvil.admin.v1.Policy;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.policy.EffectivePermissions;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.List;

/**
 * Decides who may change the policies of a user: administrators, and users of the same tenant with {@code policy:grant}
 * on the resource. A user can only pass on permissions that it has itself, which prevents privilege escalation.
 */
final class PolicyChangeCheck {
    private static final String GRANT = "policy:grant";

    private PolicyChangeCheck() {}

    static void require(ApiCaller caller, PolicyRequest request) {
        if (!caller.scopes().isEmpty()) {
            throw denied("a token with scopes cannot change policies");
        }
        if (caller.adminRole().compareTo(AdminRole.SUPER_ADMIN) >= 0) {
            return;
        }
        Policy policy = request.getPolicy();
        boolean sameTenant = caller.user().tenant().name().equals(request.getTenant());
        if (!sameTenant || !covers(caller, GRANT, policy.getResource())) {
            throw denied("this call requires a user with the admin role SUPER_ADMIN, or a user of tenant '"
                    + request.getTenant() + "' with the policy " + GRANT + "|" + policy.getResource());
        }
        if (!covers(caller, policy.getAction(), policy.getResource()) || exceedsRestrictions(caller, policy)) {
            throw denied("user '" + caller.user().name() + "' has no permission for " + policy.getAction() + " on "
                    + policy.getResource() + " and cannot grant it");
        }
    }

    private static boolean covers(ApiCaller caller, String action, String resource) {
        return caller.grants().stream()
                .anyMatch(grant -> covers(grant.action(), action) && covers(grant.resource(), resource));
    }

    /**
     * A pattern covers another one if it matches everything that the other one matches. A star matches any text and is
     * supported only at the end.
     */
    private static boolean covers(String pattern, String other) {
        return pattern.endsWith("*")
                ? other.startsWith(pattern.substring(0, pattern.length() - 1))
                : pattern.equals(other);
    }

    /** A permissions boundary or a denial also applies to what the caller grants to other users. */
    private static boolean exceedsRestrictions(ApiCaller caller, Policy policy) {
        EffectivePermissions granted = caller.keys()
                .permissions(PrincipalPolicies.of(List.of(new ShortPolicy(policy.getAction(), policy.getResource()))));
        return caller.user().permissions().restrict(granted.identityPolicy());
    }

    private static ServiceFailure denied(String message) {
        return RefusalReason.ACCESS_DENIED.failure(message);
    }
}
