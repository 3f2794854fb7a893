package dev.anvil.catalogue.attribute;

import org.jspecify.annotations.Nullable;

/**
 * The object lock and encryption of a version.
 *
 * @param legalHold null if it was never set
 * @param encryption null if the version is not encrypted
 */
public record Protection(
        @Nullable Retention retention,
        @Nullable Boolean legalHold,
        @Nullable Encryption encryption) {
    public static final Protection NONE = new Protection(null, null, null);

    public Protection with(@Nullable Encryption other) {
        return new Protection(retention, legalHold, other);
    }
}
