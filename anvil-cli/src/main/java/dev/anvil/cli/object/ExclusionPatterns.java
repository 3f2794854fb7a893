package dev.anvil.cli.object;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The patterns of {@code --exclude}, as in {@code .gitignore}: one without a slash applies at any depth, others from
 * the top of the folder. An excluded folder includes its content.
 */
final class ExclusionPatterns implements Predicate<String> {
    private final List<Pattern> patterns;

    ExclusionPatterns(List<String> globs) {
        this.patterns = globs.stream().map(ExclusionPatterns::compile).toList();
    }

    private static Pattern compile(String glob) {
        String path = glob.replaceFirst("/+$", "");
        StringBuilder regex = new StringBuilder(path.contains("/") ? "" : "(.*/)?");
        for (String part : path.replaceFirst("^\\.?/", "").splitWithDelimiters("\\*\\*/?|\\*|\\?", -1)) {
            regex.append(
                    switch (part) {
                        case "**/" -> "(.*/)?";
                        case "**" -> ".*";
                        case "*" -> "[^/]*";
                        case "?" -> "[^/]";
                        default -> Pattern.quote(part);
                    });
        }
        return Pattern.compile(regex + "(/.*)?", Pattern.DOTALL);
    }

    @Override
    public boolean test(String name) {
        return patterns.stream().anyMatch(pattern -> pattern.matcher(name).matches());
    }
}
