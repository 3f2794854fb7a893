package dev.anvil.gateway.protocol.http;

import java.util.Optional;
import java.util.function.Function;

/**
 * If this bean exists, the gateway protects itself against attacks through browsers. The options of a node select it.
 *
 * @param refusalOfHost returns why requests for a host name are refused, if they are
 * @param hsts the value of {@code Strict-Transport-Security} for all responses over TLS
 */
public record BrowserRules(Function<String, Optional<String>> refusalOfHost, Optional<String> hsts) {
    static final BrowserRules NONE = new BrowserRules(_ -> Optional.empty(), Optional.empty());
}
