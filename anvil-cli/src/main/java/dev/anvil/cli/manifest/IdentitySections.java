package dev.anvil.cli.manifest;

import static dev.anvil.cli.manifest.PlainValues.UNSET;
import static dev.anvil.cli.manifest.PlainValues.list;
import static dev.anvil.cli.manifest.PlainValues.map;
import static dev.anvil.cli.manifest.PlainValues.text;
import static dev.anvil.cli.manifest.PlainValues.texts;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.GetCallerRequest;
import dev.anvil.admin.v1.IamBatchRequest;
import dev.anvil.cli.manifest.ManifestPlan.Phase;
import dev.anvil.cli.manifest.StoredIdentities.Kind;
import dev.anvil.client.AdminClient;
import dev.anvil.client.FolderPermission;
import dev.anvil.client.IamCalls;
import dev.anvil.client.XmlResponseElement;
import dev.anvil.model.HumanDurationFormat;
import dev.anvil.model.ShortPolicy;
import dev.anvil.status.EnumWords;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The policies, groups, roles and users of a tenant in a manifest. */
final class IdentitySections {
    private static final String KEYS = "keys";
    private static final String POLICIES = "policies";
    private static final List<String> KEY_FIELDS =
            List.of("id", "secret", "enabled", "expires", "policy", "label", "description");
    private static final List<String> POLICY_FIELDS =
            List.of("read", "write", "upload", "manage", POLICIES, "inlinePolicies");

    /** These fields count as one. Otherwise a change from "write" to "read" would revoke nothing. */
    private static final List<String> PERMISSIONS = withPolicyFields("groups", "shortPolicies");

    private final ManifestTenant tenant;
    private final ManifestPlan plan;
    private final ManifestReferences references;
    private final YamlValue file;
    private final Set<String> keyIds;
    private final StoredIdentities stored;
    private final String callerArn;
    private final IdentityBatch batch = new IdentityBatch();
    private final Set<String> ownPolicies = new HashSet<>();
    private final Set<String> predefinedPolicies;

    /** The names of the groups and the ARNs of the policies that the remaining identities have. */
    private final Set<String> used = new HashSet<>();

    /** @param keyIds collects the ids of the keys of all tenants of the file */
    IdentitySections(
            ManifestTenant tenant,
            ManifestPlan plan,
            ManifestReferences references,
            YamlValue file,
            Set<String> keyIds) {
        this.tenant = tenant;
        this.plan = plan;
        this.references = references;
        this.file = file;
        this.keyIds = keyIds;
        this.stored = new StoredIdentities(tenant);
        AdminClient server = tenant.server();
        this.callerArn = tenant.isOwn()
                ? server.users()
                        .getCaller(GetCallerRequest.getDefaultInstance())
                        .getArn()
                : "";
        this.predefinedPolicies = IamCalls.call(
                        server,
                        server.users()
                                .getCaller(GetCallerRequest.getDefaultInstance())
                                .getTenant(),
                        "ListPolicies",
                        Map.of("Scope", "AWS"))
                .findAll("PolicyName")
                .map(XmlResponseElement::text)
                .collect(Collectors.toSet());
    }

    private static List<String> withPolicyFields(String... fields) {
        return Stream.concat(POLICY_FIELDS.stream(), Stream.of(fields)).toList();
    }

    private static List<String> fields(Kind kind) {
        return switch (kind) {
            case GROUP -> withPolicyFields("path");
            case ROLE -> withPolicyFields("trustPolicy", "description", "maxSession", "boundary", "tags", "path");
            case USER ->
                withPolicyFields(KEYS, "groups", "shortPolicies", "role", "expires", "boundary", "tags", "path");
        };
    }

    void plan() {
        int knownProblems = plan.problems().size();
        ownPolicies.addAll(stored.policies().keySet());
        file.find(POLICIES).ifPresent(section -> plan.checkEach(section, this::planPolicy));
        for (Kind kind : Kind.values()) {
            file.find(kind.section())
                    .ifPresent(section -> plan.checkEach(section, (name, source) -> plan(kind, name, source)));
        }
        List.of(Kind.values()).reversed().forEach(this::prune);
        stored.policies().forEach((name, policy) -> {
            if (!isDeclared(POLICIES, name)
                    && prunes(POLICIES, tenant.subject("policy", name), used.contains(policy.arn()) ? "in use" : "")) {
                batch.deletePolicy(file.at(POLICIES), policy);
            }
        });
        AdminClient server = tenant.server();
        // After a mistake the batch is incomplete, and its refusal would only be a consequence.
        if (plan.problems().size() == knownProblems && (!batch.isEmpty() || !tenant.exists())) {
            batch.send(
                    server,
                    IamBatchRequest.newBuilder()
                            .setTenant(tenant.name())
                            .setNewAccountId(tenant.exists() ? "" : tenant.accountId())
                            .setDryRun(true));
            plan.add(
                    Phase.IDENTITIES,
                    file,
                    () -> batch.send(server, IamBatchRequest.newBuilder().setTenant(tenant.name())));
        }
    }

    private void planPolicy(String name, YamlValue source) {
        ownPolicies.add(name);
        StoredIdentities.Policy before = stored.policies().get(name);
        Map<String, Object> document = map(references.policy(source, tenant.name()));
        if (plan.compare(tenant.subject("policy", name), before == null ? null : before.document(), document)) {
            batch.putPolicy(source, name, before, document);
        }
    }

    private void plan(Kind kind, String name, YamlValue source) {
        String subject = tenant.subject(kind.word(), name);
        Map<String, Object> declared = plan.read(source, fields(kind), this::read);
        if (PERMISSIONS.stream().anyMatch(declared::containsKey)) {
            PERMISSIONS.forEach(field -> declared.putIfAbsent(field, UNSET));
        }
        Map<String, Object> before = stored.all(kind).get(name);
        String protection = protection(kind, name);
        Map<String, Object> after =
                plan.merge(subject, before, declared, field -> !protection.isEmpty() || field.equals("path"));
        markUsed(after);
        if (kind == Kind.ROLE && !after.containsKey("trustPolicy")) {
            var _ = source.required("trustPolicy");
        }
        if (plan.compare(subject, before == null ? null : shown(before), shown(after))) {
            refuseChangeOfCaller(kind, name, source);
        }
        IdentityBatch.Target target = batch.on(kind, name, source);
        Map<String, Object> initial = before == null ? target.create(after) : before;
        if (kind == Kind.USER && !planKeys(name, source, protection)) {
            Stream.of("role", "expires", "shortPolicies")
                    .filter(after::containsKey)
                    .forEach(field -> plan.refuse(source.at(field), "a user with '" + field + "' needs a key"));
        }
        target.change(initial, after);
    }

    private Map<String, Object> shown(Map<String, Object> fields) {
        return StoredIdentities.withPolicyNames(fields, ownPolicies);
    }

    /** Returns whether the user will have a key. */
    private boolean planKeys(String user, YamlValue source, String protection) {
        Set<String> omitted = new LinkedHashSet<>(stored.keysOf(user).keySet());
        if (source.find(KEYS).isEmpty()) {
            return !omitted.isEmpty();
        }
        List<YamlValue> keys =
                source.at(KEYS).is("none") ? List.of() : source.at(KEYS).items();
        for (YamlValue key : keys) {
            plan.check(key, () -> {
                String id = references.keyId(key.required("id"), plan);
                omitted.remove(id);
                planKey(user, id, key, protection);
            });
        }
        boolean hasKey = !keys.isEmpty();
        for (String id : omitted) {
            if (prunes(Kind.USER.section(), keySubject(user, id), protection)) {
                batch.deleteKey(source.at(KEYS), user, id);
            } else {
                hasKey = true;
            }
        }
        return hasKey;
    }

    private void planKey(String user, String id, YamlValue source, String protection) {
        if (!keyIds.add(id)) {
            throw source.problem("the key " + id + " occurs twice");
        }
        Map<String, Object> before = stored.keysOf(user).get(id);
        // A key may have been disabled because it has leaked.
        Map<String, Object> after = plan.merge(
                keySubject(user, id),
                before,
                plan.read(source, KEY_FIELDS, this::read),
                field -> !protection.isEmpty() || field.equals("enabled"));
        Optional<String> newSecret = source.find("secret")
                .map(references::secret)
                .filter(secret -> before == null || !hasSecret(id, secret));
        if (before == null && newSecret.isEmpty()) {
            throw source.problem(
                    "the new key " + id + " needs a secret: write `secret: {env: VARIABLE}`, or export with --secrets");
        }
        if (plan.compare(keySubject(user, id), before, after, newSecret.isPresent())) {
            if (before != null) {
                refuseChangeOfCaller(Kind.USER, user, source);
            }
            batch.putKey(source, user, id, newSecret, after);
        }
    }

    private boolean hasSecret(String id, String secret) {
        return tenant.read("GetAccessKeyMatch", Map.of("AccessKeyId", id, "SecretAccessKey", secret))
                .text("Matches")
                .equals("true");
    }

    private String keySubject(String user, String id) {
        return "key " + id + " of " + tenant.subject("user", user);
    }

    private void prune(Kind kind) {
        stored.all(kind).forEach((name, fields) -> {
            if (isDeclared(kind.section(), name)) {
                return;
            }
            String protection = kind == Kind.GROUP && used.contains(name) ? "in use" : protection(kind, name);
            if (!isCaller(kind, name) && prunes(kind.section(), tenant.subject(kind.word(), name), protection)) {
                batch.on(kind, name, file.at(kind.section())).delete(fields);
            } else {
                markUsed(fields);
            }
        });
    }

    /** A file without a section says nothing about its entries. */
    private boolean prunes(String section, String subject, String protection) {
        boolean prunes = file.find(section).isPresent() && plan.prunes(subject, protection);
        if (prunes) {
            plan.delete(subject);
        }
        return prunes;
    }

    private boolean isDeclared(String section, String name) {
        return file.find(section).flatMap(entries -> entries.find(name)).isPresent();
    }

    private void markUsed(Map<String, Object> fields) {
        Stream.of("groups", POLICIES, "boundary").forEach(field -> used.addAll(texts(fields.get(field))));
    }

    private String protection(Kind kind, String name) {
        boolean administers = kind == Kind.GROUP
                ? stored.all(Kind.USER).values().stream()
                        .anyMatch(user ->
                                isSuperAdmin(user) && texts(user.get("groups")).contains(name))
                : isSuperAdmin(map(stored.all(kind).get(name)));
        return administers || isCaller(kind, name) ? "super-admins are never pruned" : "";
    }

    private static boolean isSuperAdmin(Map<String, Object> user) {
        return text(user, "role").equals(EnumWords.of(AdminRole.ADMIN_ROLE_SUPER_ADMIN));
    }

    private boolean isCaller(Kind kind, String name) {
        return switch (kind) {
            case USER -> callerArn.contains(":user/") && callerArn.endsWith("/" + name);
            case ROLE -> callerArn.contains(":assumed-role/" + name + "/");
            case GROUP -> false;
        };
    }

    private void refuseChangeOfCaller(Kind kind, String name, YamlValue source) {
        if (isCaller(kind, name)) {
            plan.refuse(
                    source,
                    "the file would change the " + kind.word() + " " + name + ", with which it is applied:"
                            + " remove the change, or apply it as another super-admin");
        }
    }

    private Object read(String field, YamlValue value) {
        return switch (field) {
            case KEYS, "id", "secret" -> UNSET;
            case "read", "write", "upload", "manage" -> {
                FolderPermission.Level level = FolderPermission.Level.valueOf(field.toUpperCase(Locale.ROOT));
                yield sorted(value, folderPath -> StoredIdentities.pathOf(FolderPermission.parse(level, folderPath)));
            }
            case POLICIES -> sorted(value, this::arn);
            case "boundary" -> value.parse(this::arn);
            case "groups" -> sorted(value, this::group);
            case "shortPolicies" ->
                sorted(value, text -> ShortPolicy.parse(text).toString());
            case "inlinePolicies" -> entries(value, policy -> references.policy(policy, tenant.name()));
            case "policy", "trustPolicy" -> references.policy(value, tenant.name());
            case "tags" -> entries(value, YamlValue::text);
            case "role" -> value.oneOf("super-admin", "read-only-viewer");
            case "enabled" -> value.oneOf("true", "false").equals("true") ? UNSET : "false";
            case "expires" -> expiry(value);
            case "maxSession" ->
                StoredIdentities.session(HumanDurationFormat.parse(value.text())
                        .orElseThrow(() -> value.problem("'" + value.text() + "' is not a duration such as 8h")));
            case "path" -> value.is("/") ? UNSET : value.text();
            default -> value.text();
        };
    }

    private static List<String> sorted(YamlValue list, Function<String, String> parser) {
        return list.items().stream()
                .map(item -> item.parse(parser))
                .distinct()
                .sorted()
                .toList();
    }

    private static Map<String, Object> entries(YamlValue map, Function<YamlValue, Object> reader) {
        Map<String, Object> entries = new LinkedHashMap<>();
        map.fields().forEach((name, value) -> entries.put(name, reader.apply(value)));
        return entries;
    }

    /** A duration would end later with each run. */
    private static String expiry(YamlValue value) {
        String text = value.text();
        try {
            return StoredIdentities.time(Instant.parse(text.contains("T") ? text : text + "T00:00:00Z"));
        } catch (DateTimeParseException _) {
            throw value.problem("'" + text + "' is not a time: write for example 2030-12-31 or 2030-12-31T18:00:00Z");
        }
    }

    private String arn(String name) {
        StoredIdentities.Policy own = stored.policies().get(name);
        String predefined = name.replace(StoredIdentities.PREDEFINED_ARN, "");
        if (ownPolicies.contains(name)) {
            return own == null ? "arn:aws:iam::" + tenant.accountId() + ":policy/" + name : own.arn();
        } else if (predefinedPolicies.contains(predefined)) {
            return StoredIdentities.PREDEFINED_ARN + predefined;
        }
        throw new IllegalArgumentException("the policy '" + name + "' is neither in the file nor in the store");
    }

    private String group(String name) {
        if (!isDeclared(Kind.GROUP.section(), name) && !stored.all(Kind.GROUP).containsKey(name)) {
            throw new IllegalArgumentException("the group '" + name + "' is neither in the file nor in the store");
        }
        return name;
    }
}
