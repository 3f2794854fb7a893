package dev.anvil.gateway.protocol.s3.bucket;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.operation.bucket.BucketEncryption;
import dev.anvil.gateway.operation.encryption.DataKeyFactory;
import java.nio.charset.StandardCharsets;

/** Validates the default encryption of a bucket. */
final class EncryptionValidator implements BucketSettingValidator {
    private final DataKeyFactory dataKeys;

    EncryptionValidator(DataKeyFactory dataKeys) {
        this.dataKeys = dataKeys;
    }

    @Override
    public String check(byte[] document) {
        return BucketEncryption.parse(document).document();
    }

    /** Checks that the key exists. Otherwise later uploads by other users would fail. */
    @Override
    public void checkFor(Bucket bucket, String normalized) {
        BucketEncryption.parse(normalized.getBytes(StandardCharsets.UTF_8))
                .byDefault()
                .ifPresent(encryption -> encryption.check(dataKeys, bucket));
    }
}
