package dev.anvil.gateway.security.auth;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.policy.ConditionContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The condition keys that describe the caller. */
public record CallerConditionKeys(Caller caller) implements ConditionContext {
    private static final String PRINCIPAL_TAG_PREFIX = "aws:principaltag/";
    /** The claims of any identity provider, as MinIO names them. */
    private static final String CLAIM_PREFIX = "jwt:";

    @Override
    public List<String> of(String key) {
        String name = key.toLowerCase(Locale.ROOT);
        if (!(caller instanceof Caller.User user)) {
            return name.equals("aws:principaltype") ? List.of("Anonymous") : List.of();
        }
        if (name.startsWith(PRINCIPAL_TAG_PREFIX)) {
            return Tag.valuesOf(user.tags(), key.substring(PRINCIPAL_TAG_PREFIX.length()));
        }
        return switch (name) {
            case "aws:principaltype" -> List.of(user.root() ? "Account" : isRole(user) ? "AssumedRole" : "User");
            case "aws:username" -> isRole(user) ? List.of() : List.of(user.name());
            case "aws:userid" -> List.of(user.userId());
            case "aws:principalaccount" -> List.copyOf(user.principal().accountNames());
            case "aws:principalarn" -> principalArns(user);
            // Whether the credentials are temporary, as in Ceph.
            case "sts:authentication" -> List.of(Boolean.toString(user.session() != null));
            default -> sessionValues(user.session(), name, key);
        };
    }

    private static List<String> sessionValues(@Nullable StsSession session, String name, String key) {
        if (session == null) {
            return List.of();
        }
        return switch (name) {
            case "aws:tokenissuetime" -> List.of(session.issued().toString());
            case "aws:sourceidentity" -> nonEmpty(session.sourceIdentity());
            case "aws:federatedprovider" -> nonEmpty(session.provider());
            default -> claims(session, key);
        };
    }

    private static List<String> claims(StsSession session, String key) {
        if (session.claims().isEmpty()) {
            return List.of();
        }
        if (!key.regionMatches(true, 0, CLAIM_PREFIX, 0, CLAIM_PREFIX.length())) {
            return Tag.valuesOf(session.claims(), key);
        }
        String claim = key.substring(CLAIM_PREFIX.length() - 1);
        return session.claims().stream()
                .filter(tag -> tag.key().endsWith(claim))
                .map(Tag::value)
                .toList();
    }

    private static boolean isRole(Caller.User user) {
        return user.principal().role() != null;
    }

    /** For a session this is the ARN of its role. Policies may also contain the name of the tenant. */
    private static List<String> principalArns(Caller.User user) {
        String suffix = isRole(user) ? ":role/" + user.principal().role() : ":user/" + user.name();
        List<String> arns = new ArrayList<>();
        arns.add(isRole(user) ? "arn:aws:iam::" + user.tenant().accountId() + suffix : user.arn());
        arns.add("arn:aws:iam::" + user.tenant().name() + suffix);
        return arns;
    }

    private static List<String> nonEmpty(String value) {
        return value.isEmpty() ? List.of() : List.of(value);
    }
}
