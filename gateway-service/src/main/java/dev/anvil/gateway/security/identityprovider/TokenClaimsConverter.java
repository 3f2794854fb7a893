package dev.anvil.gateway.security.identityprovider;

import static dev.anvil.gateway.security.identityprovider.InvalidWebIdentityException.Code.INVALID_TOKEN;

import com.nimbusds.jwt.JWTClaimsSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts the claims of a token to text, as policies compare them. */
final class TokenClaimsConverter {
    private static final String AWS_TAGS = "https://aws.amazon.com/tags";
    private static final int MAX_DEPTH = 4;

    private TokenClaimsConverter() {}

    static WebIdentity identity(AccountOidcProvider provider, JWTClaimsSet claims) throws InvalidWebIdentityException {
        List<String> audiences = claims.getAudience();
        if (audiences.isEmpty()) {
            throw new InvalidWebIdentityException(INVALID_TOKEN, "The token has no audience");
        }
        Map<String, List<String>> tags = new LinkedHashMap<>();
        List<String> transitiveTagKeys = List.of();
        if (claims.getClaim(AWS_TAGS) instanceof Map<?, ?> awsTags) {
            if (awsTags.get("principal_tags") instanceof Map<?, ?> principalTags) {
                principalTags.forEach((key, value) -> tags.put(String.valueOf(key), elements(value)));
            }
            transitiveTagKeys = elements(awsTags.get("transitive_tag_keys"));
        }
        return new WebIdentity(
                provider.arn(),
                claims.getIssuer(),
                claims.getSubject(),
                audiences,
                claims.getClaim("azp") instanceof String authorizedParty ? authorizedParty : null,
                texts(claims.getClaims()),
                tags,
                transitiveTagKeys);
    }

    /** Returns all claims. Members of objects have names such as {@code realm_access.roles}. */
    static Map<String, List<String>> texts(Map<String, Object> claims) {
        Map<String, List<String>> texts = new LinkedHashMap<>();
        claims.forEach((name, value) -> addTexts(name, value, texts, 0));
        return texts;
    }

    private static void addTexts(String name, @Nullable Object value, Map<String, List<String>> texts, int depth) {
        if (value instanceof Map<?, ?> members) {
            if (depth < MAX_DEPTH) {
                members.forEach((key, member) -> addTexts(name + "." + key, member, texts, depth + 1));
            }
        } else {
            List<String> elements = elements(value);
            if (!elements.isEmpty()) {
                texts.put(name, elements);
            }
        }
    }

    /** Returns the elements of a list, or the value itself. */
    private static List<String> elements(@Nullable Object value) {
        Collection<?> values =
                value instanceof Collection<?> collection ? collection : value == null ? List.of() : List.of(value);
        return values.stream()
                .filter(element -> element instanceof String || element instanceof Number || element instanceof Boolean)
                .map(String::valueOf)
                .toList();
    }
}
