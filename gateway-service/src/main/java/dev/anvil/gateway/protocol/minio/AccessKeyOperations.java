package dev.anvil.gateway.protocol.minio;

import static dev.anvil.gateway.protocol.minio.MinioAdminCall.text;

import dev.anvil.s3.xml.XmlElement;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Further access keys of users, which MinIO calls service accounts. A policy can limit them, and they can expire.
 *
 * <p>The key with the name of its user belongs to the user itself, so these operations do not find it. The same applies
 * to the key of the caller, because the root user of MinIO is not listed either.
 *
 * <p>Users that are not administrators create, list and remove their own keys, with actions that cannot reach others.
 */
final class AccessKeyOperations {
    private static final String ACTIVE = "on";

    private AccessKeyOperations() {}

    record Credentials(
            String accessKey, String secretKey, @Nullable String expiration) {}

    record Created(Credentials credentials) {}

    record KeySummary(
            String parentUser,
            String accountStatus,
            boolean impliedPolicy,
            String accessKey,
            @Nullable String name,
            @Nullable String description,
            String expiration) {}

    record UserKeys(List<KeySummary> serviceAccounts) {}

    record NewKey(
            @Nullable JsonNode policy,
            @Nullable String targetUser,
            @Nullable String accessKey,
            @Nullable String secretKey,
            @Nullable String name,
            @Nullable String description,
            @Nullable String expiration) {}

    /** Omitted values do not change. */
    record KeyChange(
            @Nullable JsonNode newPolicy,
            @Nullable String newSecretKey,
            @Nullable String newStatus,
            @Nullable String newName,
            @Nullable String newDescription,
            @Nullable String newExpiration) {}

    static Created add(MinioAdminCall call) {
        if (!call.isAdministrator()) {
            call.requireNotDenied("iam:CreateAccessKey");
            call.requireNotDenied("admin:CreateServiceAccount");
        }
        NewKey key = call.encryptedBody(NewKey.class);
        Map<String, String> parameters =
                owner(call, Optional.ofNullable(key.targetUser()).orElse(""));
        if (key.accessKey() != null && !key.accessKey().isEmpty()) {
            // The action of administrators would change an existing key.
            if (call.isAdministrator()
                    && listKeys(call, Map.of("AccessKeyId", key.accessKey()))
                            .findAny()
                            .isPresent()) {
                throw new MinioAdminException(
                        400, "XMinioIAMServiceAccountNotAllowed", "The access key " + key.accessKey() + " exists.");
            }
            parameters.put("AccessKeyId", key.accessKey());
        }
        putUnlessEmpty(parameters, "SecretAccessKey", key.secretKey());
        putLimits(parameters, key.policy(), key.name(), key.description(), key.expiration());
        if (!call.isAdministrator()) {
            parameters.put("CreatorAccessKeyId", call.caller().accessKeyId());
        }
        XmlElement created =
                call.execute(call.isAdministrator() ? "ImportAccessKey" : "CreateOwnAccessKey", parameters);
        return new Created(new Credentials(
                text(created, "AccessKeyId"),
                created.text("SecretAccessKey").orElseGet(() -> parameters.getOrDefault("SecretAccessKey", "")),
                created.text("Expires")
                        .or(() -> Optional.ofNullable(parameters.get("Expires")))
                        .filter(time -> !time.isEmpty())
                        .orElse(null)));
    }

    static void change(MinioAdminCall call) {
        XmlElement key = find(call);
        KeyChange change = call.encryptedBody(KeyChange.class);
        Map<String, String> parameters = owner(call, text(key, "UserName"));
        parameters.put("AccessKeyId", text(key, "AccessKeyId"));
        putUnlessEmpty(parameters, "SecretAccessKey", change.newSecretKey());
        if (change.newStatus() != null && !change.newStatus().isEmpty()) {
            parameters.put(
                    "Status",
                    switch (change.newStatus()) {
                        case ACTIVE, "enabled" -> "Active";
                        case "off", "disabled" -> "Inactive";
                        default -> throw MinioAdminException.invalid("The status must be on or off.");
                    });
        }
        putLimits(parameters, change.newPolicy(), change.newName(), change.newDescription(), change.newExpiration());
        call.execute("ImportAccessKey", parameters);
    }

    private static void putLimits(
            Map<String, String> parameters,
            @Nullable JsonNode policy,
            @Nullable String name,
            @Nullable String description,
            @Nullable String expires) {
        putUnlessEmpty(parameters, "Label", name);
        putUnlessEmpty(parameters, "Description", description);
        if (policy != null && !policy.isNull()) {
            parameters.put("PolicyDocument", isBlank(policy) ? "" : MinioPolicyConverter.toIam(policy));
        }
        if (expires != null && !expires.isEmpty()) {
            try {
                // The beginning of 1970 stands for never, and so does that of the first year.
                Instant time = Instant.parse(expires).truncatedTo(ChronoUnit.SECONDS);
                parameters.put("Expires", time.isAfter(Instant.EPOCH) ? time.toString() : "");
            } catch (DateTimeParseException _) {
                throw MinioAdminException.invalid("The expiration is not a time.");
            }
        }
    }

    /**
     * Returns whether a policy stands for all permissions of the user. Only documents without any content do; others
     * are validated, because an error in a policy must not remove the limit.
     */
    private static boolean isBlank(JsonNode policy) {
        return policy.isObject() && policy.values().stream().allMatch(MinioAdminCall::isEmpty);
    }

    private static void putUnlessEmpty(Map<String, String> parameters, String name, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            parameters.put(name, value);
        }
    }

    /**
     * Returns the parameters that identify a user. Without a name, actions refer to the caller. A root user has no name
     * in IAM.
     */
    private static Map<String, String> owner(MinioAdminCall call, String user) {
        if (isCaller(call, user)) {
            return new HashMap<>();
        }
        if (!call.isAdministrator()) {
            throw MinioAdminException.notAnAdministrator();
        }
        return new HashMap<>(Map.of("UserName", user));
    }

    /** MinIO identifies users by their access keys. */
    private static boolean isCaller(MinioAdminCall call, String user) {
        return user.isEmpty()
                || user.equalsIgnoreCase(call.caller().name())
                || user.equals(call.caller().accessKeyId());
    }

    static void remove(MinioAdminCall call) {
        XmlElement key = find(call);
        Map<String, String> parameters = owner(call, text(key, "UserName"));
        parameters.put("AccessKeyId", text(key, "AccessKeyId"));
        call.execute(call.isAdministrator() ? "DeleteAccessKey" : "DeleteOwnAccessKey", parameters);
    }

    static Map<String, Object> info(MinioAdminCall call) {
        XmlElement key = find(call);
        Map<String, Object> info = new HashMap<>();
        info.put("accessKey", text(key, "AccessKeyId"));
        info.put("parentUser", text(key, "UserName"));
        info.put("accountStatus", status(key));
        info.put("impliedPolicy", !hasPolicy(key));
        info.put(
                "policy",
                key.text("PolicyDocument")
                        .map(document -> PolicyOperations.decode(document).toString())
                        .orElse("{}"));
        key.text("Label").ifPresent(name -> info.put("name", name));
        key.text("Description").ifPresent(description -> info.put("description", description));
        key.text("Expires").ifPresent(expires -> info.put("expiration", expires));
        info.put("userType", "Service Account");
        info.put("userProvider", "builtin");
        return info;
    }

    private static XmlElement find(MinioAdminCall call) {
        String id = call.required("accessKey");
        return listKeys(call, Map.of("AccessKeyId", id))
                .filter(key -> isServiceAccount(call, key))
                .findFirst()
                .orElseThrow(() -> MinioAdminException.noSuchAccessKey(id));
    }

    private static Stream<XmlElement> listKeys(MinioAdminCall call, Map<String, String> parameters) {
        return call.list(
                call.isAdministrator() ? "ListAccountAccessKeys" : "ListOwnAccessKeys", "AccessKeys", parameters);
    }

    private static boolean isServiceAccount(MinioAdminCall call, XmlElement key) {
        String id = text(key, "AccessKeyId");
        return !id.equals(text(key, "UserName")) && !id.equals(call.caller().accessKeyId());
    }

    static Map<String, List<KeySummary>> list(MinioAdminCall call) {
        return Map.of("accounts", keys(call, call.optional("user").orElse("")));
    }

    /** Lists the keys of the given users, of all users or of the caller. */
    static Map<String, UserKeys> listByUser(MinioAdminCall call) {
        String type = call.optional("listType").orElse("");
        if (type.equals("sts-only")) {
            throw MinioAdminException.notImplemented(
                    "Anvil does not store temporary credentials, so it cannot list them.");
        }
        boolean withKeys = !type.equals("users-only");
        Map<String, UserKeys> users = new TreeMap<>();
        if (call.optional("all").orElse("").equals("true")) {
            if (!call.isAdministrator()) {
                // After exactly this message, mc lists the keys of the caller.
                throw new MinioAdminException(403, "AccessDenied", "Access Denied.");
            }
            call.list("ListUsers", "Users", Map.of())
                    .forEach(user -> users.put(text(user, "UserName"), new UserKeys(new ArrayList<>())));
            if (withKeys) {
                listKeys(call, Map.of()).forEach(key -> {
                    if (isServiceAccount(call, key)) {
                        users.computeIfAbsent(text(key, "UserName"), _ -> new UserKeys(new ArrayList<>()))
                                .serviceAccounts()
                                .add(summary(key));
                    }
                });
            }
            return users;
        }
        List<String> names = call.all("users");
        if (names.size() > 1 && !call.isAdministrator()) {
            throw MinioAdminException.notAnAdministrator();
        }
        for (String user : names.isEmpty() ? List.of(call.caller().name()) : names) {
            // IAM must authorize other callers than administrators before the costly encryption of the response.
            List<KeySummary> keys = withKeys || !call.isAdministrator() ? keys(call, user) : List.of();
            users.put(user, new UserKeys(withKeys ? keys : List.of()));
        }
        return users;
    }

    private static List<KeySummary> keys(MinioAdminCall call, String user) {
        String name = owner(call, user).getOrDefault("UserName", call.caller().name());
        return listKeys(call, Map.of("UserName", name))
                .filter(key -> isServiceAccount(call, key))
                .map(AccessKeyOperations::summary)
                .toList();
    }

    private static KeySummary summary(XmlElement key) {
        return new KeySummary(
                text(key, "UserName"),
                status(key),
                !hasPolicy(key),
                text(key, "AccessKeyId"),
                key.text("Label").orElse(null),
                key.text("Description").orElse(null),
                key.text("Expires").orElse(Instant.EPOCH.toString()));
    }

    private static String status(XmlElement key) {
        return text(key, "Status").equals("Active") ? ACTIVE : "off";
    }

    private static boolean hasPolicy(XmlElement key) {
        return text(key, "HasPolicy").equals("true");
    }
}
