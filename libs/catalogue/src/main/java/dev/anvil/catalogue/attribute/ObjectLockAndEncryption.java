package dev.anvil.catalogue.attribute;

import org.jspecify.annotations.Nullable;

/**
 * The object lock and encryption of a version.
 *
 * @param legalHold null if it was never set
 * @param encryption null if the version is not encrypted
 */
public record ObjectLockAndEncryption(
        @Nullable Retention retention,
        @Nullable Boolean legalHold,
        @Nullable Encryption encryption) {
    public static final ObjectLockAndEncryption NONE = new ObjectLockAndEncryption(null, null, null);

    public ObjectLockAndEncryption with(@Nullable Encryption other) {
        return new ObjectLockAndEncryption(retention, legalHold, other);
    }
}
