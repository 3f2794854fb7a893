package dev.anvil.policy;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Translates the short form of policies, such as {@code object:read|photos/*}, into the policy language. An asterisk is
 * a wildcard only at the end.
 */
public final class AppPolicyTranslator {
    public static final String ARN = "arn:aws:s3:::";
    /** The resource of actions on the whole account. No bucket has this name. */
    public static final String ACCOUNT = ARN + "*";

    private static final String PREFIX = "s3:prefix";

    private final Map<String, Set<String>> actions;
    private final Set<String> listActions;
    private final Set<String> accountActions;

    /**
     * @param actions the S3 actions by their name in the short form
     * @param listActions the actions on buckets that can be limited to a prefix
     * @param accountActions the actions on the whole account, which are allowed for any resource
     */
    public AppPolicyTranslator(Map<String, Set<String>> actions, Set<String> listActions, Set<String> accountActions) {
        this.actions = Map.copyOf(actions);
        this.listActions = Set.copyOf(listActions);
        this.accountActions = Set.copyOf(accountActions);
    }

    public Policy translate(String action, String resource) {
        String name = action + "|" + resource;
        Set<String> allowed = new HashSet<>();
        actions.forEach((shortName, s3Actions) -> {
            if (matches(action, shortName)) {
                allowed.addAll(s3Actions);
            }
        });
        if (resource.equals("*")) {
            // An app with all permissions is an administrator of its account.
            Set<String> names = action.equals("*") ? Set.of("*") : allowed;
            return new Policy(List.of(allow(name, names, new ResourcePatterns.Pattern("*", Wildcard.of("*")))));
        }
        List<Statement> statements = new ArrayList<>();
        statements.add(allow(name, allowed, pattern(resource)));
        Set<String> allowedAccountActions = intersection(allowed, accountActions);
        if (!allowedAccountActions.isEmpty()) {
            String text = Wildcard.quote(ACCOUNT);
            statements.add(allow(name, allowedAccountActions, new ResourcePatterns.Pattern(text, Wildcard.of(text))));
        }
        int slash = resource.indexOf('/');
        Set<String> allowedListActions = intersection(allowed, listActions);
        if (slash >= 0 && !allowedListActions.isEmpty()) {
            statements.add(allow(
                    name,
                    allowedListActions,
                    pattern(resource.substring(0, slash)),
                    prefixCondition(resource.substring(slash + 1))));
        }
        return new Policy(statements);
    }

    private static Statement allow(
            String name, Set<String> actions, ResourcePatterns.Pattern resource, Condition... conditions) {
        return new Statement(
                new DecisionReason(PolicyKind.IDENTITY, name, PolicyKind.IDENTITY.describe(name)),
                Effect.ALLOW,
                PrincipalPatterns.ALL,
                ActionPatterns.of(false, actions),
                new ResourcePatterns(false, List.of(resource)),
                List.of(conditions));
    }

    private static ResourcePatterns.Pattern pattern(String resource) {
        String text = ARN + wildcard(resource);
        return new ResourcePatterns.Pattern(text, Wildcard.of(text));
    }

    private static Condition[] prefixCondition(String prefix) {
        if (prefix.equals("*")) {
            return new Condition[0];
        }
        // A listing without a prefix is one with an empty prefix.
        return new Condition[] {
            new Condition(
                    Condition.Quantifier.SINGLE,
                    ConditionOperator.STRING_LIKE,
                    prefix.isEmpty(),
                    PREFIX,
                    List.of(wildcard(prefix).replace("${", "${$}{")))
        };
    }

    private static String wildcard(String text) {
        return text.endsWith("*") ? Wildcard.quote(text.substring(0, text.length() - 1)) + "*" : Wildcard.quote(text);
    }

    private static boolean matches(String pattern, String text) {
        return pattern.endsWith("*")
                ? text.startsWith(pattern.substring(0, pattern.length() - 1))
                : text.equals(pattern);
    }

    private static Set<String> intersection(Set<String> first, Set<String> second) {
        Set<String> result = new HashSet<>(first);
        result.retainAll(second);
        return result;
    }
}
