package dev.anvil.gateway.security.auth;

import dev.anvil.policy.ConditionContext;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** The condition keys that describe how and when a request arrived. */
public record ConnectionConditionKeys(String clientAddress, String scheme, Instant received)
        implements ConditionContext {
    @Override
    public List<String> of(String key) {
        return switch (key.toLowerCase(Locale.ROOT)) {
            case "aws:sourceip" -> List.of(clientAddress);
            case "aws:securetransport" -> List.of(Boolean.toString(scheme.equals("https")));
            case "aws:currenttime" -> List.of(received.toString());
            case "aws:epochtime" -> List.of(Long.toString(received.getEpochSecond()));
            default -> List.of();
        };
    }
}
