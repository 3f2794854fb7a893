package dev.anvil.cli.manifest;

import static dev.anvil.cli.manifest.PlainValues.UNSET;
import static dev.anvil.cli.manifest.PlainValues.fromJson;
import static dev.anvil.cli.manifest.PlainValues.map;
import static dev.anvil.cli.manifest.PlainValues.replaceTexts;
import static dev.anvil.cli.manifest.PlainValues.withoutUnset;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.User;
import dev.anvil.client.FolderPermission;
import dev.anvil.client.Listings;
import dev.anvil.client.ShortPolicies;
import dev.anvil.client.XmlResponseElement;
import dev.anvil.model.HumanDurationFormat;
import dev.anvil.model.ShortPolicy;
import dev.anvil.status.EnumWords;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The policies, groups, roles, users and access keys that a tenant has, with the fields of a manifest. */
final class StoredIdentities {
    static final String PREDEFINED_ARN = "arn:aws:iam::aws:policy/";
    static final Duration DEFAULT_SESSION = Duration.ofHours(1);

    /** Groups precede their members. */
    enum Kind {
        GROUP("Group"),
        ROLE("Role"),
        USER("User");

        /** The word in the actions of IAM. */
        final String title;

        Kind(String title) {
            this.title = title;
        }

        String word() {
            return title.toLowerCase(Locale.ROOT);
        }

        String section() {
            return word() + "s";
        }
    }

    /** @param otherVersions the ids of the versions besides the default one, the newest first */
    record Policy(String arn, Map<String, Object> document, List<String> otherVersions) {}

    private final ManifestTenant tenant;
    private final Map<String, Policy> policies = new TreeMap<>();
    private final Map<Kind, Map<String, Map<String, Object>>> identities = new EnumMap<>(Kind.class);
    private final Map<String, LinkedHashMap<String, Map<String, Object>>> keys = new HashMap<>();
    private final Map<String, User> users = new HashMap<>();

    StoredIdentities(ManifestTenant tenant) {
        this.tenant = tenant;
        if (!tenant.exists()) {
            return;
        }
        Listings.users(tenant.server(), tenant.name()).forEach(details -> users.put(details.getName(), details));
        List<XmlResponseElement> pages = tenant.pages("GetAccountAuthorizationDetails");
        pages.forEach(page -> page.members("Policies").forEach(this::addPolicy));
        for (Kind kind : Kind.values()) {
            pages.forEach(page -> page.members(kind.title + "DetailList").forEach(identity -> add(kind, identity)));
        }
        tenant.pages("ListAccountAccessKeys")
                .forEach(page -> page.members("AccessKeys").forEach(this::addKey));
    }

    Map<String, Policy> policies() {
        return policies;
    }

    Map<String, Map<String, Object>> all(Kind kind) {
        return identities.computeIfAbsent(kind, _ -> new TreeMap<>());
    }

    /** Returns the keys by their ids. The first one is the oldest, which the commands show as that of the user. */
    SequencedMap<String, Map<String, Object>> keysOf(String user) {
        return keys.computeIfAbsent(user, _ -> new LinkedHashMap<>());
    }

    /** IAM does not list the root user. */
    Optional<String> rootUser() {
        return users.keySet().stream()
                .filter(name -> !all(Kind.USER).containsKey(name))
                .findFirst();
    }

    private void addPolicy(XmlResponseElement policy) {
        Map<String, String> versions = new LinkedHashMap<>();
        policy.members("PolicyVersionList")
                .forEach(version -> versions.put(version.text("VersionId"), version.decoded("Document")));
        String document = Objects.requireNonNull(versions.remove(policy.text("DefaultVersionId")));
        if (!policy.text("Arn").startsWith(PREDEFINED_ARN)) {
            policies.put(
                    policy.text("PolicyName"),
                    new Policy(policy.text("Arn"), map(fromJson(document)), List.copyOf(versions.keySet())));
        }
    }

    /** A predefined policy keeps its ARN if one of the tenant has the same name. */
    static String nameOf(String arn, Set<String> ownPolicies) {
        String name = arn.substring(arn.lastIndexOf('/') + 1);
        return arn.startsWith(PREDEFINED_ARN) && ownPolicies.contains(name) ? arn : name;
    }

    /** Returns the fields with the names of the policies, which are stored here as ARNs. */
    static Map<String, Object> withPolicyNames(Map<String, Object> fields, Set<String> ownPolicies) {
        Map<String, Object> named = map(fields);
        for (String field : List.of("policies", "boundary")) {
            named.computeIfPresent(field, (_, arns) -> replaceTexts(arns, arn -> nameOf(arn, ownPolicies)));
        }
        return named;
    }

    private void add(Kind kind, XmlResponseElement identity) {
        String name = identity.text(kind.title + "Name");
        Map<String, Object> fields = new LinkedHashMap<>();
        Map<String, String> inline = new TreeMap<>();
        identity.members(kind.title + "PolicyList")
                .forEach(policy -> inline.put(policy.text("PolicyName"), policy.decoded("PolicyDocument")));
        fields.put("path", identity.text("Path").equals("/") ? UNSET : identity.text("Path"));
        User details = kind == Kind.USER ? users.get(name) : null;
        if (details != null) {
            fields.put(
                    "role",
                    details.getAdminRole() == AdminRole.ADMIN_ROLE_NONE ? UNSET : EnumWords.of(details.getAdminRole()));
            fields.put(
                    "expires",
                    details.getExpiresMillis() == 0 ? UNSET : time(Instant.ofEpochMilli(details.getExpiresMillis())));
            fields.put(
                    "shortPolicies",
                    ShortPolicies.of(details).stream()
                            .map(ShortPolicy::toString)
                            .sorted()
                            .toList());
            ShortPolicies.of(details).forEach(policy -> inline.remove(policy.name()));
        }
        if (kind == Kind.ROLE) {
            fields.put("description", identity.text("Description"));
            fields.put("maxSession", session(Duration.ofSeconds(Long.parseLong(identity.text("MaxSessionDuration")))));
            fields.put("trustPolicy", fromJson(identity.decoded("AssumeRolePolicyDocument")));
        }
        fields.put(
                "groups",
                identity.members("GroupList").stream()
                        .map(XmlResponseElement::text)
                        .sorted()
                        .toList());
        fields.put(
                "policies",
                identity.members("AttachedManagedPolicies").stream()
                        .map(policy -> policy.text("PolicyArn"))
                        .sorted()
                        .toList());
        putInlinePolicies(inline, fields);
        fields.put("boundary", identity.child("PermissionsBoundary").text("PermissionsBoundaryArn"));
        fields.put("tags", BucketField.tags(identity.members("Tags")));
        all(kind).put(name, withoutUnset(fields));
    }

    /** Shows the policies that stand for "may read", "may write" and so on in these fields. */
    private static void putInlinePolicies(Map<String, String> inline, Map<String, Object> fields) {
        Map<String, Object> others = new LinkedHashMap<>();
        Map<String, Set<String>> pathsByField = new TreeMap<>();
        inline.forEach((name, document) -> FolderPermission.recognise(document)
                .filter(permission -> permission.name().equals(name))
                .ifPresentOrElse(
                        permission -> pathsByField
                                .computeIfAbsent(field(permission.level()), _ -> new TreeSet<>())
                                .add(pathOf(permission)),
                        () -> others.put(name, fromJson(document))));
        pathsByField.forEach((field, sorted) -> fields.put(field, List.copyOf(sorted)));
        fields.put("inlinePolicies", others);
    }

    private void addKey(XmlResponseElement listed) {
        String id = listed.text("AccessKeyId");
        XmlResponseElement key = listed.text("HasPolicy").equals("true")
                ? tenant.read("ListAccountAccessKeys", Map.of("AccessKeyId", id))
                        .find("member")
                : listed;
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("enabled", key.text("Status").equals("Active") ? UNSET : "false");
        fields.put("expires", key.text("Expires"));
        fields.put("label", key.text("Label"));
        fields.put("description", key.text("Description"));
        fields.put("policy", fromJson(key.decoded("PolicyDocument")));
        String user = key.text("UserName");
        User details = users.get(user);
        if (details != null && details.getClientId().equals(id)) {
            keysOf(user).putFirst(id, withoutUnset(fields));
        } else {
            keysOf(user).putLast(id, withoutUnset(fields));
        }
    }

    static String field(FolderPermission.Level level) {
        return level.name().toLowerCase(Locale.ROOT);
    }

    static String pathOf(FolderPermission permission) {
        return permission.bucket() + (permission.prefix().isEmpty() ? "" : "/" + permission.prefix());
    }

    static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    static String session(Duration duration) {
        return duration.equals(DEFAULT_SESSION) ? UNSET : HumanDurationFormat.format(duration);
    }
}
