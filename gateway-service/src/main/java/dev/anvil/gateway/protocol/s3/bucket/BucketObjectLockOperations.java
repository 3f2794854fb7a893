package dev.anvil.gateway.protocol.s3.bucket;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;

import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.gateway.operation.bucket.BucketObjectLock;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.List;
import org.springframework.stereotype.Component;

/** Serves GetObjectLockConfiguration and PutObjectLockConfiguration. */
@Component
final class BucketObjectLockOperations implements S3OperationProvider {
    private final BucketSettingStore settings;

    BucketObjectLockOperations(BucketSettingStore settings) {
        this.settings = settings;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onBucket(S3Operation.GET_OBJECT_LOCK_CONFIGURATION, this::get),
                onBucket(S3Operation.PUT_OBJECT_LOCK_CONFIGURATION, this::put));
    }

    private S3Response get(S3Request.OfBucket request) {
        String document =
                settings.require(request, BucketSetting.OBJECT_LOCK, S3ErrorCode.OBJECT_LOCK_CONFIGURATION_NOT_FOUND);
        return S3Response.ok().header("Content-Type", "application/xml").text(document);
    }

    /** Object lock requires versioning. */
    private S3Response put(S3Request.OfBucket request) {
        byte[] document = settings.body(request);
        if (document.length == 0) {
            throw new S3ErrorException(S3ErrorCode.MISSING_REQUEST_BODY);
        }
        BucketObjectLock lock = BucketObjectLock.parse(document);
        // Refuses a default that exceeds the limit of the tenant.
        var _ = lock.retention(request.bucket(), request.context().received());
        if (settings.current(request).versioning() != Versioning.ENABLED) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_BUCKET_STATE,
                    "Versioning must be 'Enabled' on the bucket to apply a Object Lock configuration");
        }
        settings.put(request, BucketSetting.OBJECT_LOCK, lock.document());
        return S3Response.ok();
    }
}
