package dev.anvil.catalogue.attribute;

import dev.anvil.model.TenantId;
import java.util.regex.Pattern;

/** A named encryption key. Each tenant has its own names. */
public record KmsKeyReference(TenantId owner, String name) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9:/_.=@+-]{1,256}");

    public KmsKeyReference {
        if (!isName(name)) {
            throw new IllegalArgumentException("invalid key name: " + name);
        }
    }

    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }
}
