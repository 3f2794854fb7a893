package dev.anvil.gateway.security.identityprovider;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.model.AdminRole;
import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Maps the groups of a person to a role. The first matching entry decides, so entries for administrators come first.
 *
 * @param <T> the kind of role
 */
final class GroupMapping<T> {
    private static final String EVERYONE = "*";
    private static final String ARN = "=arn:";

    private record Entry<T>(String group, T role) {}

    private final List<Entry<T>> entries;
    private final UnaryOperator<String> normalizer;

    private GroupMapping(List<Entry<T>> entries, UnaryOperator<String> normalizer) {
        this.entries = List.copyOf(entries);
        this.normalizer = normalizer;
    }

    /**
     * Parses {@code GROUP=ARN;GROUP=ARN}. The group {@code *} matches everyone. Groups may contain equals signs,
     * because those of LDAP do.
     *
     * @param normalizer converts names of groups, so that equivalent names become equal
     */
    static GroupMapping<String> toRoles(String variable, String text, UnaryOperator<String> normalizer) {
        return parse(text, normalizer, entry -> {
            int separator = entry.lastIndexOf(ARN);
            throwIf(
                    separator <= 0 || !entry.contains(":role/"),
                    variable,
                    text,
                    "give entries as GROUP=arn:aws:iam::ACCOUNT:role/NAME, separated by semicolons");
            return new Entry<>(
                    entry.substring(0, separator).strip(),
                    entry.substring(separator + 1).strip());
        });
    }

    /** Parses {@code GROUP=super-admin;GROUP=read-only-viewer}. Administrators must have a group. */
    static GroupMapping<AdminRole> toAdminRoles(String variable, String text, UnaryOperator<String> normalizer) {
        return parse(text, normalizer, entry -> {
            int separator = entry.lastIndexOf('=');
            String group = entry.substring(0, Math.max(0, separator)).strip();
            Optional<AdminRole> role =
                    AdminRole.named(entry.substring(separator + 1).strip());
            if (group.isEmpty() || group.equals(EVERYONE) || role.isEmpty()) {
                throw new InvalidSettingException(
                        variable,
                        "'" + text + "'",
                        "give entries as GROUP=super-admin or GROUP=read-only-viewer, separated by semicolons");
            }
            return new Entry<>(group, role.get());
        });
    }

    private static <T> GroupMapping<T> parse(
            String text, UnaryOperator<String> normalizer, Function<String, Entry<T>> reader) {
        List<Entry<T>> entries = new ArrayList<>();
        for (String part : text.split("[;\n]", -1)) {
            if (!part.isBlank()) {
                Entry<T> entry = reader.apply(part);
                entries.add(
                        entry.group().equals(EVERYONE)
                                ? entry
                                : new Entry<>(normalizer.apply(entry.group()), entry.role()));
            }
        }
        return new GroupMapping<>(entries, normalizer);
    }

    /** Returns all roles, each once. */
    List<T> roles() {
        return entries.stream().map(Entry::role).distinct().toList();
    }

    /** Returns the entries as {@code GROUP=ROLE}. */
    Stream<String> entries() {
        return entries.stream().map(entry -> entry.group() + "=" + entry.role());
    }

    Optional<T> roleFor(Collection<String> groups) {
        List<String> normalizedGroups = groups.stream().map(normalizer).toList();
        return entries.stream()
                .filter(entry -> entry.group().equals(EVERYONE) || normalizedGroups.contains(entry.group()))
                .map(Entry::role)
                .findFirst();
    }
}
