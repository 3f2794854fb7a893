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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Creates the policies, users, groups and access keys of MinIO, so that applications keep their credentials. If
 * it is repeated, it adds what is new, and replaces the secrets of access keys.
 *
 * <p>A service account becomes another access key of its user. A missing policy may contain a denial, so the access
 * keys of a user are imported last, and are inactive unless all its policies and those of its groups were copied.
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

    static final String PREDEFINED_ARN = "arn:aws:iam::aws:policy/";

    /** Distinguishes copied users, groups and policies from others with the same names, which stay unchanged. */
    static final String PATH = "/minio/";

    private static final String ADMINISTRATOR = "consoleAdmin";
    private static final Set<Status.Code> REFUSED =
            Set.of(Status.Code.INVALID_ARGUMENT, Status.Code.NOT_FOUND, Status.Code.ABORTED);

    private final Account account;
    private final String accountId;
    private final List<String> problems = new ArrayList<>();
    private final List<String> leftOut = new ArrayList<>();
    private final MinioIdentities from;
    private final Set<String> copiedPolicies = new HashSet<>();

    /** Why the permissions of a user differ from those in MinIO. */
    private final Map<String, String> incomplete = new HashMap<>();

    private int users;
    private int groups;
    private int accessKeys;

    /** @param accountId the id in the ARNs of the account's policies */
    IdentityImport(Account account, String accountId, MinioIdentities from) {
        this.from = from;
        this.account = account;
        this.accountId = accountId;
    }

    /**
     * @param rootUser the name of MinIO's root user, which is not among the others
     * @param rootSecret its password; empty if applications do not use it
     */
    Result run(String rootUser, Optional<String> rootSecret) {
        from.policies().forEach(this::createPolicy);
        Map<String, User> copied = new LinkedHashMap<>();
        for (User user : from.users()) {
            if (createUser(user.name())) {
                attachPolicies("User", user.name(), user.policies(), List.of(user.name()));
                copied.put(user.name(), user);
            }
        }
        from.groups().forEach(group -> createGroup(group, copied.keySet()));
        copied.values().forEach(this::checkAdministrator);
        User root = new User(rootUser, rootSecret.orElse(""), true, List.of(ADMINISTRATOR));
        if (rootSecret.isPresent() && createAdministrator(rootUser)) {
            copied.put(rootUser, root);
        }
        copied.values().forEach(user -> importKey(user.name(), user.name(), user.secret(), user.enabled(), Map.of()));
        for (ServiceAccount key : from.serviceAccounts()) {
            User parent = key.parent().equals(rootUser) ? root : copied.get(key.parent());
            if (parent == null) {
                problems.add("access key " + key.accessKey() + ": its user " + key.parent()
                        + " was not copied, and is not the root user " + rootUser);
            } else {
                createAccessKey(key, parent, copied.containsKey(parent.name()));
            }
        }
        return new Result(copiedPolicies.size(), users, groups, accessKeys, leftOut, problems);
    }

    private void createPolicy(String name, String document) {
        MinioPolicy policy = MinioPolicy.of(document);
        if (from.isPredefined(name) || (name.equals("diagnostics") && policy.isEmpty())) {
            return;
        }
        if (!policy.leftOut().isEmpty()) {
            leftOut.add("policy " + name + ": " + String.join(", ", policy.leftOut()));
        }
        if (!policy.isEmpty()
                && isSupported("policy " + name, policy)
                && attempt(
                        "policy " + name,
                        "CreatePolicy",
                        Map.of("PolicyName", name, "Path", PATH, "PolicyDocument", policy.document()))) {
            copiedPolicies.add(name);
        }
    }

    private boolean isSupported(String what, MinioPolicy policy) {
        policy.unsupported().forEach(part -> problems.add(what + ": " + part + " has another meaning in Anvil"));
        return policy.unsupported().isEmpty();
    }

    private boolean createUser(String name) {
        boolean created = attempt("user " + name, "CreateUser", Map.of("UserName", name, "Path", PATH));
        users += created ? 1 : 0;
        return created;
    }

    /** MinIO's root user has all permissions, whatever its policy for administrators contains. */
    private boolean createAdministrator(String name) {
        return createUser(name) && attach("User", name, ADMINISTRATOR, PREDEFINED_ARN + ADMINISTRATOR);
    }

    /** An administrator could do in IAM what another policy has denied it in MinIO's administration. */
    private void checkAdministrator(User user) {
        List<String> all = new ArrayList<>(user.policies());
        from.groups().stream()
                .filter(group -> group.enabled() && group.members().contains(user.name()))
                .forEach(group -> all.addAll(group.policies()));
        if (all.contains(ADMINISTRATOR) && from.isPredefined(ADMINISTRATOR)) {
            for (String policy : all) {
                if (MinioPolicy.of(from.policies().getOrDefault(policy, "{}")).deniesAdministration()) {
                    incomplete.putIfAbsent(user.name(), "would not be limited in IAM by the policy " + policy);
                }
            }
        }
    }

    private void createGroup(Group group, Set<String> copiedUsers) {
        String name = group.name();
        List<String> members =
                group.members().stream().filter(copiedUsers::contains).toList();
        boolean created = attempt("group " + name, "CreateGroup", Map.of("GroupName", name, "Path", PATH));
        for (String user : members) {
            if (!created
                    || !attempt(
                            "member " + user + " of group " + name,
                            "AddUserToGroup",
                            Map.of("GroupName", name, "UserName", user))) {
                incomplete.putIfAbsent(user, "is not in the group " + name);
            }
        }
        if (!created) {
            return;
        }
        groups++;
        if (group.enabled()) {
            attachPolicies("Group", name, group.policies(), members);
        } else {
            problems.add("group " + name + ": it is disabled in MinIO, so its policies were not attached");
        }
    }

    private void attachPolicies(String kind, String name, List<String> policies, List<String> affectedUsers) {
        for (String policy : policies.stream().filter(from::hasEffect).toList()) {
            boolean attached = from.isPredefined(policy)
                    ? attach(kind, name, policy, PREDEFINED_ARN + policy)
                    : copiedPolicies.contains(policy)
                            && attach(kind, name, policy, "arn:aws:iam::" + accountId + ":policy" + PATH + policy);
            if (!attached) {
                affectedUsers.forEach(user -> incomplete.putIfAbsent(user, "lacks MinIO's policy " + policy));
            }
        }
    }

    private boolean attach(String kind, String name, String policy, String arn) {
        return attempt(
                "policy " + policy + " of " + name,
                "Attach" + kind + "Policy",
                Map.of(kind + "Name", name, "PolicyArn", arn));
    }

    /** @param parentExists false for MinIO's root user without a password; the access key then gets its own user */
    private void createAccessKey(ServiceAccount key, User parent, boolean parentExists) {
        String id = key.accessKey();
        String owner = parentExists ? parent.name() : id;
        if (!parentExists && !createAdministrator(owner)) {
            return;
        }
        Optional<MinioPolicy> policy = key.policy().map(MinioPolicy::of);
        // Empty values remove the limits of an earlier import.
        Map<String, String> limits = Map.of(
                "Label", key.label(),
                "Description", key.description(),
                "PolicyDocument", policy.map(IdentityImport::limit).orElse(""),
                "Expires", key.expires().map(Instant::toString).orElse(""));
        boolean copied = policy.map(own -> isSupported("access key " + id, own)).orElse(true)
                // MinIO refuses the service accounts of disabled users.
                && importKey(owner, id, key.secret(), key.enabled() && parent.enabled(), limits);
        // An earlier import may have copied the key with a wider policy.
        if (!copied && importKey(owner, id, key.secret(), false, Map.of("PolicyDocument", MinioPolicy.NOTHING))) {
            problems.add("access key " + id + ": it is inactive, because its limits were not copied");
        }
    }

    /** Without a statement, the access key would have all permissions of its user. */
    private static String limit(MinioPolicy policy) {
        return policy.isEmpty() ? MinioPolicy.NOTHING : policy.document();
    }

    private boolean importKey(String user, String id, String secret, boolean enabled, Map<String, String> more) {
        String difference = incomplete.get(user);
        Map<String, String> parameters = new HashMap<>(more);
        parameters.putAll(Map.of(
                "UserName", user,
                "AccessKeyId", id,
                "SecretAccessKey", secret,
                "Status", enabled && difference == null ? "Active" : "Inactive"));
        if (!attempt("access key " + id, "ImportAccessKey", parameters)) {
            return false;
        }
        accessKeys++;
        if (enabled && difference != null) {
            problems.add("access key " + id + ": it is inactive, because its user " + user + " " + difference);
        }
        return true;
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
