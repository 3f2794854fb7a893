package dev.anvil.gateway.protocol.minio;

import static dev.anvil.gateway.protocol.minio.MinioAdminCall.text;

import dev.anvil.s3.xml.XmlElement;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Managed policies, which MinIO identifies by their names only, and the users and groups that have them. */
final class PolicyOperations {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String PREDEFINED = "arn:aws:iam::aws:policy/";

    private PolicyOperations() {}

    /** The users and groups that a policy is attached to. */
    record PolicyMapping(String policy, List<String> users, List<String> groups) {}

    record GroupPolicies(String group, List<String> policies) {}

    record UserMapping(String user, List<String> policies, List<GroupPolicies> memberOfMappings) {}

    record Mappings(
            Instant timestamp,
            List<UserMapping> userMappings,
            List<GroupPolicies> groupMappings,
            List<PolicyMapping> policyMappings) {}

    record Attachment(
            @Nullable List<String> policies,
            @Nullable String user,
            @Nullable String group) {}

    /** Creates a policy, or replaces its document. */
    static void add(MinioAdminCall call) {
        String name = call.required("name");
        String document = MinioPolicyConverter.toIam(call.body(JsonNode.class));
        XmlElement existing = all(call).get(name);
        if (existing == null) {
            call.execute(
                    "CreatePolicy",
                    Map.of("PolicyName", name, "Path", UserOperations.PATH, "PolicyDocument", document));
            return;
        }
        String arn = requireOwn(existing);
        deleteFormerVersions(call, arn);
        call.execute(
                "CreatePolicyVersion", Map.of("PolicyArn", arn, "PolicyDocument", document, "SetAsDefault", "true"));
    }

    /** Succeeds for a policy that does not exist, as in MinIO. */
    static void remove(MinioAdminCall call) {
        XmlElement policy = all(call).get(call.required("name"));
        if (policy == null) {
            return;
        }
        String arn = requireOwn(policy);
        if (!text(policy, "AttachmentCount").equals("0")) {
            throw new MinioAdminException(
                    400, "XMinioIAMPolicyInUse", "The policy is attached to users, groups or roles.");
        }
        deleteFormerVersions(call, arn);
        call.execute("DeletePolicy", Map.of("PolicyArn", arn));
    }

    private static String requireOwn(XmlElement policy) {
        String arn = text(policy, "Arn");
        if (arn.startsWith(PREDEFINED)) {
            throw new MinioAdminException(
                    400, "XMinioIAMActionNotAllowed", "Predefined policies cannot be changed or removed.");
        }
        return arn;
    }

    private static void deleteFormerVersions(MinioAdminCall call, String arn) {
        call.list("ListPolicyVersions", "Versions", Map.of("PolicyArn", arn)).forEach(version -> {
            if (!text(version, "IsDefaultVersion").equals("true")) {
                call.execute("DeletePolicyVersion", Map.of("PolicyArn", arn, "VersionId", text(version, "VersionId")));
            }
        });
    }

    static Object info(MinioAdminCall call) {
        XmlElement policy = require(all(call), call.required("name"));
        JsonNode document = document(call, policy);
        // The second version of this operation.
        return call.optional("v").isEmpty()
                ? document
                : JSON.createObjectNode()
                        .put("PolicyName", text(policy, "PolicyName"))
                        .put("CreateDate", text(policy, "CreateDate"))
                        .put("UpdateDate", text(policy, "UpdateDate"))
                        .set("Policy", document);
    }

    static Map<String, JsonNode> list(MinioAdminCall call) {
        Map<String, JsonNode> documents = new TreeMap<>();
        all(call).forEach((name, policy) -> documents.put(name, document(call, policy)));
        return documents;
    }

    private static JsonNode document(MinioAdminCall call, XmlElement policy) {
        return call.execute(
                        "GetPolicyVersion",
                        Map.of("PolicyArn", text(policy, "Arn"), "VersionId", text(policy, "DefaultVersionId")))
                .child("PolicyVersion")
                .map(version -> decode(text(version, "Document")))
                .orElseThrow();
    }

    /** Parses a document from a response of IAM, where it is percent-encoded. */
    static JsonNode decode(String document) {
        return JSON.readTree(URLDecoder.decode(document, StandardCharsets.UTF_8));
    }

    /** Returns all policies of the account by their names, including the predefined ones. */
    private static Map<String, XmlElement> all(MinioAdminCall call) {
        Map<String, XmlElement> policies = new LinkedHashMap<>();
        call.list("ListPolicies", "Policies", Map.of())
                .forEach(policy -> policies.merge(
                        text(policy, "PolicyName"),
                        policy,
                        // An import copies a predefined policy that was changed in MinIO, under the same name.
                        (first, second) -> text(first, "Arn").startsWith(PREDEFINED) ? second : first));
        return policies;
    }

    private static XmlElement require(Map<String, XmlElement> policies, String name) {
        XmlElement policy = policies.get(name);
        if (policy == null) {
            throw MinioAdminException.noSuchPolicy(name);
        }
        return policy;
    }

    /** Returns the names of the policies that are attached to a user or group. */
    static List<String> attached(MinioAdminCall call, String kind, String name) {
        return call.list("ListAttached" + kind + "Policies", "AttachedPolicies", Map.of(kind + "Name", name))
                .map(policy -> text(policy, "PolicyName"))
                .toList();
    }

    static Map<String, Object> attach(MinioAdminCall call) {
        Attachment attachment = call.encryptedBody(Attachment.class);
        return result(call, "policiesAttached", change(call, "Attach", attachment));
    }

    static Map<String, Object> detach(MinioAdminCall call) {
        Attachment attachment = call.encryptedBody(Attachment.class);
        return result(call, "policiesDetached", change(call, "Detach", attachment));
    }

    private static Map<String, Object> result(MinioAdminCall call, String field, List<String> changed) {
        if (changed.isEmpty()) {
            throw new MinioAdminException(
                    400, "XMinioAdminPolicyChangeAlreadyApplied", "The policies are already as requested.");
        }
        return Map.of(field, changed, "updatedAt", call.received().toString());
    }

    /** Replaces the policies of a user or group. Older clients use this operation. */
    static void set(MinioAdminCall call) {
        String name = call.required("userOrGroup");
        boolean isGroup = call.optional("isGroup").orElse("").equals("true");
        List<String> wanted = Arrays.stream(
                        call.optional("policyName").orElse("").split(",", -1))
                .map(String::strip)
                .filter(policy -> !policy.isEmpty())
                .toList();
        List<String> unwanted = new ArrayList<>(attached(call, kind(isGroup), name));
        unwanted.removeAll(wanted);
        change(call, "Attach", new Attachment(wanted, isGroup ? null : name, isGroup ? name : null));
        change(call, "Detach", new Attachment(unwanted, isGroup ? null : name, isGroup ? name : null));
    }

    private static String kind(boolean isGroup) {
        return isGroup ? "Group" : "User";
    }

    /** Returns the names of the policies that were not attached or detached before. */
    private static List<String> change(MinioAdminCall call, String action, Attachment attachment) {
        boolean isGroup = attachment.group() != null && !attachment.group().isEmpty();
        String name = isGroup ? attachment.group() : attachment.user();
        if (name == null || name.isEmpty() || attachment.policies() == null) {
            throw MinioAdminException.invalid("The request must name policies, and a user or a group.");
        }
        Map<String, XmlElement> policies = all(call);
        List<String> before = attached(call, kind(isGroup), name);
        Map<String, String> changed = new LinkedHashMap<>();
        for (String policy : attachment.policies()) {
            String arn = text(require(policies, policy), "Arn");
            if (before.contains(policy) != action.equals("Attach")) {
                changed.put(policy, arn);
            }
        }
        for (String arn : changed.values()) {
            call.execute(action + kind(isGroup) + "Policy", Map.of(kind(isGroup) + "Name", name, "PolicyArn", arn));
        }
        return List.copyOf(changed.keySet());
    }

    /** Returns the mappings of the given users, groups and policies, or of all policies. */
    static Mappings entities(MinioAdminCall call) {
        List<String> users = call.all("user");
        List<String> groups = call.all("group");
        List<String> names = call.all("policy");
        return new Mappings(
                call.received(),
                users.stream().map(user -> userMapping(call, user)).toList(),
                groups.stream().map(group -> groupMapping(call, group)).toList(),
                users.isEmpty() && groups.isEmpty() || !names.isEmpty()
                        ? mappings(call).stream()
                                .filter(mapping -> names.isEmpty() || names.contains(mapping.policy()))
                                .toList()
                        : List.of());
    }

    private static UserMapping userMapping(MinioAdminCall call, String user) {
        return new UserMapping(
                user,
                attached(call, "User", user),
                call.list("ListGroupsForUser", "Groups", Map.of("UserName", user))
                        .map(group -> groupMapping(call, text(group, "GroupName")))
                        .toList());
    }

    private static GroupPolicies groupMapping(MinioAdminCall call, String group) {
        return new GroupPolicies(group, attached(call, "Group", group));
    }

    /** Returns all policies that are attached to users or groups. */
    static List<PolicyMapping> mappings(MinioAdminCall call) {
        List<PolicyMapping> mappings = new ArrayList<>();
        call.list("ListPolicies", "Policies", Map.of("OnlyAttached", "true")).forEach(policy -> {
            Map<String, String> arn = Map.of("PolicyArn", text(policy, "Arn"));
            mappings.add(new PolicyMapping(
                    text(policy, "PolicyName"),
                    names(call.list("ListEntitiesForPolicy", "PolicyUsers", arn), "UserName"),
                    names(call.list("ListEntitiesForPolicy", "PolicyGroups", arn), "GroupName")));
        });
        return mappings;
    }

    private static List<String> names(Stream<XmlElement> entities, String element) {
        return entities.map(entity -> text(entity, element)).toList();
    }
}
