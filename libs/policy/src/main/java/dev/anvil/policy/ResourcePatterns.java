package dev.anvil.policy;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The resources of a statement, as patterns of ARNs.
 *
 * @param negated whether the statement applies to all other resources ({@code NotResource})
 */
record ResourcePatterns(boolean negated, List<Pattern> patterns) {
    static final ResourcePatterns ALL = of(false, List.of("*"));

    /** @param compiled null if the pattern contains variables */
    record Pattern(String text, @Nullable Wildcard compiled) {
        /** Returns null if a variable has no value. */
        @Nullable
        Wildcard resolve(CachedConditionKeys conditionKeys) {
            return compiled == null ? conditionKeys.resolve(this) : compiled;
        }

        /** Replaces the variables. */
        @Nullable
        Wildcard substitute(ConditionContext conditionKeys) {
            String resolved = PolicyVariableResolver.substitute(text, conditionKeys, Wildcard::quote);
            return resolved == null ? null : Wildcard.of(resolved);
        }
    }

    ResourcePatterns {
        patterns = List.copyOf(patterns);
    }

    static ResourcePatterns of(boolean negated, List<String> texts) {
        return new ResourcePatterns(
                negated, texts.stream().map(ResourcePatterns::pattern).toList());
    }

    /** Variables that only stand for a character are replaced at once, so that the pattern can be compared. */
    private static Pattern pattern(String text) {
        String constant = PolicyVariableResolver.withoutVariables(text, Wildcard::quote);
        return constant == null ? new Pattern(text, null) : new Pattern(constant, Wildcard.of(constant));
    }

    /**
     * If the request is for some key, an allowing statement must match at least one key, and a denying statement all
     * keys. If it is for all keys, it is the other way round. With {@code NotResource} the patterns name the excluded
     * keys, so their comparison is reversed.
     */
    boolean matches(PolicyRequest request, Effect effect) {
        boolean widens = (effect == Effect.ALLOW) != negated;
        for (int i = 0; i < patterns.size(); i++) {
            Wildcard pattern = patterns.get(i).resolve(request.conditionKeys());
            if (pattern != null && matches(pattern, request, widens)) {
                return !negated;
            }
        }
        return negated;
    }

    List<String> starts(CachedConditionKeys conditionKeys) {
        if (negated) {
            return List.of("*");
        }
        try {
            return patterns.stream()
                    .flatMap(pattern -> Stream.ofNullable(pattern.resolve(conditionKeys)))
                    .map(Wildcard::start)
                    .toList();
        } catch (UndecidableConditionException _) {
            // Such a statement allows nothing.
            return List.of();
        }
    }

    /** @param widens whether more is allowed if the pattern matches */
    private static boolean matches(Wildcard pattern, PolicyRequest request, boolean widens) {
        String resource = request.resource();
        return switch (request.keys()) {
            case EXACT -> pattern.matches(resource);
            case SOME -> widens ? pattern.matchesSomeWithPrefix(resource) : pattern.matchesAllWithPrefix(resource);
            case ALL ->
                widens
                        ? pattern.matchesAllWithPrefix(resource)
                        : pattern.matches(resource) || pattern.matchesSomeWithPrefix(resource);
        };
    }
}
