package dev.anvil.metadata.database;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The value of PostgreSQL's setting {@code synchronous_standby_names}, which the server has validated.
 *
 * @param quorum the number of standbys for which a commit waits
 * @param names in lower case, because PostgreSQL ignores the case even of quoted names
 */
record SynchronousStandbyNames(int quorum, Set<String> names) {
    private static final Pattern WITH_NUMBER = Pattern.compile("(?s)(?:(?:any|first)\\s+)?(\\d{1,9})\\s*\\((.*)\\)");
    private static final Pattern NAME = Pattern.compile("\"((?:[^\"]|\"\")*+)\"|[^\\s,]+");

    static SynchronousStandbyNames parse(String setting) {
        String text = setting.strip().toLowerCase(Locale.ROOT);
        Matcher numbered = WITH_NUMBER.matcher(text);
        return numbered.matches()
                ? new SynchronousStandbyNames(Integer.parseInt(numbered.group(1)), namesIn(numbered.group(2)))
                : new SynchronousStandbyNames(text.isEmpty() ? 0 : 1, namesIn(text));
    }

    private static Set<String> namesIn(String list) {
        return NAME.matcher(list)
                .results()
                .map(name ->
                        name.group(1) == null ? name.group() : name.group(1).replace("\"\"", "\""))
                .collect(Collectors.toUnmodifiableSet());
    }

    boolean includes(String name) {
        return names.contains("*") || names.contains(name.toLowerCase(Locale.ROOT));
    }
}
