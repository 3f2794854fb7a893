package dev.anvil.runtime.setting;

import java.net.URI;
import java.util.List;

/** Checks URLs in settings. */
public final class UrlValidator {
    private UrlValidator() {}

    /** Returns whether the text is a URL with a host and one of the schemes. */
    public static boolean isValid(String text, String... schemes) {
        try {
            URI uri = URI.create(text);
            return uri.getHost() != null
                    && uri.getScheme() != null
                    && List.of(schemes).contains(uri.getScheme());
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
