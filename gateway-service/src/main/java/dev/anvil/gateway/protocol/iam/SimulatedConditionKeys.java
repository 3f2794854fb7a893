package dev.anvil.gateway.protocol.iam;

import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.CallerConditionKeys;
import dev.anvil.policy.ConditionContext;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The condition keys of a simulated request. Records the keys that policies use but that have no value. */
final class SimulatedConditionKeys implements ConditionContext {
    private final Map<String, List<String>> context = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final ConditionContext callerKeys;
    private final Instant now;
    private final Set<String> missing = new TreeSet<>();

    SimulatedConditionKeys(Caller caller, Map<String, List<String>> context, Instant now) {
        this.context.putAll(context);
        this.callerKeys = new CallerConditionKeys(caller);
        this.now = now;
    }

    @Override
    public List<String> of(String key) {
        List<String> values = context.get(key);
        if (values == null) {
            values = switch (key.toLowerCase(Locale.ROOT)) {
                case "aws:currenttime" -> List.of(now.toString());
                case "aws:epochtime" -> List.of(Long.toString(now.getEpochSecond()));
                // The id of a simulated user is unknown and therefore empty.
                default ->
                    callerKeys.of(key).stream()
                            .filter(value -> !value.isEmpty())
                            .toList();
            };
        }
        if (values.isEmpty()) {
            missing.add(key);
        }
        return values;
    }

    Set<String> missing() {
        return missing;
    }
}
