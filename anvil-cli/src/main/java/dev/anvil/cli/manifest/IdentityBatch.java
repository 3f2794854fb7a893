package dev.anvil.cli.manifest;

import static dev.anvil.cli.manifest.PlainValues.fromJson;
import static dev.anvil.cli.manifest.PlainValues.map;
import static dev.anvil.cli.manifest.PlainValues.text;
import static dev.anvil.cli.manifest.PlainValues.texts;
import static dev.anvil.cli.manifest.PlainValues.toJson;

import dev.anvil.admin.v1.IamBatchRequest;
import dev.anvil.admin.v1.IamBatchRequest.Action;
import dev.anvil.admin.v1.IamBatchResponse;
import dev.anvil.cli.manifest.StoredIdentities.Kind;
import dev.anvil.client.AdminClient;
import dev.anvil.client.FolderPermission;
import dev.anvil.model.HumanDurationFormat;
import dev.anvil.model.ShortPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates differences into actions of IAM, which the catalogue executes in one transaction. */
final class IdentityBatch {
    private static final int MAX_POLICY_VERSIONS = 5;

    private record Entry(YamlValue source, Action.Builder action) {}

    /** Deletions of users and keys come first, so that the ids of keys can move to other users. */
    private final List<Entry> first = new ArrayList<>();

    private final List<Entry> entries = new ArrayList<>();

    boolean isEmpty() {
        return first.isEmpty() && entries.isEmpty();
    }

    /** Executes all actions or none, and reports a refused one at its line. */
    void send(AdminClient server, IamBatchRequest.Builder request) {
        List<Entry> all = Stream.concat(first.stream(), entries.stream()).toList();
        all.forEach(entry -> request.addActions(entry.action()));
        IamBatchResponse response = server.iam().callIamBatch(request.build());
        if (response.getResultsCount() < all.size()) {
            throw all.get(response.getRefused()).source().problem(response.getErrorMessage());
        }
    }

    /** @param parameters names and values in turn */
    private static Entry entry(YamlValue source, String action, String... parameters) {
        Map<String, String> byName = new HashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            byName.put(parameters[i], parameters[i + 1]);
        }
        return new Entry(source, Action.newBuilder().setName(action).putAllParameters(byName));
    }

    private void add(YamlValue source, String action, String... parameters) {
        entries.add(entry(source, action, parameters));
    }

    void putPolicy(YamlValue source, String name, StoredIdentities.@Nullable Policy stored, Object document) {
        if (stored == null) {
            add(source, "CreatePolicy", "PolicyName", name, "PolicyDocument", toJson(document));
            return;
        }
        if (stored.otherVersions().size() + 1 >= MAX_POLICY_VERSIONS) {
            add(
                    source,
                    "DeletePolicyVersion",
                    "PolicyArn",
                    stored.arn(),
                    "VersionId",
                    stored.otherVersions().getLast());
        }
        add(
                source,
                "CreatePolicyVersion",
                "PolicyArn",
                stored.arn(),
                "PolicyDocument",
                toJson(document),
                "SetAsDefault",
                "true");
    }

    void deletePolicy(YamlValue source, StoredIdentities.Policy policy) {
        policy.otherVersions()
                .forEach(
                        version -> add(source, "DeletePolicyVersion", "PolicyArn", policy.arn(), "VersionId", version));
        add(source, "DeletePolicy", "PolicyArn", policy.arn());
    }

    void putKey(YamlValue source, String user, String id, Optional<String> secret, Map<String, Object> key) {
        Entry entry = entry(
                source,
                "ImportAccessKey",
                "UserName",
                user,
                "AccessKeyId",
                id,
                "Status",
                key.containsKey("enabled") ? "Inactive" : "Active",
                "Expires",
                text(key, "expires"),
                "Label",
                text(key, "label"),
                "Description",
                text(key, "description"),
                "PolicyDocument",
                toJson(key.get("policy")));
        secret.ifPresent(value -> entry.action().putParameters("SecretAccessKey", value));
        entries.add(entry);
    }

    void deleteKey(YamlValue source, String user, String id) {
        first.add(entry(source, "DeleteAccessKey", "UserName", user, "AccessKeyId", id));
    }

    Target on(Kind kind, String name, YamlValue source) {
        return new Target(kind, name, source);
    }

    /** The actions for one user, group or role. */
    final class Target {
        private final Kind kind;
        private final String name;
        private final YamlValue source;

        private Target(Kind kind, String name, YamlValue source) {
            this.kind = kind;
            this.name = name;
            this.source = source;
        }

        /** @param action has an asterisk in the place of the kind */
        private void call(YamlValue location, String action, String... parameters) {
            Entry entry = entry(location, action.replace("*", kind.title), parameters);
            entry.action().putParameters(kind.title + "Name", name);
            entries.add(entry);
        }

        /** Returns the fields that the new identity has. */
        Map<String, Object> create(Map<String, Object> fields) {
            call(
                    source,
                    "Create*",
                    "Path",
                    path(fields),
                    "AssumeRolePolicyDocument",
                    toJson(fields.get("trustPolicy")));
            Map<String, Object> initial = map(fields);
            initial.keySet().retainAll(Set.of("path", "trustPolicy"));
            return initial;
        }

        void delete(Map<String, Object> fields) {
            if (kind == Kind.USER) {
                first.add(entry(source, "RemoveUser", "UserName", name));
            } else {
                changePermissions(fields, Map.of());
                call(source, "Delete*");
            }
        }

        void change(Map<String, Object> before, Map<String, Object> after) {
            changePermissions(before, after);
            for (String field : ManifestPlan.changedFields(before, after)) {
                YamlValue location = source.at(field);
                String value = text(after, field);
                switch (field) {
                    case "path" -> {
                        if (kind == Kind.ROLE) {
                            throw location.problem("the path of a role cannot be changed");
                        }
                        call(location, "Update*", "NewPath", path(after));
                    }
                    case "boundary" ->
                        call(
                                location,
                                value.isEmpty() ? "Delete*PermissionsBoundary" : "Put*PermissionsBoundary",
                                "PermissionsBoundary",
                                value);
                    case "role", "expires" ->
                        call(
                                location,
                                "PutUserAdministration",
                                "AdminRole",
                                after.getOrDefault("role", "none").toString(),
                                "Expires",
                                text(after, "expires"));
                    case "trustPolicy" ->
                        call(location, "UpdateAssumeRolePolicy", "PolicyDocument", toJson(after.get(field)));
                    case "description" -> call(location, "UpdateRole", "Description", value);
                    case "maxSession" -> {
                        Duration session = HumanDurationFormat.parse(value).orElse(StoredIdentities.DEFAULT_SESSION);
                        call(location, "UpdateRole", "MaxSessionDuration", Long.toString(session.toSeconds()));
                    }
                    case "tags" -> {
                        map(before.get(field))
                                .keySet()
                                .forEach(key -> call(location, "Untag*", "TagKeys.member.1", key));
                        map(after.get(field))
                                .forEach((key, tag) -> call(
                                        location,
                                        "Tag*",
                                        "Tags.member.1.Key",
                                        key,
                                        "Tags.member.1.Value",
                                        tag.toString()));
                    }
                    default -> {}
                }
            }
        }

        /** Removes before it adds, because the number and the size of policies are limited. */
        private void changePermissions(Map<String, Object> before, Map<String, Object> after) {
            Map<String, Object> from = inlinePolicies(before);
            Map<String, Object> to = inlinePolicies(after);
            Set<String> inline = ManifestPlan.changedFields(from, to);
            onlyIn(before, after, "groups").forEach(group -> call(source, "RemoveUserFromGroup", "GroupName", group));
            onlyIn(before, after, "policies").forEach(arn -> call(source, "Detach*Policy", "PolicyArn", arn));
            Stream.concat(
                            inline.stream().filter(from::containsKey),
                            onlyIn(before, after, "shortPolicies")
                                    .map(text -> ShortPolicy.parse(text).name()))
                    .forEach(policy -> call(source, "Delete*Policy", "PolicyName", policy));

            onlyIn(after, before, "groups")
                    .forEach(group -> call(source.at("groups"), "AddUserToGroup", "GroupName", group));
            onlyIn(after, before, "policies")
                    .forEach(arn -> call(source.at("policies"), "Attach*Policy", "PolicyArn", arn));
            onlyIn(after, before, "shortPolicies")
                    .forEach(text -> call(source.at("shortPolicies"), "PutUserShortPolicy", "Policy", text));
            inline.stream()
                    .filter(to::containsKey)
                    .forEach(policy -> call(
                            source.at("inlinePolicies").at(policy),
                            "Put*Policy",
                            "PolicyName",
                            policy,
                            "PolicyDocument",
                            toJson(to.get(policy))));
        }
    }

    private static Stream<String> onlyIn(Map<String, Object> fields, Map<String, Object> others, String field) {
        return texts(fields.get(field)).stream().filter(Predicate.not(texts(others.get(field))::contains));
    }

    private static String path(Map<String, Object> fields) {
        return fields.getOrDefault("path", "/").toString();
    }

    private static Map<String, Object> inlinePolicies(Map<String, Object> fields) {
        Map<String, Object> policies = map(fields.get("inlinePolicies"));
        for (FolderPermission.Level level : FolderPermission.Level.values()) {
            for (String folderPath : texts(fields.get(StoredIdentities.field(level)))) {
                FolderPermission permission = FolderPermission.parse(level, folderPath);
                policies.put(permission.name(), fromJson(permission.document()));
            }
        }
        return policies;
    }
}
