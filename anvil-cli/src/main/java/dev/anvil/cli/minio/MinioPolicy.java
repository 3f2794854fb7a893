package dev.anvil.cli.minio;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.anvil.client.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A policy of MinIO without the actions of its administration API and its key server, which Anvil does not have.
 * Denials remain, because they keep users from managing their own access keys.
 *
 * @param leftOut these actions
 * @param unsupported the parts that would have another meaning in Anvil, so that the policy must not be used
 */
record MinioPolicy(JsonObject content, Set<String> leftOut, Set<String> unsupported) {
    /** A policy that allows nothing. */
    static final String NOTHING =
            "{\"Version\":\"2012-10-17\",\"Statement\":[{\"Effect\":\"Deny\",\"Action\":\"*\",\"Resource\":\"*\"}]}";

    private static final List<String> ADMINISTRATION = List.of("admin:", "kms:");

    /** The actions of MinIO's own policies that exist in every account of Anvil. Operators can change them in MinIO. */
    private static final Map<String, Set<String>> PREDEFINED = Map.of(
            "consoleAdmin", Set.of("admin:*", "kms:*", "s3:*"),
            "readonly", Set.of("s3:GetBucketLocation", "s3:GetObject"),
            "readwrite", Set.of("s3:*"),
            "writeonly", Set.of("s3:PutObject"));

    /** MinIO checks these actions also for requests that have other actions in Anvil, which a denial has to include. */
    private static final Map<String, String> IMPLIED = Map.of(
            "s3:GetObject", "s3:GetObjectVersion",
            "s3:GetObjectVersion", "s3:GetObject",
            "s3:DeleteObject", "s3:DeleteObjectVersion",
            "s3:GetObjectTagging", "s3:GetObjectVersionTagging",
            "s3:PutObjectTagging", "s3:PutObjectVersionTagging",
            "s3:DeleteObjectTagging", "s3:DeleteObjectVersionTagging",
            "s3:PutBucketPolicy", "s3:PutBucketAcl");

    /** The condition keys and variables that have the same values in both stores. */
    private static final Pattern SAME_KEYS = Pattern.compile(
            "aws:(SourceIp|SecureTransport|Referer|UserAgent|CurrentTime|EpochTime|PrincipalType|username)"
                    + "|s3:(prefix|delimiter|max-keys|VersionId|authType|signatureversion)"
                    + "|s3:(x-amz-|object-lock-|ExistingObjectTag/|RequestObjectTag).*"
                    + "|svc:DurationSeconds|(jwt|ldap):.*|[*?$]",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]*)}");
    private static final String ALL_BUCKETS = "arn:aws:s3:::*";

    /**
     * Returns whether Anvil's policy with this name can take the place of MinIO's.
     *
     * @param document null if MinIO has not exported it
     */
    static boolean isPredefined(String name, @Nullable String document) {
        if (document == null || !PREDEFINED.containsKey(name)) {
            return PREDEFINED.containsKey(name);
        }
        Set<String> allowed = new TreeSet<>();
        for (JsonElement element : list(Json.parseObject(document).get("Statement"))) {
            JsonObject statement = element.getAsJsonObject();
            List<JsonElement> actions = list(statement.get("Action"));
            boolean everywhere = list(statement.get("Resource")).contains(new JsonPrimitive(ALL_BUCKETS))
                    || (!statement.has("Resource") && actions.stream().allMatch(MinioPolicy::administers));
            if (!everywhere
                    || denies(statement)
                    || !Set.of("Sid", "Effect", "Action", "Resource").containsAll(statement.keySet())) {
                return false;
            }
            actions.forEach(action -> allowed.add(action.getAsString()));
        }
        return allowed.equals(PREDEFINED.get(name));
    }

    static MinioPolicy of(String document) {
        // The id of a user is its name in MinIO.
        JsonObject policy = Json.parseObject(document.replace("${aws:userid}", "${aws:username}"));
        Set<String> unsupported = new TreeSet<>();
        Set<String> leftOut = new TreeSet<>();
        JsonArray statements = new JsonArray();
        for (JsonElement element : list(policy.get("Statement"))) {
            JsonObject statement = element.getAsJsonObject();
            List<JsonElement> actions = list(statement.get("Action"));
            keysOf(statement).filter(SAME_KEYS.asMatchPredicate().negate()).forEach(unsupported::add);
            addImplied(statement, denies(statement) ? "Action" : "NotAction");
            if (denies(statement)) {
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
            if (reachesIam(statement)) {
                unsupported.add("a permission that is limited to S3 neither by its actions nor by its resources");
            }
            if (!kept.isEmpty() || !statement.has("Action")) {
                statements.add(statement);
            }
        }
        policy.add("Statement", statements);
        return new MinioPolicy(policy, leftOut, unsupported);
    }

    private static boolean denies(JsonObject statement) {
        return new JsonPrimitive("Deny").equals(statement.get("Effect"));
    }

    private static Stream<String> keysOf(JsonObject statement) {
        return Stream.concat(
                list(statement.get("Condition")).stream()
                        .flatMap(operators -> operators.getAsJsonObject().asMap().values().stream())
                        .flatMap(keys -> keys.getAsJsonObject().keySet().stream()),
                VARIABLE.matcher(statement.toString()).results().map(variable -> variable.group(1)));
    }

    private static void addImplied(JsonObject statement, String element) {
        List<String> patterns = texts(statement, element);
        IMPLIED.entrySet().stream()
                .filter(entry -> matches(patterns, entry.getKey()))
                .map(Map.Entry::getValue)
                .filter(action -> !matches(patterns, action))
                .sorted()
                .forEach(action -> {
                    JsonArray actions = new JsonArray();
                    texts(statement, element).forEach(actions::add);
                    actions.add(action);
                    statement.add(element, actions);
                });
    }

    private static boolean matches(List<String> patterns, String action) {
        return patterns.stream()
                .anyMatch(pattern -> action.matches(
                        Pattern.quote(pattern).replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q")));
    }

    private static boolean reachesIam(JsonObject statement) {
        return (statement.has("NotAction")
                        || texts(statement, "Action").stream().anyMatch(action -> action.startsWith("*")))
                && (statement.has("NotResource")
                        || texts(statement, "Resource").stream().anyMatch(arn -> arn.startsWith("*")));
    }

    /** Returns whether the policy denies a part of MinIO's administration. Such denials do not limit IAM. */
    boolean deniesAdministration() {
        return list(content.get("Statement")).stream()
                .map(JsonElement::getAsJsonObject)
                .filter(MinioPolicy::denies)
                .flatMap(statement -> texts(statement, "Action").stream())
                .anyMatch(action -> action.startsWith("admin:"));
    }

    private static List<String> texts(JsonObject statement, String element) {
        return list(statement.get(element)).stream()
                .map(JsonElement::getAsString)
                .toList();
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
