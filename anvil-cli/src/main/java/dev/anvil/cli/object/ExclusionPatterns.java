package dev.anvil.cli.object;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The patterns of {@code --exclude}, as in {@code .gitignore}: one without a slash applies at any depth, others from
 * the top of the folder. An excluded folder includes its content.
 */
final class ExclusionPatterns implements Predicate<String> {
    private static final String CHARACTER_CLASS = "\\[[^\\]/]+]";

    private final List<Pattern> patterns;

    ExclusionPatterns(List<String> globs) {
        this.patterns = globs.stream().map(ExclusionPatterns::compile).toList();
    }

    private static Pattern compile(String glob) {
        if (glob.startsWith("!")) {
            throw new IllegalArgumentException(
                    "--exclude '" + glob + "': a pattern cannot include files again with '!'");
        }
        String path = glob.replaceFirst("/+$", "");
        StringBuilder regex = new StringBuilder(path.contains("/") ? "" : "(.*/)?");
        for (String part :
                path.replaceFirst("^\\.?/", "").splitWithDelimiters("\\*\\*/?|\\*|\\?|" + CHARACTER_CLASS, -1)) {
            regex.append(
                    switch (part) {
                        case "**/" -> "(.*/)?";
                        case "**" -> ".*";
                        case "*" -> "[^/]*";
                        case "?" -> "[^/]";
                        default -> part.matches(CHARACTER_CLASS) ? characterClass(part) : Pattern.quote(part);
                    });
        }
        return Pattern.compile(regex + "(/.*)?", Pattern.DOTALL);
    }

    /** Also matches the brackets themselves, because they occur in names, and excluded files are not deleted. */
    private static String characterClass(String part) {
        String characters = part.substring(1, part.length() - 1).replaceAll("[\\\\\\[&]", "\\\\$0");
        return "([" + characters.replaceFirst("^[!^](?=.)", "^/") + "]|" + Pattern.quote(part) + ")";
    }

    @Override
    public boolean test(String name) {
        return patterns.stream().anyMatch(pattern -> pattern.matcher(name).matches());
    }
}
