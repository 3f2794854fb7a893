package dev.anvil.console.iam;

import dev.anvil.client.XmlResponseElement;
import dev.anvil.console.peer.EmptyIfAccessDenied;
import dev.anvil.console.peer.IamClient;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Users, groups and roles with all that belongs to them, as the person may see and change them. */
final class IdentityClient {
    private static final String POLICY = "Policy";
    private static final String POLICY_ARN = "PolicyArn";
    private static final String POLICY_NAME = "PolicyName";
    private static final String KEY_ID = "AccessKeyId";

    private final IamClient iam;

    IdentityClient(IamClient iam) {
        this.iam = iam;
    }

    /** Returns parameters that name an identity, and one more. */
    private static Map<String, String> with(IamIdentityType type, String name, String parameter, String value) {
        Map<String, String> parameters = new HashMap<>(type.nameParameter(name));
        parameters.put(parameter, value);
        return parameters;
    }

    Stream<IamIdentityInfo> list(IamIdentityType type) {
        return iam.list("List" + type.title() + "s", type.title() + "s", Map.of())
                .map(element -> IamIdentityInfo.of(type, element));
    }

    IamIdentityInfo get(IamIdentityType type, String name) {
        return IamIdentityInfo.of(
                type, iam.call("Get" + type.title(), type.nameParameter(name)).child(type.title()));
    }

    void create(IamIdentityType type, String name, String trustPolicy) {
        XmlResponseElement _ = iam.call(
                "Create" + type.title(),
                type == IamIdentityType.ROLE
                        ? with(type, name, "AssumeRolePolicyDocument", trustPolicy)
                        : type.nameParameter(name));
    }

    /** IAM deletes only identities without keys, policies and members, so this deletes those first. */
    void delete(IamIdentityType type, String name) {
        if (type == IamIdentityType.USER) {
            keys(name).forEach(key -> deleteKey(name, key.id()));
        } else if (type == IamIdentityType.GROUP) {
            members(name).forEach(user -> removeMember(name, user));
        }
        attachedPolicies(type, name).forEach(arn -> detach(type, name, arn));
        inlinePolicies(type, name).forEach(policy -> deletePolicy(type, name, policy));
        XmlResponseElement _ = iam.call("Delete" + type.title(), type.nameParameter(name));
    }

    void updateTrustPolicy(String role, String document) {
        XmlResponseElement _ =
                iam.call("UpdateAssumeRolePolicy", with(IamIdentityType.ROLE, role, "PolicyDocument", document));
    }

    /** Returns the ARNs of the attached policies. */
    List<String> attachedPolicies(IamIdentityType type, String name) {
        return iam.list("ListAttached" + type.title() + "Policies", "AttachedPolicies", type.nameParameter(name))
                .map(policy -> policy.text(POLICY_ARN))
                .toList();
    }

    void attach(IamIdentityType type, String name, String arn) {
        XmlResponseElement _ = iam.call("Attach" + type.title() + POLICY, with(type, name, POLICY_ARN, arn));
    }

    void detach(IamIdentityType type, String name, String arn) {
        XmlResponseElement _ = iam.call("Detach" + type.title() + POLICY, with(type, name, POLICY_ARN, arn));
    }

    List<String> inlinePolicies(IamIdentityType type, String name) {
        return iam.list("List" + type.title() + "Policies", "PolicyNames", type.nameParameter(name))
                .map(XmlResponseElement::text)
                .toList();
    }

    String policy(IamIdentityType type, String name, String policy) {
        return iam.call("Get" + type.title() + POLICY, with(type, name, POLICY_NAME, policy))
                .decoded("PolicyDocument");
    }

    void putPolicy(IamIdentityType type, String name, String policy, String document) {
        Map<String, String> parameters = with(type, name, POLICY_NAME, policy);
        parameters.put("PolicyDocument", document);
        XmlResponseElement _ = iam.call("Put" + type.title() + POLICY, parameters);
    }

    /**
     * Adds a policy whose name the console has chosen. An existing policy with that name may have been edited, so the
     * new one gets another name unless both are known to be equal.
     */
    void addPolicy(IamIdentityType type, String name, String policy, String document) {
        boolean isFree = EmptyIfAccessDenied.get(
                        () -> !inlinePolicies(type, name).contains(policy)
                                || haveEqualContent(policy(type, name, policy), document))
                .orElse(false);
        putPolicy(
                type,
                name,
                isFree ? policy : policy + "-" + UUID.randomUUID().toString().substring(0, 8),
                document);
    }

    private static boolean haveEqualContent(String stored, String document) {
        try {
            return JsonMapper.shared()
                    .readTree(stored)
                    .equals(JsonMapper.shared().readTree(document));
        } catch (JacksonException _) {
            // IAM refuses the document and names its mistake.
            return false;
        }
    }

    void deletePolicy(IamIdentityType type, String name, String policy) {
        XmlResponseElement _ = iam.call("Delete" + type.title() + POLICY, with(type, name, POLICY_NAME, policy));
    }

    /** Sets the permissions boundary, or removes it if the ARN is empty. */
    void setPermissionsBoundary(IamIdentityType type, String name, String arn) {
        XmlResponseElement _ = arn.isEmpty()
                ? iam.call("Delete" + type.title() + "PermissionsBoundary", type.nameParameter(name))
                : iam.call("Put" + type.title() + "PermissionsBoundary", with(type, name, "PermissionsBoundary", arn));
    }

    List<String> groupsOf(String user) {
        return names(IamIdentityType.GROUP, "ListGroupsForUser", "Groups", IamIdentityType.USER.nameParameter(user));
    }

    List<String> members(String group) {
        return names(IamIdentityType.USER, "GetGroup", "Users", IamIdentityType.GROUP.nameParameter(group));
    }

    private List<String> names(IamIdentityType type, String action, String element, Map<String, String> parameters) {
        return iam.list(action, element, parameters)
                .map(item -> item.text(type.title() + "Name"))
                .toList();
    }

    void addMember(String group, String user) {
        XmlResponseElement _ = iam.call("AddUserToGroup", with(IamIdentityType.GROUP, group, "UserName", user));
    }

    void removeMember(String group, String user) {
        XmlResponseElement _ = iam.call("RemoveUserFromGroup", with(IamIdentityType.GROUP, group, "UserName", user));
    }

    List<AccessKeyInfo> keys(String user) {
        return iam.list("ListAccessKeys", "AccessKeyMetadata", IamIdentityType.USER.nameParameter(user))
                .map(key -> new AccessKeyInfo(
                        key.text(KEY_ID),
                        key.text("Status").equals("Active"),
                        key.time("CreateDate"),
                        lastUsed(key.text(KEY_ID))))
                .toList();
    }

    private @Nullable Instant lastUsed(String key) {
        XmlResponseElement use =
                iam.call("GetAccessKeyLastUsed", Map.of(KEY_ID, key)).child("AccessKeyLastUsed");
        return use.text("LastUsedDate").isEmpty() ? null : use.time("LastUsedDate");
    }

    /** Returns the id and the secret of a new key. */
    XmlResponseElement createKey(String user) {
        return iam.call("CreateAccessKey", IamIdentityType.USER.nameParameter(user))
                .child("AccessKey");
    }

    void enableKey(String user, String key, boolean enabled) {
        Map<String, String> parameters = with(IamIdentityType.USER, user, KEY_ID, key);
        parameters.put("Status", enabled ? "Active" : "Inactive");
        XmlResponseElement _ = iam.call("UpdateAccessKey", parameters);
    }

    void deleteKey(String user, String key) {
        XmlResponseElement _ = iam.call("DeleteAccessKey", with(IamIdentityType.USER, user, KEY_ID, key));
    }
}
