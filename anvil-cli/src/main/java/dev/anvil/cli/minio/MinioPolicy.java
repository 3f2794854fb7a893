package dev.anvil.cli.minio;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.anvil.client.Json;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * A policy of MinIO without the actions of its administration API and its key server, which Anvil does not have.
 * Denials remain, because they keep users from managing their own access keys.
 *
 * @param leftOut these actions
 */
record MinioPolicy(JsonObject content, Set<String> leftOut) {
    /** A policy that allows nothing. */
    static final String NOTHING =
            "{\"Version\":\"2012-10-17\",\"Statement\":[{\"Effect\":\"Deny\",\"Action\":\"*\",\"Resource\":\"*\"}]}";

    private static final List<String> ADMINISTRATION = List.of("admin:", "kms:");

    static MinioPolicy of(String document) {
        JsonObject policy = Json.parseObject(document);
        Set<String> leftOut = new TreeSet<>();
        JsonArray statements = new JsonArray();
        for (JsonElement element : list(policy.get("Statement"))) {
            JsonObject statement = element.getAsJsonObject();
            List<JsonElement> actions = list(statement.get("Action"));
            if (new JsonPrimitive("Deny").equals(statement.get("Effect"))) {
                if (!actions.isEmpty() && actions.stream().allMatch(MinioPolicy::administers)) {
                    // MinIO ignores the resources of such statements.
                    statement.remove("NotResource");
                    statement.addProperty("Resource", "*");
                }
                statements.add(statement);
                continue;
            }
            JsonArray kept = new JsonArray();
            for (JsonElement action : actions) {
                if (administers(action)) {
                    leftOut.add(action.getAsString());
                } else {
                    kept.add(action);
                }
            }
            if (!kept.isEmpty()) {
                statement.add("Action", kept);
            }
            if (!kept.isEmpty() || !statement.has("Action")) {
                statements.add(statement);
            }
        }
        policy.add("Statement", statements);
        return new MinioPolicy(policy, leftOut);
    }

    private static boolean administers(JsonElement action) {
        return ADMINISTRATION.stream().anyMatch(action.getAsString().toLowerCase(Locale.ROOT)::startsWith);
    }

    private static List<JsonElement> list(JsonElement value) {
        return switch (value) {
            case null -> List.of();
            case JsonArray array -> array.asList();
            default -> List.of(value);
        };
    }

    boolean isEmpty() {
        return content.getAsJsonArray("Statement").isEmpty();
    }

    String document() {
        return content.toString();
    }
}
