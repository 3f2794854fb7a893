package dev.anvil.policy;

import org.jspecify.annotations.Nullable;

/**
 * The statement of a policy, or another rule, that caused a decision.
 *
 * @param kind where the policy is attached, or null if the rule is not a statement
 * @param policy the name of an inline policy, the ARN of a managed one, or what the policy is, such as BucketPolicy
 * @param text for explanations, such as "statement 2 of policy readers"
 * @param document the whole policy, which its owner keeps anyway; empty if the rule is not a statement
 * @param index the position of the statement in the document, from 0
 */
public record DecisionReason(@Nullable PolicyKind kind, String policy, String text, String document, int index) {
    /** A rule that is not a statement. */
    public static DecisionReason of(String text) {
        return new DecisionReason(null, "", text, "", 0);
    }

    public boolean isStatement() {
        return kind != null;
    }

    /** Returns the JSON of the statement, or an empty string if the rule is not a statement. Parses the document. */
    public String statement() {
        return isStatement() ? PolicyReader.statementAt(document, index) : "";
    }

    @Override
    public String toString() {
        return text;
    }
}
