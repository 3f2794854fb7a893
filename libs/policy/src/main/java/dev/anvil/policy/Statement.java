package dev.anvil.policy;

import java.util.List;

/**
 * A statement of a policy: effect, principals, actions, resources and conditions, all of which must match.
 *
 * @param reason names the statement and its policy in explanations
 */
record Statement(
        DecisionReason reason,
        Effect effect,
        PrincipalPatterns principals,
        ActionPatterns actions,
        ResourcePatterns resources,
        List<Condition> conditions) {
    Statement {
        conditions = List.copyOf(conditions);
    }

    PolicyDecision evaluate(PolicyRequest request) {
        if (!actions.matches(request.action())) {
            return PolicyDecision.NO_MATCH;
        }
        PolicyDecision allowed = principals.decisionFor(request.principal());
        if (allowed == PolicyDecision.NO_MATCH) {
            return PolicyDecision.NO_MATCH;
        }
        PolicyDecision decision = effect == Effect.DENY ? PolicyDecision.DENIED : allowed;
        try {
            return resources.matches(request, effect) && conditionsHold(request.conditionKeys())
                    ? decision
                    : PolicyDecision.NO_MATCH;
        } catch (UndecidableConditionException _) {
            return effect == Effect.DENY ? PolicyDecision.DENIED : PolicyDecision.NO_MATCH;
        }
    }

    private boolean conditionsHold(CachedConditionKeys conditionKeys) {
        for (int i = 0; i < conditions.size(); i++) {
            if (!conditionKeys.evaluate(conditions.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the statement allows something to anonymous callers. */
    boolean isPublic() {
        return effect == Effect.ALLOW
                && principals.includesAll()
                && conditions.stream().noneMatch(Condition::restrictsCallers);
    }

    /** Returns whether the decision can depend on the object's tags, or on the tags or the lock in a request. */
    boolean dependsOnObjectOrBody() {
        for (Condition condition : conditions) {
            if (condition.dependsOnObjectOrBody()) {
                return true;
            }
        }
        return false;
    }
}
