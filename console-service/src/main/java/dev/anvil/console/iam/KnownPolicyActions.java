package dev.anvil.console.iam;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** The actions that policies can name. The file lists those that the gateways know. */
final class KnownPolicyActions {
    static final List<String> ALL = read();
    static final List<String> IAM =
            ALL.stream().filter(action -> action.startsWith("iam:")).toList();

    private static final List<String> LOWER_CASE =
            ALL.stream().map(action -> action.toLowerCase(Locale.ROOT)).toList();

    private KnownPolicyActions() {}

    /** Returns whether an action exists. Of an action with wildcards, only the text before the first one is checked. */
    static boolean exists(String action) {
        String name = action.toLowerCase(Locale.ROOT);
        int wildcard = name.replace('?', '*').indexOf('*');
        Predicate<String> match = wildcard < 0 ? name::equals : known -> known.startsWith(name.substring(0, wildcard));
        // Policies that were given in the short form can contain this action. It has no effect in others.
        return name.equals("policy:grant") || LOWER_CASE.stream().anyMatch(match);
    }

    private static List<String> read() {
        try (InputStream file = KnownPolicyActions.class.getResourceAsStream("/console/policy-actions.txt")) {
            if (file == null) {
                throw new IllegalStateException("console/policy-actions.txt is missing");
            }
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
