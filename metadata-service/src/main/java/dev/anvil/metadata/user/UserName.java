package dev.anvil.metadata.user;

import java.util.regex.Pattern;

/** The name of a user, unique within its tenant ignoring case. */
public record UserName(String value) {
    private static final Pattern PATTERN = Pattern.compile("[A-Za-z0-9_+=,.@-]{1,64}");

    public UserName {
        if (!PATTERN.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    "invalid user name: '" + value + "' (1 to 64 letters, digits and characters of '_+=,.@-')");
        }
    }

    @Override
    public String toString() {
        return value;
    }
}
