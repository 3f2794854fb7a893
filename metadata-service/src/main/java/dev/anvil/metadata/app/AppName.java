package dev.anvil.metadata.app;

import java.util.regex.Pattern;

/** The name of an app, unique within its tenant ignoring case. It is also the name of the user in IAM. */
public record AppName(String value) {
    private static final Pattern PATTERN = Pattern.compile("[A-Za-z0-9_+=,.@-]{1,64}");

    public AppName {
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
