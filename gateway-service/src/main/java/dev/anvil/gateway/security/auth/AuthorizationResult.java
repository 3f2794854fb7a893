package dev.anvil.gateway.security.auth;

import dev.anvil.policy.DecisionReason;
import dev.anvil.policy.PolicyResult;

/** A decision with its reason. */
public record AuthorizationResult(AuthorizationDecision decision, DecisionReason reason) {
    static final AuthorizationResult NO_PERMISSION = denied(PolicyResult.NO_MATCH.reason());
    static final AuthorizationResult NOT_ALLOWED_BY_BUCKET =
            denied(DecisionReason.of("the policy and the access control lists of the bucket do not allow it"));
    static final AuthorizationResult OBJECT_OF_OTHER_ACCOUNT =
            denied(DecisionReason.of("the object belongs to another account, which does not allow it"));
    static final AuthorizationResult HISTORY_IS_PRIVATE =
            denied(DecisionReason.of("the history of a bucket is never public, and not open to other accounts"));
    static final AuthorizationResult ALLOWED_BY_ACL = allowed(DecisionReason.of("an access control list"));
    static final AuthorizationResult DEPENDS = new AuthorizationResult(
            AuthorizationDecision.DEPENDS_ON_OBJECT, DecisionReason.of("the decision depends on the object"));

    static AuthorizationResult allowed(DecisionReason reason) {
        return new AuthorizationResult(AuthorizationDecision.ALLOWED, reason);
    }

    static AuthorizationResult denied(DecisionReason reason) {
        return new AuthorizationResult(AuthorizationDecision.DENIED, reason);
    }

    /** Returns whether a statement of a policy denies the action. */
    public boolean isExplicitDenial() {
        return decision == AuthorizationDecision.DENIED && reason.isStatement();
    }
}
