package dev.anvil.cli.minio;

import dev.anvil.cli.minio.MinioIdentities.Group;
import dev.anvil.cli.minio.MinioIdentities.ServiceAccount;
import dev.anvil.cli.minio.MinioIdentities.User;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Creates the policies, users, groups and access keys of MinIO, so that applications keep their credentials. If
 * it is repeated, it adds what is new, and replaces the secrets of access keys.
 *
 * <p>A service account becomes another access key of its user.
 */
final class IdentityImport {
    /** Executes an action of IAM. */
    interface Account {
        void execute(String action, Map<String, String> parameters);
    }

    /**
     * @param leftOut parts of policies that Anvil does not need
     * @param problems what could not be copied, and why
     */
    record Result(int policies, int users, int groups, int accessKeys, List<String> leftOut, List<String> problems) {}

    /** MinIO's own policies. All except "diagnostics" exist in every account. */
    private static final Set<String> PREDEFINED =
            Set.of("consoleAdmin", "diagnostics", "readonly", "readwrite", "writeonly");

    /** Distinguishes copied users, groups and policies from others with the same names, which stay unchanged. */
    static final String PATH = "/minio/";

    private static final String ADMINISTRATOR = "consoleAdmin";
    private static final Set<Status.Code> REFUSED =
            Set.of(Status.Code.INVALID_ARGUMENT, Status.Code.NOT_FOUND, Status.Code.ABORTED);

    private final Account account;
    private final String accountId;
    private final List<String> problems = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();
    private final Set<String> emptyPolicies = new HashSet<>();
    private int policies;
    private int users;
    private int groups;
    private int accessKeys;

    /** @param accountId the id in the ARNs of the account's policies */
    IdentityImport(Account account, String accountId) {
        this.account = account;
        this.accountId = accountId;
    }

    /**
     * @param rootUser the name of MinIO's root user, which is not among the others
     * @param rootSecret its password; empty if applications do not use it
     */
    Result run(MinioIdentities from, String rootUser, Optional<String> rootSecret) {
        from.policies().forEach(this::createPolicy);
        Map<String, User> copied = new HashMap<>();
        for (User user : from.users()) {
            if (createUser(user)) {
                copied.put(user.name(), user);
            }
        }
        from.groups().forEach(group -> createGroup(group, copied.keySet()));
        User root = new User(rootUser, rootSecret.orElse(""), true, List.of(ADMINISTRATOR));
        if (rootSecret.isPresent() && createUser(root)) {
            copied.put(rootUser, root);
        }
        for (ServiceAccount key : from.serviceAccounts()) {
            User parent = key.parent().equals(rootUser) ? root : copied.get(key.parent());
            if (parent == null) {
                problems.add("access key " + key.accessKey() + ": its user " + key.parent()
                        + " was not copied, and is not the root user " + rootUser);
            } else {
                createAccessKey(key, parent, copied.containsKey(parent.name()));
            }
        }
        return new Result(policies, users, groups, accessKeys, leftOut, problems);
    }

    private void createPolicy(String name, String document) {
        if (PREDEFINED.contains(name)) {
            return;
        }
        MinioPolicy policy = MinioPolicy.of(document);
        if (!policy.leftOut().isEmpty()) {
            leftOut.add("policy " + name + ": " + String.join(", ", policy.leftOut()));
        }
        if (policy.isEmpty()) {
            emptyPolicies.add(name);
        } else if (attempt(
                "policy " + name,
                "CreatePolicy",
                Map.of("PolicyName", name, "Path", PATH, "PolicyDocument", policy.document()))) {
            policies++;
        }
    }

    private boolean createUser(User user) {
        if (!createUserWithPolicies(user)) {
            return false;
        }
        importKey(user.name(), user.name(), user.secret(), user.enabled(), Map.of());
        return true;
    }

    private boolean createUserWithPolicies(User user) {
        if (!attempt("user " + user.name(), "CreateUser", Map.of("UserName", user.name(), "Path", PATH))) {
            return false;
        }
        users++;
        attachPolicies("User", user.name(), user.policies());
        return true;
    }

    private void createGroup(Group group, Set<String> copiedUsers) {
        if (!attempt("group " + group.name(), "CreateGroup", Map.of("GroupName", group.name(), "Path", PATH))) {
            return;
        }
        groups++;
        group.members().stream().filter(copiedUsers::contains).forEach(member -> addToGroup(group, member));
        if (group.enabled()) {
            attachPolicies("Group", group.name(), group.policies());
        } else {
            problems.add("group " + group.name() + ": it is disabled in MinIO, so its policies were not attached");
        }
    }

    private void addToGroup(Group group, String user) {
        attempt(
                "member " + user + " of group " + group.name(),
                "AddUserToGroup",
                Map.of("GroupName", group.name(), "UserName", user));
    }

    private void attachPolicies(String kind, String name, List<String> names) {
        for (String policy : names) {
            if (!emptyPolicies.contains(policy)) {
                attempt(
                        "policy " + policy + " of " + name,
                        "Attach" + kind + "Policy",
                        Map.of(kind + "Name", name, "PolicyArn", arn(policy)));
            }
        }
    }

    private String arn(String policy) {
        return "arn:aws:iam::" + (PREDEFINED.contains(policy) ? "aws:policy/" : accountId + ":policy" + PATH) + policy;
    }

    /** @param parentExists false for MinIO's root user without a password; the access key then gets its own user */
    private void createAccessKey(ServiceAccount key, User parent, boolean parentExists) {
        User owner = parentExists ? parent : new User(key.accessKey(), "", true, parent.policies());
        if (parentExists || createUserWithPolicies(owner)) {
            importKey(
                    owner.name(),
                    key.accessKey(),
                    key.secret(),
                    // MinIO refuses the service accounts of disabled users.
                    key.enabled() && parent.enabled(),
                    // Empty values remove the limits of an earlier import.
                    Map.of(
                            "Label", key.label(),
                            "Description", key.description(),
                            "PolicyDocument",
                                    key.policy().map(IdentityImport::limit).orElse(""),
                            "Expires", key.expires().map(Instant::toString).orElse("")));
        }
    }

    /** Without a statement, the access key would have all permissions of its user. */
    private static String limit(String document) {
        MinioPolicy policy = MinioPolicy.of(document);
        return policy.isEmpty() ? MinioPolicy.NOTHING : policy.document();
    }

    private void importKey(String user, String id, String secret, boolean enabled, Map<String, String> more) {
        Map<String, String> parameters = new HashMap<>(more);
        parameters.putAll(Map.of(
                "UserName", user,
                "AccessKeyId", id,
                "SecretAccessKey", secret,
                "Status", enabled ? "Active" : "Inactive"));
        if (attempt("access key " + id, "ImportAccessKey", parameters)) {
            accessKeys++;
        }
    }

    /** Returns whether the entity exists now. Failures that concern everything end the import. */
    private boolean attempt(String what, String action, Map<String, String> parameters) {
        try {
            account.execute(action, parameters);
            return true;
        } catch (StatusRuntimeException failure) {
            if (!REFUSED.contains(failure.getStatus().getCode())) {
                throw failure;
            }
            problems.add(what + ": " + failure.getStatus().getDescription());
            return false;
        }
    }
}
