package dev.anvil.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The permissions of a user, a role or a session.
 *
 * @param identityPolicy the union of its identity-based policies
 * @param limits each of them must allow an action as well: the permissions boundary and the policies of a role's
 * session
 * @param accessKeyPolicy the policy of the access key, or null if it has none. In contrast to the limits, it must also
 * allow what the policy or access control list of a resource grants to exactly this user
 * @param userSessionPolicy the session policies of a user's session, or null. They apply like the policy of the access
 * key, because policies of resources cannot tell such a session from its user
 */
public record EffectivePermissions(
        Policy identityPolicy,
        List<Policy> limits,
        @Nullable Policy accessKeyPolicy,
        @Nullable Policy userSessionPolicy) {
    public static final EffectivePermissions NONE = new EffectivePermissions(Policy.NONE, List.of(), null, null);

    /** The permissions of the root user in its account. */
    public static final EffectivePermissions ROOT = new EffectivePermissions(Policy.ALL, List.of(), null, null);

    private static final PolicyResult WITHIN_LIMITS = new PolicyResult(
            PolicyDecision.ALLOWED, DecisionReason.of("the permissions boundary and session policies"));

    public EffectivePermissions {
        limits = List.copyOf(limits);
    }

    public static EffectivePermissions of(List<Policy> policies) {
        return new EffectivePermissions(Policy.union(policies), List.of(), null, null);
    }

    /** Returns the permissions that are also allowed by the union of these policies. */
    public EffectivePermissions limitedBy(List<Policy> policies) {
        List<Policy> all = new ArrayList<>(limits);
        all.add(Policy.union(policies));
        return new EffectivePermissions(identityPolicy, all, accessKeyPolicy, userSessionPolicy);
    }

    /** Returns the permissions of an access key that has a policy of its own. */
    public EffectivePermissions withAccessKeyPolicy(Policy policy) {
        return new EffectivePermissions(identityPolicy, limits, policy, userSessionPolicy);
    }

    /** Returns the permissions of a user's session. One of its policies must allow each action. */
    public EffectivePermissions withUserSessionPolicies(List<Policy> policies) {
        return new EffectivePermissions(identityPolicy, limits, accessKeyPolicy, Policy.union(policies));
    }

    /**
     * Returns ALLOWED, NO_MATCH or DENIED. What the policy of the access key or of a user's session does not
     * allow is DENIED, because no other policy can allow it.
     */
    public PolicyResult evaluate(PolicyRequest request) {
        if (accessKeyPolicy != null) {
            PolicyResult ofAccessKey = accessKeyPolicy.evaluate(request);
            if (ofAccessKey.decision() == PolicyDecision.DENIED) {
                return ofAccessKey;
            }
            if (ofAccessKey.decision() == PolicyDecision.NO_MATCH) {
                return PolicyResult.OUTSIDE_ACCESS_KEY_POLICY;
            }
        }
        if (userSessionPolicy != null) {
            PolicyResult ofSession = userSessionPolicy.evaluate(request);
            if (ofSession.decision() == PolicyDecision.DENIED) {
                return ofSession;
            }
            if (ofSession.decision() == PolicyDecision.NO_MATCH) {
                return PolicyResult.OUTSIDE_SESSION_POLICY;
            }
        }
        PolicyResult granted = identityPolicy.evaluate(request);
        if (granted.decision() == PolicyDecision.DENIED || limits.isEmpty()) {
            return granted;
        }
        PolicyResult limited = evaluateLimits(request);
        boolean limitApplies = limited.decision() == PolicyDecision.DENIED
                || limited.decision() == PolicyDecision.NO_MATCH && granted.decision() != PolicyDecision.NO_MATCH;
        return limitApplies ? limited : granted;
    }

    /** Returns whether one of the policies has a statement that denies the request. */
    public boolean denyExplicitly(PolicyRequest request) {
        return Stream.concat(Stream.of(identityPolicy), allLimits())
                .anyMatch(policy -> policy.decide(request) == PolicyDecision.DENIED);
    }

    /** Returns whether the limits allow what another policy, such as that of a bucket, has granted. */
    public boolean limitsAllow(PolicyRequest request) {
        return evaluateLimits(request).decision() == PolicyDecision.ALLOWED;
    }

    private PolicyResult evaluateLimits(PolicyRequest request) {
        PolicyResult result = WITHIN_LIMITS;
        for (Policy limit : limits) {
            PolicyResult limited = limit.evaluate(request);
            if (limited.decision() == PolicyDecision.DENIED) {
                return limited;
            }
            if (limited.decision() == PolicyDecision.NO_MATCH) {
                result = PolicyResult.OUTSIDE_LIMITS;
            }
        }
        return result;
    }

    /** Returns whether the decision can depend on the object's tags, or on the tags or the lock in a request. */
    public boolean dependsOnObjectOrBody() {
        if (identityPolicy.dependsOnObjectOrBody()
                || (accessKeyPolicy != null && accessKeyPolicy.dependsOnObjectOrBody())
                || (userSessionPolicy != null && userSessionPolicy.dependsOnObjectOrBody())) {
            return true;
        }
        for (Policy limit : limits) {
            if (limit.dependsOnObjectOrBody()) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether limits or denials can take away something that the other policy allows. */
    public boolean restrict(Policy other) {
        return !PolicySupersetCheck.covers(Policy.union(List.of(Policy.ALL, identityPolicy)), other)
                || !limitsCover(other);
    }

    /**
     * Returns whether these permissions include everything that another policy allows, so that granting it is no
     * escalation. Returns false if this is not certain, for example because of conditions.
     */
    public boolean covers(Policy other) {
        return PolicySupersetCheck.covers(identityPolicy, other) && limitsCover(other);
    }

    private boolean limitsCover(Policy other) {
        return allLimits().allMatch(limit -> PolicySupersetCheck.covers(limit, other));
    }

    private Stream<Policy> allLimits() {
        return Stream.concat(
                limits.stream(),
                Stream.concat(Stream.ofNullable(accessKeyPolicy), Stream.ofNullable(userSessionPolicy)));
    }
}
