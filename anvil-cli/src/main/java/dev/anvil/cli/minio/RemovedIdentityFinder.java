package dev.anvil.cli.minio;

import dev.anvil.cli.minio.MinioIdentities.Group;
import dev.anvil.cli.minio.MinioIdentities.ServiceAccount;
import dev.anvil.cli.minio.MinioIdentities.User;
import dev.anvil.client.XmlResponseElement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the users, access keys and permissions that an earlier import has copied and that MinIO no longer has. They are
 * not removed, because they may come from another MinIO, or an administrator may have added them in Anvil.
 */
final class RemovedIdentityFinder {
    /** Returns the items of a list of IAM in Anvil. */
    interface Lists {
        List<XmlResponseElement> get(String action, String list, Map<String, String> parameters);
    }

    private static final Map<String, String> IMPORTED = Map.of("PathPrefix", IdentityImport.PATH);

    private final Lists anvil;
    private final MinioIdentities minio;
    private final String rootUser;
    private final Map<String, User> users;
    private final Map<String, Group> groups;
    private final Set<String> keys = new HashSet<>();
    private final List<String> found = new ArrayList<>();

    RemovedIdentityFinder(Lists anvil, MinioIdentities minio, String rootUser) {
        this.anvil = anvil;
        this.minio = minio;
        this.rootUser = rootUser;
        this.users = minio.users().stream().collect(Collectors.toMap(User::name, user -> user));
        this.groups = minio.groups().stream().collect(Collectors.toMap(Group::name, group -> group));
        keys.add(rootUser);
        keys.addAll(users.keySet());
        minio.serviceAccounts().stream().map(ServiceAccount::accessKey).forEach(keys::add);
    }

    /** Returns a line for each, with the command that takes it away. */
    List<String> find() {
        for (XmlResponseElement user : anvil.get("ListUsers", "Users", IMPORTED)) {
            compareUser(user.text("UserName"));
        }
        for (XmlResponseElement listed : anvil.get("ListGroups", "Groups", IMPORTED)) {
            String name = listed.text("GroupName");
            Group group = groups.get(name);
            comparePolicies("Group", name, group != null && group.enabled() ? group.policies() : List.of());
        }
        return found;
    }

    private void compareUser(String name) {
        User user = users.get(name);
        Map<String, String> named = Map.of("UserName", name);
        for (XmlResponseElement key : anvil.get("ListAccessKeys", "AccessKeyMetadata", named)) {
            String id = key.text("AccessKeyId");
            if (key.text("Status").equals("Active") && !keys.contains(id)) {
                found.add((user == null && !name.equals(rootUser)
                                ? "user " + name + " with the access key " + id
                                : "access key " + id + " of user " + name)
                        + ": aws iam delete-access-key --user-name " + name + " --access-key-id " + id);
            }
        }
        if (user == null) {
            return;
        }
        comparePolicies("User", name, user.policies());
        for (XmlResponseElement listed : anvil.get("ListGroupsForUser", "Groups", named)) {
            String groupName = listed.text("GroupName");
            Group group = groups.get(groupName);
            if (group == null || !group.members().contains(name)) {
                found.add("member " + name + " of group " + groupName + ": aws iam remove-user-from-group --user-name "
                        + name + " --group-name " + groupName);
            }
        }
    }

    private void comparePolicies(String kind, String name, List<String> inMinio) {
        for (XmlResponseElement policy :
                anvil.get("ListAttached" + kind + "Policies", "AttachedPolicies", Map.of(kind + "Name", name))) {
            String policyName = policy.text("PolicyName");
            boolean changedInMinio = policy.text("PolicyArn").startsWith(IdentityImport.PREDEFINED_ARN)
                    ? !minio.isPredefined(policyName)
                    : !minio.hasEffect(policyName);
            if (!inMinio.contains(policyName) || changedInMinio) {
                found.add("policy %1$s of %2$s %3$s: aws iam detach-%2$s-policy --%2$s-name %3$s --policy-arn %4$s"
                        .formatted(policyName, kind.toLowerCase(Locale.ROOT), name, policy.text("PolicyArn")));
            }
        }
    }
}
