package dev.anvil.policy;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The values of a request's condition keys. */
@FunctionalInterface
public interface ConditionContext {
    ConditionContext NONE = _ -> List.of();

    /** Returns all values of the key, or an empty list. The key is in the case that the policy uses. */
    List<String> of(String key);

    /** Returns a context with the keys of both. */
    default ConditionContext and(ConditionContext other) {
        return key -> {
            List<String> values = of(key);
            return values.isEmpty() ? other.of(key) : values;
        };
    }

    /** For a request that writes objects without naming their tags, encryption, ACL or retention, such as a restore. */
    default ConditionContext withUnknownNewObject() {
        return withUnknown(ConditionKeyClassifier::describesNewObject, "the properties of the new objects are unknown");
    }

    /** For a request whose object is not looked up before the decision. */
    default ConditionContext withUnknownObjectTags() {
        return withUnknown(ConditionKeyClassifier::isObjectTag, "the tags of the object are unknown");
    }

    /** For a request whose object has these tags. */
    default ConditionContext withObjectTags(Map<String, String> tags) {
        return key -> ConditionKeyClassifier.isObjectTag(key)
                ? Stream.ofNullable(tags.get(key.substring(key.indexOf('/') + 1)))
                        .toList()
                : of(key);
    }

    /** Denials that depend on an unknown key apply, and permissions that depend on one do not. */
    private ConditionContext withUnknown(Predicate<String> isUnknown, String reason) {
        return key -> {
            if (isUnknown.test(key)) {
                throw new UndecidableConditionException(reason);
            }
            return of(key);
        };
    }
}
