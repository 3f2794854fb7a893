package dev.anvil.gateway.protocol.s3.bucket;

import dev.anvil.catalogue.bucket.Bucket;

/** Validates the document of a setting. */
@FunctionalInterface
interface BucketSettingValidator {
    /** Returns the normalized document, which is stored and returned. Throws an S3ErrorException if it is invalid. */
    String check(byte[] document);

    /** Returns the maximum length of the document. */
    default int maxBytes() {
        return BucketSettingStore.MAX_DOCUMENT_BYTES;
    }

    /** Throws if the setting is not possible for this bucket. */
    default void checkFor(Bucket bucket, String normalized) {}
}
