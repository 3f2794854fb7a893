package dev.anvil.catalogue.attribute;

/** How a version is encrypted: the data that is needed to find the key, never the key itself. */
public sealed interface Encryption {
    /** The data key is stored here, wrapped by the installation's key (SSE-S3). */
    record ServiceKey(String keyId, String wrappedKey) implements Encryption {}

    /**
     * The data key is stored here, wrapped by a named key of the key provider (SSE-KMS).
     *
     * @param bucketKey the value of S3's bucket key header, stored only to be returned
     */
    record NamedKey(KmsKeyReference key, EncryptionContext context, boolean bucketKey, String wrappedKey)
            implements Encryption {}

    /** The client provides the key with each request (SSE-C); salt and check value verify it. */
    record CustomerKeyCheck(String salt, String check) implements Encryption {}
}
