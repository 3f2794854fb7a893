package dev.anvil.console.iam;

import dev.anvil.client.AllowPolicyBuilder;
import dev.anvil.client.FolderPermission;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An inline policy in words.
 *
 * @param sentences one for each of the first statements; empty if the document is not known
 */
public record PolicyInWords(String name, List<String> sentences) {
    private static final int MAX_STATEMENTS = 4;
    private static final int MAX_ITEMS = 3;

    public PolicyInWords {
        sentences = List.copyOf(sentences);
    }

    static PolicyInWords of(String name, String document) {
        JsonNode policy = JsonMapper.shared().readTree(document);
        return new PolicyInWords(
                name,
                FolderPermission.recognise(document)
                        .map(permission -> List.of("May " + permission.text()))
                        .orElseGet(
                                () -> sentences(items(policy.path("Statement")).toList())));
    }

    private static List<String> sentences(List<JsonNode> statements) {
        Stream<String> first = statements.stream().limit(MAX_STATEMENTS).map(PolicyInWords::sentence);
        int omitted = statements.size() - MAX_STATEMENTS;
        return (omitted > 0 ? Stream.concat(first, Stream.of("And " + omitted + " more")) : first).toList();
    }

    private static String sentence(JsonNode statement) {
        String actions = list(statement, "Action");
        String resources = list(statement, "Resource");
        return (statement.path("Effect").asString("").equals("Deny") ? "Denies " : "Allows ")
                + actions
                + (resources.equals("everything") ? "" : " on " + resources)
                + (statement.has("Condition") ? ", with a condition" : "");
    }

    private static String list(JsonNode statement, String field) {
        boolean negated = !statement.has(field);
        List<String> items = items(statement.path(negated ? "Not" + field : field))
                .map(item -> item.asString(""))
                .map(item -> switch (item) {
                    case "*" -> "everything";
                    case AllowPolicyBuilder.ARN + "*" -> "all buckets";
                    case AllowPolicyBuilder.ARN + "${*}" -> "the account";
                    default -> item.replace(AllowPolicyBuilder.ARN, "");
                })
                .toList();
        return (negated ? "everything except " : "")
                + String.join(", ", items.subList(0, Math.min(items.size(), MAX_ITEMS)))
                + (items.size() > MAX_ITEMS ? " and " + (items.size() - MAX_ITEMS) + " more" : "");
    }

    private static Stream<JsonNode> items(JsonNode node) {
        return node.isArray() ? node.valueStream() : Stream.of(node);
    }
}
