package dev.anvil.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A parsed policy of any kind. Evaluation is a pure function. */
public record Policy(List<Statement> statements) {
    public static final Policy NONE = new Policy(List.of());

    /** Allows everything. */
    public static final Policy ALL = new Policy(List.of(new Statement(
            DecisionReason.of("the root user of the account"),
            Effect.ALLOW,
            PrincipalPatterns.ALL,
            ActionPatterns.of(false, List.of("*")),
            ResourcePatterns.ALL,
            List.of())));

    /** Also limits stored policies, so a lower value would make existing ones invalid. */
    public static final int MAX_BYTES = 20 * 1024;

    public Policy {
        statements = List.copyOf(statements);
    }

    /** Parses a policy of a bucket. Throws if it is not valid for this bucket. */
    public static Policy ofBucket(String document, String bucket) throws MalformedPolicyException {
        return new PolicyReader(PolicyKind.BUCKET, "BucketPolicy", bucket).read(document);
    }

    /**
     * Parses a policy of a user, group, role or session, or a permissions boundary.
     *
     * @param name for explanations
     */
    public static Policy ofIdentity(String name, String document) throws MalformedPolicyException {
        return new PolicyReader(PolicyKind.IDENTITY, name, "").read(document);
    }

    /** Parses the trust policy of a role, which defines the principals that may assume it. */
    public static Policy ofTrust(String document) throws MalformedPolicyException {
        return new PolicyReader(PolicyKind.TRUST, "TrustPolicy", "").read(document);
    }

    /** Returns a policy with the statements of all given policies. */
    static Policy union(List<Policy> policies) {
        List<Statement> all = new ArrayList<>();
        policies.forEach(policy -> all.addAll(policy.statements()));
        return new Policy(all);
    }

    public PolicyDecision decide(PolicyRequest request) {
        return evaluate(request).decision();
    }

    /** An explicit denial overrides all allowing statements. */
    public PolicyResult evaluate(PolicyRequest request) {
        PolicyResult result = PolicyResult.NO_MATCH;
        for (int i = 0; i < statements.size(); i++) {
            Statement statement = statements.get(i);
            PolicyDecision decision = statement.evaluate(request);
            if (decision.compareTo(result.decision()) > 0) {
                result = new PolicyResult(decision, statement.reason());
                if (decision == PolicyDecision.DENIED) {
                    return result;
                }
            }
        }
        return result;
    }

    /** Returns whether the policy explicitly denies anything. */
    public boolean hasDenials() {
        return statements.stream().anyMatch(statement -> statement.effect() == Effect.DENY);
    }

    /** Returns whether the policy allows the action to any principal, on any resource and condition. */
    public boolean mayAllow(String action) {
        String name = action.toLowerCase(Locale.ROOT);
        return statements.stream()
                .anyMatch(statement -> statement.effect() == Effect.ALLOW
                        && statement.actions().matches(name));
    }

    /**
     * Returns the resources of the allowing statements, each up to its first wildcard, for which an asterisk stands.
     * This tells where to look; only {@link #evaluate} tells what is allowed.
     */
    public List<String> allowedResourceStarts(ConditionContext conditionKeys, int limit) {
        CachedConditionKeys cached = CachedConditionKeys.of(conditionKeys);
        return statements.stream()
                .filter(statement -> statement.effect() == Effect.ALLOW)
                .flatMap(statement -> statement.resources().starts(cached).stream())
                .distinct()
                .limit(limit)
                .toList();
    }

    /** Returns whether the policy allows anything to all users. */
    public boolean isPublic() {
        return statements.stream().anyMatch(Statement::isPublic);
    }

    /** Returns whether the decision can depend on the object's tags, or on the tags or the lock in a request. */
    public boolean dependsOnObjectOrBody() {
        for (Statement statement : statements) {
            if (statement.dependsOnObjectOrBody()) {
                return true;
            }
        }
        return false;
    }
}
