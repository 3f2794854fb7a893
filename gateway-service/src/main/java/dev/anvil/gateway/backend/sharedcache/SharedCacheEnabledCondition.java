package dev.anvil.gateway.backend.sharedcache;

import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches if the URL of Redis is set. */
final class SharedCacheEnabledCondition implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return !context.getEnvironment()
                .getProperty("anvil.shared-cache.url", "")
                .isBlank();
    }
}
