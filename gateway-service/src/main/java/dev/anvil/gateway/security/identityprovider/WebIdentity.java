package dev.anvil.gateway.security.identityprovider;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The content of a verified token.
 *
 * @param authorizedParty the client to which the token was issued ({@code azp}), if it is named
 * @param claims all claims as text. Members of nested objects have names such as {@code realm_access.roles}.
 * @param sessionTags the tags in the claim {@code https://aws.amazon.com/tags}
 * @param transitiveTagKeys the tags that are inherited by sessions of further roles
 */
public record WebIdentity(
        String providerArn,
        String issuer,
        String subject,
        List<String> audiences,
        @Nullable String authorizedParty,
        Map<String, List<String>> claims,
        Map<String, List<String>> sessionTags,
        List<String> transitiveTagKeys) {
    public WebIdentity {
        audiences = List.copyOf(audiences);
        claims = Map.copyOf(claims);
        sessionTags = Map.copyOf(sessionTags);
        transitiveTagKeys = List.copyOf(transitiveTagKeys);
    }

    /** The audience as AWS defines it: the client to which the token was issued, or else the first audience. */
    public String audience() {
        return authorizedParty == null ? audiences.getFirst() : authorizedParty;
    }

    /**
     * The condition keys for trust policies, such as {@code accounts.google.com:sub}. As in AWS, {@code aud} is the
     * {@link #audience()} and {@code oaud} contains the audiences of the token.
     */
    public Map<String, List<String>> conditionKeys() {
        String prefix = withoutScheme(issuer) + ":";
        Map<String, List<String>> keys = new LinkedHashMap<>();
        claims.forEach((name, values) -> keys.put(prefix + name, values));
        keys.put(prefix + "aud", List.of(audience()));
        keys.put(prefix + "oaud", audiences);
        keys.put(prefix + "app_id", audiences);
        return keys;
    }

    /** The issuer as it appears in ARNs and condition keys. */
    static String withoutScheme(String issuer) {
        return issuer.substring(issuer.indexOf("://") + "://".length());
    }
}
