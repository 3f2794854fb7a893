package dev.anvil.policy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parses policies. Unknown elements are refused, because ignoring them could weaken the policy. */
final class PolicyReader {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();
    private static final Set<String> VERSIONS = Set.of("2012-10-17", "2008-10-17");
    private static final Set<String> POLICY_ELEMENTS = Set.of("Version", "Id", "Statement");
    private static final Set<String> STATEMENT_ELEMENTS = Set.of(
            "Sid",
            "Effect",
            "Principal",
            "NotPrincipal",
            "Action",
            "NotAction",
            "Resource",
            "NotResource",
            "Condition");
    private static final String ARN = "arn:aws:s3:::";

    private final PolicyKind kind;
    private final String name;
    private final String bucket;

    /**
     * @param name the name of the policy for explanations
     * @param bucket the bucket to which the policy is attached, or empty
     */
    PolicyReader(PolicyKind kind, String name, String bucket) {
        this.kind = kind;
        this.name = name;
        this.bucket = bucket;
    }

    Policy read(String document) throws MalformedPolicyException {
        if (document.getBytes(StandardCharsets.UTF_8).length > Policy.MAX_BYTES) {
            throw new MalformedPolicyException("Policies must not have more than " + Policy.MAX_BYTES + " bytes");
        }
        JsonNode root = json(document);
        rejectUnknownFields(root, POLICY_ELEMENTS);
        if (root.has("Version") && !VERSIONS.contains(root.path("Version").asString(""))) {
            throw new MalformedPolicyException("The policy must contain a valid version string");
        }
        List<Statement> statements = new ArrayList<>();
        Set<String> sids = new HashSet<>();
        for (JsonNode statement : elements(root.path("Statement"))) {
            String sid = statement.path("Sid").asString("");
            if (kind != PolicyKind.BUCKET && !sid.isEmpty() && !sids.add(sid)) {
                throw new MalformedPolicyException("Statement IDs (SID) in a single policy must be unique.");
            }
            String label = "statement " + (statements.size() + 1) + (sid.isEmpty() ? "" : " (" + sid + ")");
            String text = label + " of " + kind.describe(name);
            statements.add(statement(new DecisionReason(kind, name, text, document, statements.size()), statement));
        }
        if (statements.isEmpty()) {
            throw new MalformedPolicyException("Missing required field Statement");
        }
        return new Policy(statements);
    }

    /** @param document a valid policy */
    static String statementAt(String document, int index) {
        JsonNode statements = JSON.readTree(document).path("Statement");
        return (statements.isArray() ? statements.path(index) : statements).toString();
    }

    private static JsonNode json(String document) throws MalformedPolicyException {
        try {
            JsonNode root = JSON.readTree(document);
            if (root.isObject()) {
                return root;
            }
        } catch (JacksonException _) {
            throw new MalformedPolicyException("Policies must be valid JSON and the first byte must be '{'");
        }
        throw new MalformedPolicyException("Policies must be valid JSON and the first byte must be '{'");
    }

    private Statement statement(DecisionReason reason, JsonNode node) throws MalformedPolicyException {
        if (!node.isObject()) {
            throw new MalformedPolicyException("A statement must be an object");
        }
        rejectUnknownFields(node, STATEMENT_ELEMENTS);
        Effect effect = effect(node);
        PrincipalPatterns principals = principalsOf(node);
        if (effect == Effect.ALLOW && principals.negated()) {
            throw new MalformedPolicyException("Allow with NotPrincipal is not allowed");
        }
        List<String> actions = patterns(node, "Action");
        for (String action : actions) {
            requireAction(action);
        }
        return new Statement(
                reason,
                effect,
                principals,
                ActionPatterns.of(node.has("NotAction"), actions),
                resources(node),
                conditions(node.path("Condition")));
    }

    private PrincipalPatterns principalsOf(JsonNode node) throws MalformedPolicyException {
        if (kind.hasPrincipals()) {
            return principals(node);
        }
        // Ceph accepts the principal *, which has no effect.
        if (node.has("NotPrincipal")
                || node.has("Principal") && !node.path("Principal").asString("").equals("*")) {
            throw new MalformedPolicyException("Policy document should not specify a principal.");
        }
        return PrincipalPatterns.ALL;
    }

    private ResourcePatterns resources(JsonNode node) throws MalformedPolicyException {
        if (!kind.hasResources()) {
            if (node.has("Resource") || node.has("NotResource")) {
                throw new MalformedPolicyException("Has prohibited field Resource");
            }
            return ResourcePatterns.ALL;
        }
        List<String> resources = patterns(node, "Resource");
        for (String resource : resources) {
            requireResource(resource);
        }
        return ResourcePatterns.of(node.has("NotResource"), resources);
    }

    private static Effect effect(JsonNode node) throws MalformedPolicyException {
        return switch (node.path("Effect").asString("")) {
            case "Allow" -> Effect.ALLOW;
            case "Deny" -> Effect.DENY;
            default -> throw new MalformedPolicyException("Invalid effect: it must be Allow or Deny");
        };
    }

    private static PrincipalPatterns principals(JsonNode node) throws MalformedPolicyException {
        boolean negated = requireOneOf(node, "Principal");
        JsonNode principal = node.path(negated ? "NotPrincipal" : "Principal");
        List<PolicyPrincipal> principals = new ArrayList<>();
        if (principal.isString()) {
            if (!principal.asString().equals("*")) {
                throw new MalformedPolicyException("Invalid principal in policy");
            }
            principals.add(new PolicyPrincipal.AllPrincipals());
        } else {
            for (Map.Entry<String, JsonNode> entry : principal.properties()) {
                for (String text : texts(entry.getValue(), "Principal")) {
                    principals.add(principal(entry.getKey(), text));
                }
            }
        }
        if (principals.isEmpty()) {
            throw new MalformedPolicyException("Invalid principal in policy");
        }
        return new PrincipalPatterns(negated, principals);
    }

    private static PolicyPrincipal principal(String kind, String text) throws MalformedPolicyException {
        return switch (kind) {
            case "AWS" ->
                Optional.ofNullable(PolicyPrincipal.ofAws(text))
                        .orElseThrow(() -> new MalformedPolicyException("Invalid principal in policy"));
            case "CanonicalUser" -> new PolicyPrincipal.Account(text);
            case "Federated" -> new PolicyPrincipal.Provider(text);
            case "Service" -> new PolicyPrincipal.Service(text);
            default -> throw new MalformedPolicyException("Invalid principal in policy");
        };
    }

    private static List<String> patterns(JsonNode node, String field) throws MalformedPolicyException {
        boolean negated = requireOneOf(node, field);
        List<String> patterns = texts(node.path(negated ? "Not" + field : field), field);
        if (patterns.isEmpty()) {
            throw new MalformedPolicyException("Policy statement must contain " + field.toLowerCase(Locale.ROOT) + "s");
        }
        return patterns;
    }

    /** Returns whether the negated element is present. */
    private static boolean requireOneOf(JsonNode node, String field) throws MalformedPolicyException {
        boolean negated = node.has("Not" + field);
        if (node.has(field) == negated) {
            throw new MalformedPolicyException("A statement must have either " + field + " or Not" + field);
        }
        return negated;
    }

    private void requireAction(String action) throws MalformedPolicyException {
        if (action.equals("*")) {
            return;
        }
        boolean valid = switch (kind) {
            case BUCKET -> startsWith(action, "s3:");
            case IDENTITY -> action.indexOf(':') > 0;
            case TRUST -> startsWith(action, "sts:");
        };
        if (!valid) {
            throw new MalformedPolicyException("Policy has invalid action");
        }
    }

    /** The policy of a bucket must refer to that bucket. */
    private void requireResource(String resource) throws MalformedPolicyException {
        if (resource.equals("*")) {
            return;
        }
        if (kind == PolicyKind.IDENTITY) {
            if (!resource.startsWith("arn:") && !resource.startsWith("*")) {
                throw new MalformedPolicyException("Resource " + resource + " must be in ARN format or \"*\".");
            }
            return;
        }
        String path = resource.startsWith(ARN) ? resource.substring(ARN.length()) : "";
        int slash = path.indexOf('/');
        if (!Wildcard.matches(slash < 0 ? path : path.substring(0, slash), bucket)) {
            throw new MalformedPolicyException("Policy has invalid resource");
        }
    }

    private static List<Condition> conditions(JsonNode node) throws MalformedPolicyException {
        if (!node.isMissingNode() && !node.isObject()) {
            throw new MalformedPolicyException("Condition must be an object");
        }
        List<Condition> conditions = new ArrayList<>();
        for (Map.Entry<String, JsonNode> operator : node.properties()) {
            if (!operator.getValue().isObject()) {
                throw new MalformedPolicyException("Condition " + operator.getKey() + " must be an object");
            }
            for (Map.Entry<String, JsonNode> key : operator.getValue().properties()) {
                conditions.add(condition(operator.getKey(), key.getKey(), texts(key.getValue(), operator.getKey())));
            }
        }
        return conditions;
    }

    private static Condition condition(String operatorText, String key, List<String> values)
            throws MalformedPolicyException {
        String name = operatorText;
        Condition.Quantifier quantifier = Condition.Quantifier.SINGLE;
        if (startsWith(name, "ForAnyValue:")) {
            quantifier = Condition.Quantifier.ANY_VALUE;
            name = name.substring("ForAnyValue:".length());
        } else if (startsWith(name, "ForAllValues:")) {
            quantifier = Condition.Quantifier.ALL_VALUES;
            name = name.substring("ForAllValues:".length());
        }
        boolean ifExists = name.toLowerCase(Locale.ROOT).endsWith("ifexists");
        if (ifExists) {
            name = name.substring(0, name.length() - "IfExists".length());
        }
        ConditionOperator operator = ConditionOperator.of(name)
                .orElseThrow(() -> new MalformedPolicyException("Invalid Condition type : " + operatorText));
        for (String value : values) {
            if (!operator.isValidValue(value)) {
                throw new MalformedPolicyException("Invalid value '" + value + "' of condition " + operatorText);
            }
        }
        return new Condition(quantifier, operator, ifExists, key, values);
    }

    private static boolean startsWith(String text, String prefix) {
        return text.regionMatches(true, 0, prefix, 0, prefix.length());
    }

    /** Returns a single value or a list as texts; numbers and booleans are converted. */
    private static List<String> texts(JsonNode node, String field) throws MalformedPolicyException {
        List<String> texts = new ArrayList<>();
        for (JsonNode value : elements(node)) {
            if (!value.isValueNode() || value.isNull()) {
                throw new MalformedPolicyException(field + " must be a string or a list of strings");
            }
            texts.add(value.asString());
        }
        return texts;
    }

    private static Iterable<JsonNode> elements(JsonNode node) {
        if (node.isMissingNode()) {
            return List.of();
        }
        return node.isArray() ? node : List.of(node);
    }

    private static void rejectUnknownFields(JsonNode node, Set<String> allowed) throws MalformedPolicyException {
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            if (!allowed.contains(field.getKey())) {
                throw new MalformedPolicyException("Unknown field " + field.getKey());
            }
        }
    }
}
