package dev.anvil.gateway.s3.bucket;

import static dev.anvil.gateway.s3.S3OperationHandler.onBucket;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.auth.Authorizer;
import dev.anvil.gateway.cache.BucketLookup;
import dev.anvil.gateway.s3.S3Operation;
import dev.anvil.gateway.s3.S3OperationHandler;
import dev.anvil.gateway.s3.S3OperationProvider;
import dev.anvil.gateway.s3.S3Request;
import dev.anvil.gateway.s3.S3Response;
import dev.anvil.gateway.s3.logging.BucketLoggingTarget;
import dev.anvil.gateway.s3.logging.LogDeliveryPermission;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlWriter;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Serves GetBucketLogging and PutBucketLogging. Only the bucket's own account can configure logging. */
@Component
final class LoggingOperations implements S3OperationProvider {
    private final BucketSettingStore settings;
    private final BucketLookup buckets;
    private final LogDeliveryPermission permission;

    LoggingOperations(BucketSettingStore settings, BucketLookup buckets, LogDeliveryPermission permission) {
        this.settings = settings;
        this.buckets = buckets;
        this.permission = permission;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onBucket(S3Operation.GET_BUCKET_LOGGING, this::get),
                onBucket(S3Operation.PUT_BUCKET_LOGGING, this::put));
    }

    private S3Response get(S3Request.OfBucket request) {
        String document = settings.current(request)
                .setting(BucketSetting.LOGGING)
                .orElseGet(() -> XmlWriter.document(
                        xml -> xml.openRoot("BucketLoggingStatus").close()));
        return S3Response.ok().header("Content-Type", "application/xml").text(document);
    }

    private S3Response put(S3Request.OfBucket request) {
        if (!Authorizer.isBucketOwner(request.context().caller(), request.bucket())) {
            throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED);
        }
        Optional<BucketLoggingTarget> rule = BucketLoggingTarget.parse(settings.body(request));
        if (rule.isEmpty()) {
            settings.remove(request, BucketSetting.LOGGING);
        } else {
            requirePermission(request.bucket(), rule.get());
            settings.put(request, BucketSetting.LOGGING, XmlWriter.document(rule.get()::writeTo));
        }
        return S3Response.ok();
    }

    private void requirePermission(Bucket source, BucketLoggingTarget rule) {
        Bucket target = buckets.findUncached(rule.target())
                .filter(found -> found.region().equals(source.region()))
                .orElseThrow(() -> new S3ErrorException(S3ErrorCode.INVALID_TARGET_BUCKET_FOR_LOGGING));
        if (!permission.isGranted(source, target, rule.prefix())) {
            throw new S3ErrorException(
                    S3ErrorCode.ACCESS_DENIED,
                    "The policy of bucket " + target.name() + " must allow s3:PutObject for " + target.name() + "/"
                            + rule.prefix() + "* to the service " + LogDeliveryPermission.SERVICE + ".");
        }
    }
}
