package dev.anvil.gateway.protocol.grpc;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.AppPolicyAction;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.Denial;
import dev.anvil.gateway.security.auth.RequiredHistoryPermission;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.model.AdminRole;
import dev.anvil.model.AppPolicy;
import dev.anvil.policy.ConditionContext;
import dev.anvil.policy.DecisionReason;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.Context;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The authenticated caller, with the scopes that restrict its token.
 *
 * @param grants the policies in the short form that the caller can pass on to other apps
 * @param scoped the caller with only the permissions of the scopes, or null if the token has none
 * @param conditionKeys the condition keys of the call, without those of the caller
 */
public record ApiCaller(
        Caller.App app,
        String accessKeyId,
        AdminRole adminRole,
        List<AppPolicy> grants,
        List<AppPolicy> scopes,
        @Nullable TokenScopeLimitedCaller scoped,
        AccessKeyResolver keys,
        ConditionContext conditionKeys) {
    static final Context.Key<ApiCaller> KEY = Context.key("anvil-caller");

    public ApiCaller {
        grants = List.copyOf(grants);
        scopes = List.copyOf(scopes);
    }

    public ApiCaller(
            Credential credential,
            String secret,
            List<AppPolicy> scopes,
            AccessKeyResolver keys,
            ConditionContext conditionKeys) {
        this(
                keys.ownerOf(credential, secret),
                credential.clientId(),
                credential.adminRole(),
                // The policy of an access key does not limit the apps to which it would pass on permissions.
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
            Caller.App app,
            String accessKeyId,
            List<AppPolicy> scopes,
            AccessKeyResolver keys,
            ConditionContext conditionKeys) {
        AdminRole role = app.session() == null ? AdminRole.NONE : app.session().adminRole();
        return new ApiCaller(app, accessKeyId, role, List.of(), scopes, scoped(app, scopes, keys), keys, conditionKeys);
    }

    private static @Nullable TokenScopeLimitedCaller scoped(
            Caller.App app, List<AppPolicy> scopes, AccessKeyResolver keys) {
        return scopes.isEmpty() ? null : new TokenScopeLimitedCaller(app, scopes, keys);
    }

    /** Returns the caller for the audit log. */
    public String description() {
        return app.tenant().name() + "/" + app.name() + " (" + accessKeyId + ")" + app.startedBy();
    }

    /** Returns the caller of the current call. */
    public static ApiCaller current() {
        return Objects.requireNonNull(KEY.get(), "a gRPC method has no authorization check");
    }

    /** Returns whether both the app's policies and the token's scopes allow the action. */
    public boolean allows(Authorizer authorizer, AppPolicyAction action, Resource resource) {
        return allows(authorizer, RequiredPermission.of(action), resource, conditionKeys);
    }

    public boolean allows(Authorizer authorizer, List<RequiredHistoryPermission> needed) {
        return needed.stream().allMatch(access -> allows(authorizer, access));
    }

    public void require(Authorizer authorizer, List<RequiredHistoryPermission> needed) {
        for (RequiredHistoryPermission access : needed) {
            if (!allows(authorizer, access)) {
                throw denied(
                        access.denial(),
                        denial(
                                authorizer,
                                access.permission(),
                                access.resource(),
                                access.conditionKeys(conditionKeys)));
            }
        }
    }

    private boolean allows(Authorizer authorizer, RequiredHistoryPermission access) {
        return allows(authorizer, access.permission(), access.resource(), access.conditionKeys(conditionKeys));
    }

    private boolean allows(
            Authorizer authorizer, RequiredPermission requirement, Resource resource, ConditionContext conditions) {
        return authorizer.allows(app, requirement, resource, conditions)
                && (scoped == null || authorizer.callerPoliciesAllow(scoped.get(), requirement, resource, conditions));
    }

    /**
     * Returns whether both the app's policies and the token's scopes allow an action of IAM.
     *
     * @param resource an ARN, or the prefix of some ARN with an asterisk
     */
    public boolean allows(String action, String resource) {
        return Authorizer.allows(app, action, resource, conditionKeys)
                && (scoped == null || Authorizer.allows(scoped.get(), action, resource, conditionKeys));
    }

    public void require(Authorizer authorizer, AppPolicyAction action, Resource resource) {
        require(authorizer, RequiredPermission.of(action), resource);
    }

    public void require(Authorizer authorizer, RequiredPermission requirement, Resource resource) {
        // As in S3, the tags of an existing object do not matter for overwriting or deleting it.
        boolean reads = resource instanceof Resource.OfObject && requirement.action() == AppPolicyAction.OBJECT_READ;
        ConditionContext conditions = reads ? conditionKeys.withUnknownObjectTags() : conditionKeys;
        if (!allows(authorizer, requirement, resource, conditions)) {
            throw denied(
                    "the policies of user '" + app.name() + "' and of the bucket do not allow "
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
        return authorizer.denial(app, requirement, resource, conditions);
    }

    /** A token with scopes is not valid for administration. */
    void requireRole(AdminRole min) {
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
