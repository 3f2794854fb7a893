package dev.anvil.catalogue.attribute;

import org.jspecify.annotations.Nullable;

/**
 * The object lock and encryption of a version.
 *
 * @param legalHold null if it was never set
 * @param encryption null if the version is not encrypted
 */
public record VersionProtection(
        @Nullable Retention retention,
        @Nullable Boolean legalHold,
        @Nullable Encryption encryption) {
    public static final VersionProtection NONE = new VersionProtection(null, null, null);

    public VersionProtection with(@Nullable Encryption other) {
        return new VersionProtection(retention, legalHold, other);
    }
}
