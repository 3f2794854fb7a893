package dev.anvil.gateway.operation.bucket;

import dev.anvil.catalogue.attribute.EncryptionContext;
import dev.anvil.catalogue.attribute.KmsKeyReference;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.operation.encryption.DataKeyFactory;
import dev.anvil.gateway.operation.encryption.NewDataKey;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.Optional;

/** The encryption that a request or a bucket specifies for new objects. */
public sealed interface RequestedEncryption permits RequestedEncryption.SseS3, RequestedEncryption.SseKms, CustomerKey {
    /** The names of the algorithms in headers and in the settings of buckets. */
    String AES256 = "AES256";

    String KMS = "aws:kms";
    String KMS_DSSE = "aws:kms:dsse";

    static S3ErrorException dsseNotImplemented() {
        return new S3ErrorException(
                S3ErrorCode.NOT_IMPLEMENTED,
                "Encryption in two layers (aws:kms:dsse) is not implemented. Use aws:kms.");
    }

    /** Creates a data key. Named keys belong to the bucket's owner, not to the writer. */
    NewDataKey createDataKey(DataKeyFactory dataKeys, Bucket bucket);

    /** Throws if the key does not exist, or the bucket does not accept it. */
    void check(DataKeyFactory dataKeys, Bucket bucket);

    /** Encryption with the key of the installation. */
    record SseS3() implements RequestedEncryption {
        @Override
        public NewDataKey createDataKey(DataKeyFactory dataKeys, Bucket bucket) {
            return dataKeys.create();
        }

        /** Checks nothing, because the request names no key. Uploads fail if the installation has none. */
        @Override
        public void check(DataKeyFactory dataKeys, Bucket bucket) {}
    }

    /**
     * Encryption with a named key.
     *
     * @param name empty for the default key
     */
    record SseKms(Optional<String> name, EncryptionContext context, boolean bucketKey) implements RequestedEncryption {
        @Override
        public NewDataKey createDataKey(DataKeyFactory dataKeys, Bucket bucket) {
            return dataKeys.create(key(dataKeys, bucket), context, bucketKey);
        }

        @Override
        public void check(DataKeyFactory dataKeys, Bucket bucket) {
            key(dataKeys, bucket);
        }

        private KmsKeyReference key(DataKeyFactory dataKeys, Bucket bucket) {
            String keyName = name.or(dataKeys::defaultKeyName)
                    .orElseThrow(() -> new S3ErrorException(
                            S3ErrorCode.INVALID_ARGUMENT,
                            "Specify a key in x-amz-server-side-encryption-aws-kms-key-id, because no default key is configured"
                                    + " (ANVIL_KMS_DEFAULT_KEY)."));
            if (!KmsKeyReference.isName(keyName)) {
                throw notFound(keyName);
            }
            KmsKeyReference key = new KmsKeyReference(bucket.tenant(), keyName);
            if (!dataKeys.has(key)) {
                throw notFound(keyName);
            }
            return key;
        }

        private static S3ErrorException notFound(String name) {
            return new S3ErrorException(S3ErrorCode.KMS_KEY_NOT_FOUND, "Unknown key '" + name + "'.");
        }
    }
}
