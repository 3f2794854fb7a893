package dev.anvil.gateway.protocol.query;

import dev.anvil.gateway.security.auth.CallerConditionKeys;
import dev.anvil.gateway.security.auth.ConnectionConditionKeys;
import dev.anvil.policy.ConditionContext;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The condition keys of a request with the query protocol. */
public final class AwsQueryConditionKeys implements ConditionContext {
    private final ConditionContext requestKeys;
    private final Map<String, List<String>> actionKeys = new HashMap<>();

    public AwsQueryConditionKeys(AwsQueryRequest request) {
        this.requestKeys = new ConnectionConditionKeys(
                        request.origin().clientAddress(), request.origin().scheme(), request.received())
                .and(new CallerConditionKeys(request.caller()));
    }

    /** Adds the values of a key that depends on the action. */
    public AwsQueryConditionKeys with(String key, List<String> values) {
        actionKeys.put(normalized(key), List.copyOf(values));
        return this;
    }

    @Override
    public List<String> of(String key) {
        List<String> values = actionKeys.get(normalized(key));
        return values == null ? requestKeys.of(key) : values;
    }

    /** Keys are not case-sensitive, but the names of tags after the slash are. */
    private static String normalized(String key) {
        int slash = key.indexOf('/');
        return slash < 0
                ? key.toLowerCase(Locale.ROOT)
                : key.substring(0, slash).toLowerCase(Locale.ROOT) + key.substring(slash);
    }
}
