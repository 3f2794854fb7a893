package dev.anvil.console.iam;

import dev.anvil.model.AppPolicy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes a policy of allowing statements. */
final class AllowPolicyBuilder {
    static final String ARN = "arn:aws:s3:::";
    private static final int MAX_NAME_CHARACTERS = 100;

    private final ObjectNode policy = JsonMapper.shared().createObjectNode().put("Version", "2012-10-17");
    private final ArrayNode statements = policy.putArray("Statement");

    /** Returns a name for a policy that no other description has. */
    static String name(String description) {
        String words =
                description.replace("*", "all").replaceAll("[^A-Za-z0-9]+", "-").replaceAll("-$", "");
        String hash = UUID.nameUUIDFromBytes(description.getBytes(StandardCharsets.UTF_8))
                .toString();
        return words.substring(0, Math.min(words.length(), MAX_NAME_CHARACTERS)) + "-" + hash.substring(0, 8);
    }

    /** Returns a pattern for all texts that begin with this one. */
    static String startingWith(String text) {
        return AppPolicy.literal(text) + "*";
    }

    AllowPolicyBuilder allow(List<String> actions, String resource) {
        ObjectNode statement = statements.addObject().put("Effect", "Allow");
        actions.forEach(statement.putArray("Action")::add);
        statement.put("Resource", resource);
        return this;
    }

    /** Limits the last statement to listings with some prefixes. */
    AllowPolicyBuilder ifPrefix(String operator, String pattern) {
        statements
                .get(statements.size() - 1)
                .withObject("/Condition/" + operator)
                .put("s3:prefix", pattern);
        return this;
    }

    /** Returns the JSON without spaces, because the size of a user's policies is limited. */
    String document() {
        return policy.toString();
    }
}
