package dev.anvil.gateway.protocol.minio;

import static dev.anvil.gateway.protocol.minio.MinioAdminCall.text;

import dev.anvil.s3.xml.XmlElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Users. The name of a user of MinIO is also its access key id. */
final class UserOperations {
    /** The path of new users, groups and policies, which an import from MinIO uses as well. */
    static final String PATH = "/minio/";

    private static final String ENABLED = "enabled";

    private UserOperations() {}

    record UserInfo(String policyName, String status, List<String> memberOf) {}

    record NewUser(@Nullable String secretKey, @Nullable String status) {}

    /** Creates a user, or changes the secret and the status of an existing one. */
    static void add(MinioAdminCall call) {
        String name = call.required("accessKey");
        NewUser body = call.encryptedBody(NewUser.class);
        Optional<XmlElement> existing = call.find("GetUser", Map.of("UserName", name));
        existing.map(result -> result.child("User")
                        .flatMap(user -> user.text("UserName"))
                        .orElse(""))
                .filter(other -> !other.equals(name))
                .ifPresent(other -> {
                    throw MinioAdminException.invalid("The user " + other
                            + " exists, and names do not distinguish between upper and lower case.");
                });
        Map<String, String> key = new HashMap<>(Map.of("UserName", name, "AccessKeyId", name));
        if (existing.isEmpty() || body.secretKey() != null && !body.secretKey().isEmpty()) {
            // An empty secret is refused.
            key.put("SecretAccessKey", body.secretKey() == null ? "" : body.secretKey());
        }
        if (body.status() != null && !body.status().isEmpty()) {
            key.put("Status", iamStatus(body.status()));
        }
        if (existing.isEmpty()) {
            call.execute("CreateUser", Map.of("UserName", name, "Path", PATH));
        }
        try {
            call.execute("ImportAccessKey", key);
        } catch (RuntimeException e) {
            if (existing.isEmpty()) {
                call.execute("RemoveUser", Map.of("UserName", name));
            }
            throw e;
        }
    }

    static void remove(MinioAdminCall call) {
        String name = call.required("accessKey");
        requireOther(call, name);
        call.execute("RemoveUser", Map.of("UserName", name));
    }

    static void setStatus(MinioAdminCall call) {
        String name = call.required("accessKey");
        requireOther(call, name);
        call.execute("SetUserStatus", Map.of("UserName", name, "Status", iamStatus(call.required("status"))));
    }

    private static void requireOther(MinioAdminCall call, String name) {
        if (name.equalsIgnoreCase(call.caller().name())
                || name.equals(call.caller().accessKeyId())) {
            throw new MinioAdminException(
                    403, "XMinioIAMActionNotAllowed", "Administrators cannot remove or disable themselves.");
        }
    }

    private static String iamStatus(String status) {
        return switch (status) {
            case ENABLED -> "Active";
            case "disabled" -> "Inactive";
            default -> throw MinioAdminException.invalid("The status must be enabled or disabled.");
        };
    }

    static UserInfo info(MinioAdminCall call) {
        String name = call.required("accessKey");
        Map<String, String> user = Map.of("UserName", name);
        call.execute("GetUser", user);
        return new UserInfo(
                String.join(",", PolicyOperations.attached(call, "User", name)),
                status(call.list("ListAccountAccessKeys", "AccessKeys", user)),
                call.list("ListGroupsForUser", "Groups", user)
                        .map(group -> text(group, "GroupName"))
                        .toList());
    }

    /** A user has no status in IAM, only its access keys have. */
    private static String status(Stream<XmlElement> keys) {
        return keys.anyMatch(key -> text(key, "Status").equals("Active")) ? ENABLED : "disabled";
    }

    /** The number of requests to the catalogue depends on the number of policies and groups, not of users. */
    static Map<String, UserInfo> list(MinioAdminCall call) {
        Set<String> enabled = new HashSet<>();
        call.list("ListAccountAccessKeys", "AccessKeys", Map.of()).forEach(key -> {
            if (text(key, "Status").equals("Active")) {
                enabled.add(text(key, "UserName"));
            }
        });
        Map<String, List<String>> policiesOfUsers = new HashMap<>();
        for (PolicyOperations.PolicyMapping mapping : PolicyOperations.mappings(call)) {
            mapping.users()
                    .forEach(user -> policiesOfUsers
                            .computeIfAbsent(user, _ -> new ArrayList<>())
                            .add(mapping.policy()));
        }
        Map<String, List<String>> groupsOfUsers = new HashMap<>();
        for (String group : GroupOperations.list(call)) {
            GroupOperations.members(call, group)
                    .forEach(user -> groupsOfUsers
                            .computeIfAbsent(user, _ -> new ArrayList<>())
                            .add(group));
        }
        Map<String, UserInfo> users = new TreeMap<>();
        call.list("ListUsers", "Users", Map.of()).forEach(user -> {
            String name = text(user, "UserName");
            users.put(
                    name,
                    new UserInfo(
                            String.join(",", policiesOfUsers.getOrDefault(name, List.of())),
                            enabled.contains(name) ? ENABLED : "disabled",
                            groupsOfUsers.getOrDefault(name, List.of())));
        });
        return users;
    }
}
