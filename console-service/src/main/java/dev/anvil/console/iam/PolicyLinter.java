package dev.anvil.console.iam;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds mistakes in a policy while a person writes it, with their lines. It also finds actions that do not exist, which
 * are valid but match nothing. The gateway decides whether a policy is valid when it is saved.
 */
final class PolicyLinter {
    private static final int MAX_MISTAKES = 20;
    /** Longer policies are refused by the gateway. */
    private static final int MAX_CHARACTERS = 20 * 1024;

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();
    private static final Set<String> DOCUMENT_ELEMENTS = Set.of("Version", "Id", "Statement");
    private static final Set<String> STATEMENT_ELEMENTS =
            Set.of("Sid", "Effect", "Action", "NotAction", "Resource", "NotResource", "Condition");
    private static final Set<String> TRUST_STATEMENT_ELEMENTS =
            Set.of("Sid", "Effect", "Action", "NotAction", "Principal", "NotPrincipal", "Condition");

    private final JsonParser json;
    private final boolean trust;
    private final List<PolicyMistake> mistakes = new ArrayList<>();

    private PolicyLinter(JsonParser json, boolean trust) {
        this.json = json;
        this.trust = trust;
    }

    /** @param trust whether this is the trust policy of a role, which has principals instead of resources */
    static List<PolicyMistake> check(String document, boolean trust) {
        if (document.length() > MAX_CHARACTERS) {
            return List.of(new PolicyMistake(1, "A policy has at most " + MAX_CHARACTERS + " characters"));
        }
        try (JsonParser json = JSON.createParser(document)) {
            PolicyLinter check = new PolicyLinter(json, trust);
            try {
                check.document();
            } catch (JacksonException e) {
                check.mistakes.add(new PolicyMistake(
                        Math.max(1, e.getLocation().getLineNr()),
                        e.getOriginalMessage().replaceAll(" \\(code [0-9]+\\)", "")));
            }
            return check.mistakes.stream()
                    .sorted(Comparator.comparing(PolicyMistake::line))
                    .limit(MAX_MISTAKES)
                    .toList();
        }
    }

    private void add(String text) {
        add(json.currentTokenLocation().getLineNr(), text);
    }

    private void add(int line, String text) {
        mistakes.add(new PolicyMistake(line, text));
    }

    private void document() {
        if (json.nextToken() != JsonToken.START_OBJECT) {
            add(1, "A policy is an object. Begin with {");
            return;
        }
        boolean statements = false;
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String name = nextElement(DOCUMENT_ELEMENTS);
            if (name.equals("Statement")) {
                statements = true;
                forEachItem(this::statement);
            } else {
                json.skipChildren();
            }
        }
        if (!statements) {
            add("The policy needs a Statement");
        }
        if (json.nextToken() != null) {
            add("There is text after the end of the policy");
        }
    }

    /** Reads the name of a property and moves on to its value. */
    private String nextElement(Set<String> known) {
        String name = json.currentName();
        if (!known.contains(name)) {
            add("Unknown element " + name + ". Use one of: "
                    + String.join(", ", known.stream().sorted().toList()));
        }
        json.nextToken();
        return name;
    }

    /** Reads a single value or the items of a list. */
    private void forEachItem(Runnable item) {
        if (json.currentToken() != JsonToken.START_ARRAY) {
            item.run();
            return;
        }
        while (json.nextToken() != JsonToken.END_ARRAY) {
            item.run();
        }
    }

    private void statement() {
        int line = json.currentTokenLocation().getLineNr();
        if (json.currentToken() != JsonToken.START_OBJECT) {
            add("A statement is an object: { ... }");
            json.skipChildren();
            return;
        }
        Set<String> names = new HashSet<>();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String name = nextElement(trust ? TRUST_STATEMENT_ELEMENTS : STATEMENT_ELEMENTS);
            names.add(name);
            switch (name) {
                case "Effect" -> effect();
                case "Action", "NotAction" -> forEachItem(this::action);
                case "Resource", "NotResource" -> forEachItem(this::resource);
                default -> json.skipChildren();
            }
        }
        if (!names.contains("Effect")) {
            add(line, "The statement needs an Effect");
        }
        for (String name : List.of("Action", trust ? "Principal" : "Resource")) {
            if (!names.contains(name) && !names.contains("Not" + name)) {
                add(line, "The statement needs " + name + " or Not" + name);
            }
        }
    }

    private String text() {
        json.skipChildren();
        return json.currentToken() == JsonToken.VALUE_STRING ? json.getString() : "";
    }

    private void effect() {
        String effect = text();
        if (!effect.equals("Allow") && !effect.equals("Deny")) {
            add("Effect must be Allow or Deny");
        }
    }

    private void action() {
        String action = text();
        if (!KnownPolicyActions.exists(action)) {
            add(action.isEmpty() ? "An action is a text, such as \"s3:GetObject\"" : "Unknown action " + action);
        } else if (trust
                && !action.equals("*")
                && !action.toLowerCase(Locale.ROOT).startsWith("sts:")) {
            add("A trust policy has only actions of STS, such as sts:AssumeRole");
        }
    }

    private void resource() {
        String resource = text();
        if (!resource.startsWith("arn:") && !resource.startsWith("*")) {
            add("A resource is an ARN, such as arn:aws:s3:::BUCKET/*, or *");
        }
    }
}
