package dev.anvil.model;

import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The user, role or part of Anvil that made a change. The catalogue stores its {@link #id()} in the rows, so the name
 * outlives the user (ADR 30).
 *
 * @param accountId the account of the user or role; empty for anonymous clients and for parts of Anvil
 * @param name the name of the user, or {@code ROLE/SESSION}
 * @param accessKeyId the permanent access key that signed the request or started its session, if there is one
 */
public record Author(String accountId, String name, String accessKeyId) {
    public static final Author ANONYMOUS = new Author("", "anonymous", "");
    public static final Author LIFECYCLE = new Author("", "lifecycle", "");
    public static final Author ACCESS_LOG = new Author("", "access-log", "");

    public static final int MAX_ID_LENGTH = 512;

    private static final Set<String> SYSTEM_NAMES = Set.of(ANONYMOUS.name, LIFECYCLE.name, ACCESS_LOG.name);
    private static final Pattern FILTER = Pattern.compile("(?!arn:)[!-~]{1," + MAX_ID_LENGTH + "}");

    /** Reads an {@link #id()}. Returns null if there is none, as in the rows of releases that recorded no authors. */
    public static @Nullable Author parse(@Nullable String id) {
        if (id == null || id.isEmpty()) {
            return null;
        }
        String[] parts = id.split(":", 3);
        if (parts.length < 3 || id.length() > MAX_ID_LENGTH || id.indexOf(0) >= 0) {
            throw new IllegalArgumentException("an author must have the form ACCOUNT:NAME:ACCESS_KEY");
        }
        return new Author(parts[0], parts[1], parts[2]);
    }

    /** Returns the text if it can select authors: a name, an access key id or an id, as the SQL function is_by says. */
    public static String requireFilter(String text) {
        if (!FILTER.matcher(text).matches()) {
            throw new IllegalArgumentException("invalid author: '"
                    + text.substring(0, Math.min(text.length(), MAX_ID_LENGTH))
                    + "' (write the name of a user or a role, or an access key id)");
        }
        return text;
    }

    /** Returns the id of an author that may be unknown. */
    public static @Nullable String idOf(@Nullable Author author) {
        return author == null ? null : author.id();
    }

    /** Returns the name, with the account if a user could otherwise pass for a part of Anvil. */
    public String displayName() {
        return !accountId.isEmpty() && SYSTEM_NAMES.contains(name) ? accountId + ":" + name : name;
    }

    /** Returns {@code ACCOUNT:NAME:ACCESS_KEY}. */
    public String id() {
        return accountId + ":" + name + ":" + accessKeyId;
    }
}
