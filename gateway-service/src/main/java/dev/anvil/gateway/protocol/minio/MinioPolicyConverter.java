package dev.anvil.gateway.protocol.minio;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Converts policies of MinIO, whose statements about its administration and its key server need no resource. */
final class MinioPolicyConverter {
    private MinioPolicyConverter() {}

    /** Returns the document without white space, which would count towards the maximum size. IAM validates it. */
    static String toIam(JsonNode policy) {
        JsonNode converted = policy.deepCopy();
        for (JsonNode element : elements(converted.path("Statement"))) {
            if (element instanceof ObjectNode statement
                    && !statement.has("NotResource")
                    && isForAllResources(statement)) {
                statement.putArray("Resource").add("*");
            }
        }
        return converted.toString();
    }

    /** MinIO ignores the resources of these statements, so a denial must apply whatever it names. */
    private static boolean isForAllResources(ObjectNode statement) {
        List<JsonNode> actions = elements(statement.path("Action"));
        boolean administers = !actions.isEmpty()
                && actions.stream()
                        .map(action -> action.isString() ? action.asString() : "")
                        .allMatch(action -> action.startsWith("admin:") || action.startsWith("kms:"));
        return administers
                && (elements(statement.path("Resource")).isEmpty()
                        || (statement.path("Effect") instanceof StringNode effect
                                && effect.asString().equals("Deny")));
    }

    private static List<JsonNode> elements(JsonNode value) {
        if (value.isMissingNode() || value.isNull()) {
            return List.of();
        }
        return value.isArray() ? List.copyOf(value.values()) : List.of(value);
    }
}
