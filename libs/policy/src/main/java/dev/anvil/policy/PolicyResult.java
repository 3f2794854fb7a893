package dev.anvil.policy;

/** A decision and its reason. */
public record PolicyResult(PolicyDecision decision, DecisionReason reason) {
    public static final PolicyResult NO_MATCH =
            new PolicyResult(PolicyDecision.NO_MATCH, DecisionReason.of("no policy allows it"));

    public static final PolicyResult OUTSIDE_LIMITS = new PolicyResult(
            PolicyDecision.NO_MATCH,
            DecisionReason.of("the permissions boundary or a session policy does not allow it"));

    static final PolicyResult OUTSIDE_ACCESS_KEY_POLICY = new PolicyResult(
            PolicyDecision.DENIED, DecisionReason.of("the policy of the access key does not allow it"));

    static final PolicyResult OUTSIDE_SESSION_POLICY =
            new PolicyResult(PolicyDecision.DENIED, DecisionReason.of("the session policy does not allow it"));
}
