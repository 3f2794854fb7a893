package dev.anvil.gateway.protocol.grpc;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.Denial;
import dev.anvil.gateway.security.auth.HistoryPermission;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.policy.ConditionContext;
import dev.anvil.policy.DecisionReason;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.Context;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The authenticated caller, with the scopes that restrict its token.
 *
 * @param grants the policies in the short form that the caller can pass on to other users
 * @param scoped the caller with only the permissions of the scopes, or null if the token has none
 * @param conditionKeys the condition keys of the call, without those of the caller
 */
public record ApiCaller(
        Caller.User user,
        String accessKeyId,
        AdminRole adminRole,
        List<ShortPolicy> grants,
        List<ShortPolicy> scopes,
        @Nullable ScopedCaller scoped,
        AccessKeyResolver keys,
        ConditionContext conditionKeys) {
    static final Context.Key<ApiCaller> KEY = Context.key("anvil-caller");
    static final Context.Key<Supplier<ApiCaller>> LOOK_UP = Context.key("anvil-caller-look-up");
    static final Context.Key<Supplier<ApiCaller>> AGAIN = Context.key("anvil-caller-again");

    public ApiCaller {
        grants = List.copyOf(grants);
        scopes = List.copyOf(scopes);
    }

    public ApiCaller(
            Credential credential,
            String secret,
            List<ShortPolicy> scopes,
            AccessKeyResolver keys,
            ConditionContext conditionKeys) {
        this(
                keys.ownerOf(credential, secret),
                credential.clientId(),
                credential.adminRole(),
                // The policy of an access key does not limit the users to which it would pass on permissions.
                credential.policy() == null ? credential.grants() : List.of(),
                scopes,
                scoped(keys.ownerOf(credential), scopes, keys),
                keys,
                conditionKeys);
    }

    /**
     * Returns a caller with temporary credentials. It has an admin role only if an identity provider has confirmed the
     * role.
     */
    public static ApiCaller ofSession(
            Caller.User user,
            String accessKeyId,
            List<ShortPolicy> scopes,
            AccessKeyResolver keys,
            ConditionContext conditionKeys) {
        AdminRole role =
                user.session() == null ? AdminRole.NONE : user.session().adminRole();
        return new ApiCaller(
                user, accessKeyId, role, List.of(), scopes, scoped(user, scopes, keys), keys, conditionKeys);
    }

    private static @Nullable ScopedCaller scoped(Caller.User user, List<ShortPolicy> scopes, AccessKeyResolver keys) {
        return scopes.isEmpty() ? null : new ScopedCaller(user, scopes, keys);
    }

    /** Adds condition keys that describe the message of the call, as headers would in S3. */
    ApiCaller with(ConditionContext more) {
        return new ApiCaller(user, accessKeyId, adminRole, grants, scopes, scoped, keys, more.and(conditionKeys));
    }

    /** Returns the caller for the audit log. */
    public String description() {
        return user.tenant().name() + "/" + user.name() + " (" + accessKeyId + ")" + user.startedBy();
    }

    /** Returns the caller of the current call. */
    public static ApiCaller current() {
        return Objects.requireNonNull(KEY.get(), "a gRPC method has no authorization check");
    }

    /** Authenticates the current call as if it arrived now. */
    public static ApiCaller authenticateAgain() {
        return Objects.requireNonNull(AGAIN.get()).get();
    }

    /** Returns a check whether the caller of the current call still exists and has the role, for a later time. */
    public static BooleanSupplier laterCheckOf(AdminRole role) {
        Supplier<ApiCaller> lookUp = Objects.requireNonNull(LOOK_UP.get());
        return () -> {
            try {
                lookUp.get().requireRole(role);
                return true;
            } catch (ServiceFailure _) {
                return false;
            }
        };
    }

    /** Returns whether both the user's policies and the token's scopes allow the action. */
    public boolean allows(Authorizer authorizer, ShortAction action, Resource resource) {
        return allows(authorizer, RequiredPermission.of(action), resource, conditionKeys);
    }

    public boolean allows(Authorizer authorizer, List<HistoryPermission> needed) {
        return needed.stream().allMatch(access -> allows(authorizer, access));
    }

    /** Decides for an object whose tags are known. */
    public boolean allows(Authorizer authorizer, List<HistoryPermission> needed, Map<String, String> tags) {
        ConditionContext conditions = conditionKeys.withObjectTags(tags);
        return needed.stream()
                .allMatch(access -> allows(authorizer, access.permission(), access.resource(), conditions));
    }

    public void require(Authorizer authorizer, List<HistoryPermission> needed) {
        for (HistoryPermission permission : needed) {
            if (!allows(authorizer, permission)) {
                throw denied(
                        permission.denial(),
                        denial(
                                authorizer,
                                permission.permission(),
                                permission.resource(),
                                permission.conditionKeys(conditionKeys)));
            }
        }
    }

    private boolean allows(Authorizer authorizer, HistoryPermission permission) {
        return allows(
                authorizer, permission.permission(), permission.resource(), permission.conditionKeys(conditionKeys));
    }

    private boolean allows(
            Authorizer authorizer, RequiredPermission requirement, Resource resource, ConditionContext conditions) {
        return authorizer.allows(user, requirement, resource, conditions)
                && (scoped == null || authorizer.callerPoliciesAllow(scoped.get(), requirement, resource, conditions));
    }

    /**
     * Returns whether both the user's policies and the token's scopes allow an action of IAM.
     *
     * @param resource an ARN, or the prefix of some ARN with an asterisk
     */
    public boolean allows(String action, String resource) {
        return Authorizer.allows(user, action, resource, conditionKeys)
                && (scoped == null || Authorizer.allows(scoped.get(), action, resource, conditionKeys));
    }

    public void require(Authorizer authorizer, ShortAction action, Resource resource) {
        require(authorizer, RequiredPermission.of(action), resource);
    }

    public void require(Authorizer authorizer, RequiredPermission requirement, Resource resource) {
        // As in S3, the tags of an existing object do not matter for overwriting or deleting it.
        boolean reads = resource instanceof Resource.OfObject && requirement.action() == ShortAction.OBJECT_READ;
        ConditionContext conditions = reads ? conditionKeys.withUnknownObjectTags() : conditionKeys;
        if (!allows(authorizer, requirement, resource, conditions)) {
            throw denied(
                    "the policies of user '" + user.name() + "' and of the bucket do not allow "
                            + requirement.action().policyName() + " (" + requirement.policyAction() + ") here",
                    denial(authorizer, requirement, resource, conditions));
        }
    }

    private Denial denial(
            Authorizer authorizer, RequiredPermission requirement, Resource resource, ConditionContext conditions) {
        if (scoped != null && !authorizer.callerPoliciesAllow(scoped.get(), requirement, resource, conditions)) {
            DecisionReason reason = DecisionReason.of("the scopes of the access token do not allow it");
            return new Denial(requirement.policyAction(), resource, reason, false);
        }
        return authorizer.denial(user, requirement, resource, conditions);
    }

    /** A token with scopes is not valid for administration. */
    public void requireRole(AdminRole min) {
        if (!scopes.isEmpty() || adminRole.compareTo(min) < 0) {
            throw denied("this call requires a user with the admin role " + min);
        }
    }

    private static ServiceFailure denied(String message) {
        return RefusalReason.ACCESS_DENIED.failure(message);
    }

    private static ServiceFailure denied(String message, Denial denial) {
        return RefusalReason.ACCESS_DENIED.failure(denial.addAdviceTo(message), denial.asCause());
    }
}
