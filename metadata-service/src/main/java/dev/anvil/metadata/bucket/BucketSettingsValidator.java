package dev.anvil.metadata.bucket;

import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.catalogue.bucket.Versioning;
import java.util.Map;
import java.util.regex.Pattern;

/** Checks whether settings of a bucket can be stored. Only gateways interpret the documents, except for versioning. */
public final class BucketSettingsValidator {
    static final int MAX_SETTINGS = 64;
    private static final int MAX_DOCUMENT_CHARACTERS = 512 << 10;
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,62}");

    private BucketSettingsValidator() {}

    /** Returns the settings. */
    public static Map<String, String> requireValid(Map<String, String> settings) {
        if (settings.size() > MAX_SETTINGS) {
            throw new IllegalArgumentException("a bucket has at most " + MAX_SETTINGS + " settings");
        }
        settings.forEach((name, document) -> requireValidDocument(requireValidName(name), document));
        return settings;
    }

    /** Returns the name. */
    public static String requireValidName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "invalid name of a bucket setting: '" + name + "' (1 to 63 characters of a-z, 0-9 and '-')");
        }
        return name;
    }

    private static void requireValidDocument(String name, String document) {
        if (name.equals(BucketSetting.VERSIONING.documentName())) {
            var _ = Versioning.ofDocument(document);
        }
        if (document.length() > MAX_DOCUMENT_CHARACTERS || document.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("the setting '" + name + "' has more than " + MAX_DOCUMENT_CHARACTERS
                    + " characters, or a null character");
        }
    }
}
