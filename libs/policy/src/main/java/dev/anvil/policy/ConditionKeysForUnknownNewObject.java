package dev.anvil.policy;

import java.util.List;

/**
 * The condition keys of a request that writes objects without describing them, such as a restore. Denials that depend
 * on the tags, encryption, access control list or retention of a new object apply, and permissions that depend on them
 * do not.
 */
public record ConditionKeysForUnknownNewObject(ConditionContext delegate) implements ConditionContext {
    @Override
    public List<String> of(String key) {
        if (ConditionKeyClassifier.describesNewObject(key)) {
            throw new UndecidableConditionException("the properties of the new objects are unknown");
        }
        return delegate.of(key);
    }
}
