package dev.anvil.policy;

import org.jspecify.annotations.Nullable;

/**
 * The statement of a policy, or another rule, that caused a decision.
 *
 * @param kind where the policy is attached, or null if the rule is not a statement
 * @param policy the name of an inline policy, the ARN of a managed one, or what the policy is, such as BucketPolicy
 * @param text for explanations, such as "statement 2 of policy readers"
 */
public record DecisionReason(@Nullable PolicyKind kind, String policy, String text) {
    /** A rule that is not a statement. */
    public static DecisionReason of(String text) {
        return new DecisionReason(null, "", text);
    }

    public boolean isStatement() {
        return kind != null;
    }
}
