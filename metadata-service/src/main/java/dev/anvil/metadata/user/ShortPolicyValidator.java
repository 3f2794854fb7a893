package dev.anvil.metadata.user;

import dev.anvil.model.BucketName;
import dev.anvil.model.ShortPolicy;
import java.util.Set;

/** Refuses short policies with unknown actions, and with resources that would match nothing. */
public final class ShortPolicyValidator {
    private static final int MAX_RESOURCE_CHARACTERS = 1_200;
    private static final Set<String> ACTIONS = Set.of(
            "*",
            "bucket:*",
            "bucket:create",
            "bucket:read",
            "bucket:write",
            "bucket:delete",
            "bucket:list",
            "bucket:snapshot",
            "bucket:branch",
            "bucket:merge",
            "bucket:manage-history",
            "bucket:purge",
            "object:*",
            "object:read",
            "object:write",
            "object:delete",
            "object:list",
            "object:read-history",
            "object:restore",
            "policy:*",
            "policy:grant");

    private ShortPolicyValidator() {}

    /** Returns the policy. */
    public static ShortPolicy requireValid(ShortPolicy policy) {
        String action = policy.action();
        String resource = policy.resource();
        if (!ACTIONS.contains(action)) {
            throw new IllegalArgumentException(
                    "invalid action: '" + action
                            + "' (\"*\", \"bucket:\" with create, read, write, delete, list, snapshot, branch, merge, manage-history, purge or *, \"object:\" with read, write, delete, list, read-history, restore or *, \"policy:grant\")");
        }
        if (!isValidResource(resource)) {
            throw new IllegalArgumentException("invalid resource: '" + resource
                    + "' (\"*\", \"BUCKET\", \"BUCKET/*\" or \"BUCKET/PREFIX/*\"; '*' only as the last part)");
        }
        return policy;
    }

    /** A wildcard is supported only at the end. Elsewhere it would silently match nothing. */
    private static boolean isValidResource(String resource) {
        if (resource.equals("*")) {
            return true;
        }
        int slash = resource.indexOf('/');
        String bucket = slash < 0 ? resource : resource.substring(0, slash);
        String rest = slash < 0 ? "" : resource.substring(slash + 1);
        int wildcard = rest.indexOf('*');
        return resource.length() <= MAX_RESOURCE_CHARACTERS
                && BucketName.isValid(bucket)
                && resource.indexOf('\0') < 0
                && (slash < 0 || !rest.isEmpty())
                && (wildcard < 0 || wildcard == rest.length() - 1);
    }
}
