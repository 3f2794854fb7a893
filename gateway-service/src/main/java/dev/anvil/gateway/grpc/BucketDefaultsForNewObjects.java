package dev.anvil.gateway.grpc;

import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectLockAndEncryption;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.gateway.encryption.NewObjectDataKey;
import dev.anvil.gateway.encryption.ObjectDataKeyFactory;
import dev.anvil.gateway.s3.encryption.BucketEncryption;
import dev.anvil.gateway.s3.lock.BucketObjectLock;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.InstantSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Applies the settings of buckets to objects that are uploaded by gRPC, as for S3. */
@Component
final class BucketDefaultsForNewObjects {
    /** The object lock and the encryption of a new object. */
    record Settings(ObjectLockAndEncryption protection, Optional<NewObjectDataKey> dataKey) {}

    private final ObjectDataKeyFactory keys;
    private final InstantSource clock;

    BucketDefaultsForNewObjects(ObjectDataKeyFactory keys, InstantSource clock) {
        this.keys = keys;
        this.clock = clock;
    }

    Settings forBucket(Bucket bucket) {
        Optional<NewObjectDataKey> dataKey =
                BucketEncryption.defaultOf(bucket).map(encryption -> encryption.createDataKey(keys, bucket));
        Encryption encryption = dataKey.map(NewObjectDataKey::encryption).orElse(null);
        return new Settings(new ObjectLockAndEncryption(retention(bucket), null, encryption), dataKey);
    }

    @Nullable
    Retention retention(Bucket bucket) {
        return BucketObjectLock.of(bucket)
                .flatMap(lock -> lock.retention(bucket, clock.instant()))
                .orElse(null);
    }

    /** Returns the data key for the parts of an upload, which are encrypted like the upload. */
    Optional<NewObjectDataKey> dataKeyOf(Upload upload) {
        return switch (upload.attributes().protection().encryption()) {
            case null -> Optional.empty();
            case Encryption.ServiceKey encryption ->
                Optional.of(new NewObjectDataKey(keys.unwrap(encryption), encryption));
            case Encryption.NamedKey encryption ->
                Optional.of(new NewObjectDataKey(keys.unwrap(encryption), encryption));
            case Encryption.CustomerKeyCheck _ ->
                throw new ServiceFailure(
                        ServiceFailure.Kind.INVALID,
                        "INVALID_REQUEST",
                        "the upload was created with SSE-C (a key from the client): use the S3 API, because gRPC does not support it");
        };
    }
}
