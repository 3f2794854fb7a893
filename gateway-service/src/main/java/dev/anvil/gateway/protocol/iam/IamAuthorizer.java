package dev.anvil.gateway.protocol.iam;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Identity;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Kind;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.protocol.query.AwsQueryConditionKeys;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.AuthorizationDecision;
import dev.anvil.gateway.security.auth.AuthorizationResult;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.TenantId;
import dev.anvil.policy.ConditionContext;
import dev.anvil.policy.MalformedPolicyException;
import dev.anvil.policy.Policy;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Decides whether a caller may execute an action of IAM. The policies of the caller must allow it, as in AWS. In
 * addition, a change must not give more permissions than the caller has: the caller needs all permissions that the
 * changed identities have, and all that the policies in the request grant. This prevents the escalations that are
 * possible in AWS with permissions such as {@code iam:PutUserPolicy} or {@code iam:CreateAccessKey}.
 */
@Component
final class IamAuthorizer {
    private static final String TRUST_POLICY = "AssumeRolePolicyDocument";
    private static final String POLICY_DOCUMENT = "PolicyDocument";

    private static final Set<String> ACCESS_KEY_CHANGES =
            Set.of("CreateAccessKey", "UpdateAccessKey", "DeleteAccessKey");

    /**
     * Actions that let more people sign in. The roles that trust the provider are not known here, so the caller needs
     * all permissions.
     */
    private static final Set<String> PROVIDER_CHANGES =
            Set.of("AddClientIDToOpenIDConnectProvider", "CreateOpenIDConnectProvider");

    /**
     * Actions that remove or replace policies. If such a policy denies something, the caller needs all permissions,
     * because policies of buckets or other policies may allow what is no longer denied.
     */
    private static final Set<String> POLICY_REMOVALS = Set.of(
            "CreatePolicyVersion",
            "DeleteGroupPolicy",
            "DeleteRolePolicy",
            "DeleteUserPolicy",
            "DetachGroupPolicy",
            "DetachRolePolicy",
            "DetachUserPolicy",
            "PutGroupPolicy",
            "PutRolePolicy",
            "PutUserPolicy",
            "RemoveUserFromGroup",
            "SetDefaultPolicyVersion");

    /** Changes of tags and names, on which a denial can depend. */
    private static final Set<String> PROPERTY_CHANGES =
            Set.of("TagRole", "TagUser", "UntagRole", "UntagUser", "UpdateUser");

    /**
     * Actions after which a caller can act as another user or role, or after which policies of roles and buckets apply
     * to other identities than before.
     */
    private static final Set<String> PRINCIPAL_CHANGES = Set.of(
            "CreateAccessKey",
            "CreateRole",
            "CreateUser",
            "TagRole",
            "TagUser",
            "UntagRole",
            "UntagUser",
            "UpdateAssumeRolePolicy",
            "UpdateUser");

    /** Actions with the parameter {@code PermissionsBoundary}. */
    private static final Set<String> BOUNDARY_CHANGES =
            Set.of("CreateRole", "CreateUser", "PutRolePermissionsBoundary", "PutUserPermissionsBoundary");

    private static final Set<String> POLICY_ATTACHMENTS = Set.of(
            "AttachGroupPolicy",
            "AttachRolePolicy",
            "AttachUserPolicy",
            "DetachGroupPolicy",
            "DetachRolePolicy",
            "DetachUserPolicy");

    /** Actions with the parameter {@code Tags}. */
    private static final Set<String> TAG_CHANGES = Set.of(
            "CreateInstanceProfile",
            "CreateOpenIDConnectProvider",
            "CreatePolicy",
            "CreateRole",
            "CreateUser",
            "TagInstanceProfile",
            "TagOpenIDConnectProvider",
            "TagPolicy",
            "TagRole",
            "TagUser");

    /** The names in policies of an action on the caller's own access keys. */
    private record OwnKeyAction(String ofIam, String ofMinio) {}

    /** Actions that only MinIO's administration API offers. As in MinIO, users need no permission for them. */
    private static final Map<String, OwnKeyAction> OWN_KEY_ACTIONS = Map.of(
            "CreateOwnAccessKey", new OwnKeyAction("CreateAccessKey", "admin:CreateServiceAccount"),
            "DeleteOwnAccessKey", new OwnKeyAction("DeleteAccessKey", "admin:RemoveServiceAccount"),
            "ListOwnAccessKeys", new OwnKeyAction("ListAccessKeys", "admin:ListServiceAccounts"));

    private final IdentityCatalogue catalogue;
    private final AccessKeyResolver accessKeys;

    IamAuthorizer(IdentityCatalogue catalogue, AccessKeyResolver accessKeys) {
        this.catalogue = catalogue;
        this.accessKeys = accessKeys;
    }

    void authorize(Caller.User caller, AwsQueryRequest request, IamResourceType resource) {
        OwnKeyAction ownKeyAction = OWN_KEY_ACTIONS.get(request.action());
        if (ownKeyAction != null) {
            authorizeOwnKeys(caller, request, ownKeyAction);
            return;
        }
        if (isChange(request.action()) && isSessionOfUser(caller)) {
            throw AwsQueryException.accessDenied("User: " + caller.arn() + " is not authorized to perform: iam:"
                    + request.action() + " with temporary credentials of a user. Use an access key of"
                    + " the user, or a role");
        }
        if (isChange(request.action()) && caller.permissions().accessKeyPolicy() != null) {
            // It could create another access key without the limit.
            throw AwsQueryException.accessDenied("User: " + caller.arn() + " is not authorized to perform: iam:"
                    + request.action() + " with an access key that has a policy of its own");
        }
        List<Policy> granted = grantedPolicies(request);
        Map<Kind, Identity> identities = identities(caller, request);
        Optional<Identity> target = resource == IamResourceType.INSTANCE_PROFILE
                ? request.parameter(resource.parameter()).flatMap(name -> instanceProfile(caller, name))
                : Optional.ofNullable(resource.kind()).map(identities::get);
        String arn = target.map(Identity::arn).orElseGet(() -> arnFromRequest(caller, request, resource));
        ConditionContext conditionKeys = conditionKeys(request, target);
        requirePermission(caller, request.action(), arn, conditionKeys);
        if (request.action().equals("UpdateUser") || request.action().equals("UpdateGroup")) {
            target.ifPresent(identity ->
                    requirePermission(caller, request.action(), newArn(request, identity.arn()), conditionKeys));
        }
        if (!isChange(request.action()) || changesOwnKey(caller, request.action(), arn)) {
            return;
        }
        List<Policy> managed = managedPolicies(caller, request);
        granted.addAll(managed);
        for (Identity identity : identities.values()) {
            granted.add(accessKeys.permissions(identity.policies()).identityPolicy());
        }
        if ((POLICY_REMOVALS.contains(request.action()) || PROPERTY_CHANGES.contains(request.action()))
                && (managed.stream().anyMatch(Policy::hasDenials) || removesDenial(request, identities))) {
            granted.add(Policy.ALL);
        }
        if (request.action().endsWith("PermissionsBoundary")
                && target.filter(identity -> !identity.boundaryArn().isEmpty()).isPresent()) {
            granted.add(Policy.ALL);
        }
        if (!granted.stream().allMatch(caller.permissions()::covers)) {
            throw denied(caller, request.action(), arn, "it concerns permissions that the caller does not have");
        }
        if (!caller.permissions().covers(Policy.ALL) && changesReferencedPrincipal(caller, request, resource)) {
            throw denied(
                    caller,
                    request.action(),
                    arn,
                    "a trust policy or bucket policy may name this user or role, and the caller is not an administrator");
        }
    }

    /** A new access key has the permissions of its user, so the caller must have all of them, and permanently. */
    private static void authorizeOwnKeys(Caller.User caller, AwsQueryRequest request, OwnKeyAction action) {
        if (caller.session() != null || caller.permissions().accessKeyPolicy() != null) {
            throw denied(
                    caller,
                    action.ofIam(),
                    caller.arn(),
                    "temporary credentials and access keys with a policy of their own cannot manage access keys");
        }
        // Validates the policy of the new key.
        List<Policy> _ = grantedPolicies(request);
        long lifetime = request.parameter("Expires")
                .filter(time -> !time.isEmpty())
                .map(time -> Duration.between(request.received(), Instant.parse(time))
                        .toSeconds())
                .orElse(Long.MAX_VALUE);
        AwsQueryConditionKeys conditionKeys =
                new AwsQueryConditionKeys(request).with("svc:DurationSeconds", List.of(Long.toString(lifetime)));
        caller.tags().forEach(tag -> conditionKeys.with("aws:ResourceTag/" + tag.key(), List.of(tag.value())));
        for (String name : List.of("iam:" + action.ofIam(), action.ofMinio())) {
            if (Authorizer.denies(caller, name, caller.arn(), conditionKeys)) {
                throw denied(caller, action.ofIam(), caller.arn(), "a policy explicitly denies " + name);
            }
        }
    }

    /**
     * Returns whether a policy denies something, of the inline policy that the request removes, those of the group that
     * a user leaves, and those of an identity whose properties change.
     */
    private boolean removesDenial(AwsQueryRequest request, Map<Kind, Identity> identities) {
        boolean leavesGroup = request.action().equals("RemoveUserFromGroup");
        boolean all = leavesGroup || PROPERTY_CHANGES.contains(request.action());
        Optional<String> inline = request.parameter("PolicyName");
        return identities.entrySet().stream()
                .filter(identity -> !leavesGroup || identity.getKey() == Kind.GROUP)
                .flatMap(identity -> identity.getValue().policies().policies().stream())
                .filter(policy -> all || inline.equals(Optional.of(policy.name())))
                .map(policy -> new PrincipalPolicies(List.of(policy), null))
                .anyMatch(policies ->
                        accessKeys.permissions(policies).identityPolicy().hasDenials());
    }

    private static void requirePermission(
            Caller.User caller, String action, String arn, ConditionContext conditionKeys) {
        AuthorizationResult result = Authorizer.explain(caller, "iam:" + action, arn, conditionKeys);
        if (result.decision() != AuthorizationDecision.ALLOWED) {
            throw denied(caller, action, arn, result.reason().text());
        }
    }

    private static AwsQueryException denied(Caller.User caller, String action, String arn, String reason) {
        return AwsQueryException.accessDenied("User: " + caller.arn() + " is not authorized to perform: iam:" + action
                + " on resource: " + arn + " because " + reason);
    }

    /** Returns the ARN that a user or group has after {@code UpdateUser} or {@code UpdateGroup}. */
    private static String newArn(AwsQueryRequest request, String arn) {
        int path = arn.indexOf('/');
        int name = arn.lastIndexOf('/') + 1;
        return arn.substring(0, path)
                + request.parameter("NewPath").orElse(arn.substring(path, name))
                + request.parameter(request.action().equals("UpdateUser") ? "NewUserName" : "NewGroupName")
                        .orElse(arn.substring(name));
    }

    /** Policies of roles and buckets can give permissions to a principal that has no policies. */
    private boolean changesReferencedPrincipal(Caller.User caller, AwsQueryRequest request, IamResourceType resource) {
        boolean enablesKey = request.action().equals("UpdateAccessKey")
                && !request.parameter("Status").equals(Optional.of("Inactive"));
        return (enablesKey || PRINCIPAL_CHANGES.contains(request.action()))
                && Stream.of(resource.parameter(), "NewUserName")
                        .flatMap(parameter -> request.parameter(parameter).stream())
                        .anyMatch(name ->
                                catalogue.isReferencedByPolicies(caller.tenant().id(), name));
    }

    /** Ignores parameters that the action does not have, because callers could add them to satisfy a condition. */
    private static ConditionContext conditionKeys(AwsQueryRequest request, Optional<Identity> target) {
        String action = request.action();
        Optional<String> boundary = BOUNDARY_CHANGES.contains(action)
                ? request.parameter("PermissionsBoundary")
                : target.map(Identity::boundaryArn).filter(arn -> !arn.isEmpty());
        AwsQueryConditionKeys conditionKeys = new AwsQueryConditionKeys(request)
                .with("iam:PermissionsBoundary", boundary.stream().toList());
        if (POLICY_ATTACHMENTS.contains(action)) {
            conditionKeys.with(
                    "iam:PolicyARN", request.parameter("PolicyArn").stream().toList());
        }
        List<String> tagKeys = new ArrayList<>(action.startsWith("Untag") ? request.members("TagKeys") : List.of());
        if (TAG_CHANGES.contains(action)) {
            for (int i = 1; request.parameter("Tags.member." + i + ".Key").isPresent(); i++) {
                String key = request.required("Tags.member." + i + ".Key");
                tagKeys.add(key);
                conditionKeys.with(
                        "aws:RequestTag/" + key,
                        List.of(request.parameter("Tags.member." + i + ".Value").orElse("")));
            }
        }
        target.map(Identity::tags)
                .orElse(List.of())
                .forEach(tag -> conditionKeys.with("aws:ResourceTag/" + tag.key(), List.of(tag.value())));
        return conditionKeys.with("aws:TagKeys", tagKeys);
    }

    /** The names of all IAM actions that only read start with Get, List or Simulate. */
    static boolean isChange(String action) {
        return !action.startsWith("Get") && !action.startsWith("List") && !action.startsWith("Simulate");
    }

    /** Such a session must not create permanent credentials, which would remain valid after its end. */
    private static boolean isSessionOfUser(Caller.User caller) {
        return caller.session() != null && caller.session().parent() != null;
    }

    private static boolean changesOwnKey(Caller.User caller, String action, String arn) {
        return ACCESS_KEY_CHANGES.contains(action) && arn.equals(caller.arn());
    }

    /** Validates all documents of the request and returns the permissions that it grants. */
    private static List<Policy> grantedPolicies(AwsQueryRequest request) {
        List<Policy> granted = new ArrayList<>();
        try {
            Optional<String> trust = request.parameter(TRUST_POLICY);
            if (trust.isPresent()) {
                Policy _ = Policy.ofTrust(trust.get());
            }
            Optional<String> document = request.parameter(POLICY_DOCUMENT);
            if (document.isPresent() && request.action().equals("UpdateAssumeRolePolicy")) {
                Policy _ = Policy.ofTrust(document.get());
            } else if (document.isPresent()) {
                granted.add(Policy.ofIdentity(request.parameter("PolicyName").orElse(""), document.get()));
            }
            if (PROVIDER_CHANGES.contains(request.action())) {
                granted.add(Policy.ALL);
            }
            return granted;
        } catch (MalformedPolicyException e) {
            throw new AwsQueryException(400, "MalformedPolicyDocument", String.valueOf(e.getMessage()));
        }
    }

    /** Returns the existing users, groups and roles that the request names. */
    private Map<Kind, Identity> identities(Caller.User caller, AwsQueryRequest request) {
        Map<Kind, Identity> identities = new EnumMap<>(Kind.class);
        for (IamResourceType resource : IamResourceType.values()) {
            Kind kind = resource.kind();
            if (kind != null) {
                request.parameter(resource.parameter())
                        .flatMap(name -> catalogue.find(caller.tenant().id(), kind, name))
                        .ifPresent(identity -> identities.put(kind, identity));
            }
        }
        return identities;
    }

    /** Returns the ARN and the tags of a profile as they are stored, because its name is not case-sensitive. */
    private Optional<Identity> instanceProfile(Caller.User caller, String name) {
        IdentityCatalogue.Result result = catalogue.execute(new IdentityCatalogue.Action(
                caller.tenant().id(),
                "GetInstanceProfile",
                Map.of(IamResourceType.INSTANCE_PROFILE.parameter(), name),
                "",
                caller.description()));
        if (result.error() != null) {
            return Optional.empty();
        }
        XmlElement profile = XmlReader.parse(result.xml().getBytes(StandardCharsets.UTF_8));
        List<Tag> tags = profile.child("Tags").map(XmlElement::children).orElse(List.of()).stream()
                .map(tag ->
                        new Tag(tag.text("Key").orElse(""), tag.text("Value").orElse("")))
                .toList();
        return Optional.of(new Identity(profile.requiredText("Arn"), PrincipalPolicies.of(List.of()), tags, ""));
    }

    /** Returns the managed policies that the request attaches, detaches or changes. */
    private List<Policy> managedPolicies(Caller.User caller, AwsQueryRequest request) {
        Optional<String> arn = request.parameter(IamResourceType.POLICY.parameter());
        List<Policy> policies = new ArrayList<>();
        if (arn.isEmpty()) {
            return policies;
        }
        TenantId account = caller.tenant().id();
        addPolicy(policies, arn.get(), catalogue.policy(account, arn.get(), ""));
        request.parameter("VersionId")
                .ifPresent(version -> addPolicy(policies, arn.get(), catalogue.policy(account, arn.get(), version)));
        return policies;
    }

    private static void addPolicy(List<Policy> policies, String arn, Optional<String> document) {
        try {
            if (document.isPresent()) {
                policies.add(Policy.ofIdentity(arn, document.get()));
            }
        } catch (MalformedPolicyException e) {
            throw new IllegalStateException("invalid policy " + arn + " in the catalogue", e);
        }
    }

    /** Returns the ARN of a resource that does not exist yet, or that the request does not name. */
    private static String arnFromRequest(Caller.User caller, AwsQueryRequest request, IamResourceType resource) {
        String prefix = "arn:aws:iam::" + caller.tenant().accountId() + ":";
        String path = request.parameter("Path").orElse("/");
        Optional<String> named = request.parameter(resource.parameter());
        return switch (resource) {
            case USER -> named.map(name -> prefix + "user" + path + name).orElse(caller.arn());
            case GROUP, ROLE -> prefix + resource.name().toLowerCase(Locale.ROOT) + path + named.orElse("");
            case POLICY ->
                request.action().equals("CreatePolicy")
                        ? prefix + "policy" + path
                                + request.parameter("PolicyName").orElse("")
                        : named.orElse("");
            case INSTANCE_PROFILE -> prefix + "instance-profile" + path + named.orElse("");
            case PROVIDER, SOURCE -> named.orElse("");
            case ALL -> "*";
        };
    }
}
