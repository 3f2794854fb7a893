package dev.anvil.cli.minio;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.anvil.client.Json;
import dev.anvil.model.CommandFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The users, groups, policies and access keys of MinIO, as exported by its administration API.
 *
 * @param policies the documents by the names of the policies
 */
record MinioIdentities(
        Map<String, String> policies, List<User> users, List<Group> groups, List<ServiceAccount> serviceAccounts) {
    /** @param policies the names of the attached policies */
    record User(String name, String secret, boolean enabled, List<String> policies) {}

    record Group(String name, boolean enabled, List<String> members, List<String> policies) {}

    /**
     * An access key with the permissions of its parent.
     *
     * @param label the name that people see
     * @param policy the document of a policy that limits these permissions
     */
    record ServiceAccount(
            String accessKey,
            String secret,
            String parent,
            boolean enabled,
            String label,
            String description,
            Optional<String> policy,
            Optional<Instant> expires) {}

    private static final String FOLDER = "iam-assets/";

    /** Returns whether this is one of MinIO's own policies, unchanged, and Anvil has it too. */
    boolean isPredefined(String policy) {
        return MinioPolicy.isPredefined(policy, policies.get(policy));
    }

    /** Returns whether a policy exists, and concerns more than the administration of MinIO. */
    boolean hasEffect(String policy) {
        String document = policies.get(policy);
        return document == null
                ? isPredefined(policy)
                : !MinioPolicy.of(document).isEmpty();
    }

    /** @param export a zip file */
    static MinioIdentities read(byte[] export) throws IOException {
        Map<String, Map<String, JsonObject>> files = new HashMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(export))) {
            InputStream content = S3Store.limited(zip);
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().startsWith(FOLDER)) {
                    files.put(entry.getName().substring(FOLDER.length()), entries(content.readAllBytes()));
                }
            }
        }
        if (!files.containsKey("users.json")) {
            throw new CommandFailure("MinIO has sent no users: is the address that of MinIO?");
        }
        return new MinioIdentities(
                documents(files.getOrDefault("policies.json", Map.of())),
                users(files.getOrDefault("users.json", Map.of()), files.getOrDefault("user_mappings.json", Map.of())),
                groups(
                        files.getOrDefault("groups.json", Map.of()),
                        files.getOrDefault("group_mappings.json", Map.of())),
                serviceAccounts(files.getOrDefault("svcaccts.json", Map.of())));
    }

    /** Returns the objects in a file by their names. */
    private static Map<String, JsonObject> entries(byte[] json) {
        Map<String, JsonObject> entries = new TreeMap<>();
        Json.parseObject(new String(json, StandardCharsets.UTF_8))
                .asMap()
                .forEach((key, value) -> entries.put(key, value.getAsJsonObject()));
        return entries;
    }

    private static Map<String, String> documents(Map<String, JsonObject> policies) {
        Map<String, String> documents = new TreeMap<>();
        policies.forEach((name, document) -> documents.put(name, document.toString()));
        return documents;
    }

    private static List<User> users(Map<String, JsonObject> users, Map<String, JsonObject> mappings) {
        List<User> all = new ArrayList<>();
        users.forEach((name, user) -> all.add(new User(
                name, text(user, "secretKey"), text(user, "status").equals("enabled"), policies(mappings.get(name)))));
        return all;
    }

    private static List<Group> groups(Map<String, JsonObject> groups, Map<String, JsonObject> mappings) {
        List<Group> all = new ArrayList<>();
        groups.forEach((name, group) -> all.add(new Group(
                name,
                text(group, "status").equals("enabled"),
                group.getAsJsonArray("members").asList().stream()
                        .map(JsonElement::getAsString)
                        .toList(),
                policies(mappings.get(name)))));
        return all;
    }

    private static List<String> policies(@Nullable JsonObject mapping) {
        return mapping == null
                ? List.of()
                : Arrays.stream(text(mapping, "policy").split(",", -1))
                        .filter(name -> !name.isBlank())
                        .toList();
    }

    private static List<ServiceAccount> serviceAccounts(Map<String, JsonObject> accounts) {
        List<ServiceAccount> all = new ArrayList<>();
        accounts.forEach((accessKey, account) -> all.add(new ServiceAccount(
                accessKey,
                text(account, "secretKey"),
                text(account, "parent"),
                text(account, "status").equals("on"),
                text(account, "name"),
                text(account, "description"),
                Optional.ofNullable(account.get("sessionPolicy"))
                        .filter(JsonElement::isJsonObject)
                        .map(JsonElement::toString),
                // The beginning of 1970 stands for never.
                Optional.of(text(account, "expiration"))
                        .filter(time -> !time.isEmpty())
                        .map(Instant::parse)
                        .filter(time -> time.isAfter(Instant.EPOCH)))));
        return all;
    }

    private static String text(JsonObject object, String name) {
        JsonElement value = object.get(name);
        return value == null || value.isJsonNull() ? "" : value.getAsString();
    }
}
