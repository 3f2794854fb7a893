package dev.anvil.client;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.anvil.model.ShortPolicy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/** Writes a policy of allowing statements. */
public final class AllowPolicyBuilder {
    public static final String ARN = "arn:aws:s3:::";
    private static final int MAX_NAME_CHARACTERS = 100;

    private final JsonArray statements = new JsonArray();

    /** Returns a name for a policy that no other description has. */
    public static String name(String description) {
        String words =
                description.replace("*", "all").replaceAll("[^A-Za-z0-9]+", "-").replaceAll("-$", "");
        String hash = UUID.nameUUIDFromBytes(description.getBytes(StandardCharsets.UTF_8))
                .toString();
        return words.substring(0, Math.min(words.length(), MAX_NAME_CHARACTERS)) + "-" + hash.substring(0, 8);
    }

    /** Returns a pattern for all texts that begin with this one. */
    public static String startingWith(String text) {
        return ShortPolicy.literal(text) + "*";
    }

    public AllowPolicyBuilder allow(List<String> actions, String resource) {
        JsonArray names = new JsonArray();
        actions.forEach(names::add);
        JsonObject statement = object("Effect", "Allow");
        statement.add("Action", names);
        statement.addProperty("Resource", resource);
        statements.add(statement);
        return this;
    }

    /** Limits the last statement to listings with some prefixes. */
    public AllowPolicyBuilder ifPrefix(String operator, String pattern) {
        JsonObject condition = new JsonObject();
        condition.add(operator, object("s3:prefix", pattern));
        statements.asList().getLast().getAsJsonObject().add("Condition", condition);
        return this;
    }

    /** Returns the JSON without spaces, because the size of a user's policies is limited. */
    public String document() {
        JsonObject policy = object("Version", "2012-10-17");
        policy.add("Statement", statements);
        return policy.toString();
    }

    private static JsonObject object(String field, String value) {
        JsonObject object = new JsonObject();
        object.addProperty(field, value);
        return object;
    }
}
