package dev.anvil.gateway.protocol.s3.bucket;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestAuthorizer;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.logging.BucketLoggingTarget;
import dev.anvil.gateway.protocol.s3.logging.LogDeliveryPermission;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Serves GetBucketLogging and PutBucketLogging. Only the bucket's own account can configure logging. */
@Component
final class LoggingOperations implements S3OperationProvider {
    private final BucketSettingStore settings;
    private final BucketLookup buckets;
    private final LogDeliveryPermission permission;
    private final S3RequestAuthorizer authorizer;

    LoggingOperations(
            BucketSettingStore settings,
            BucketLookup buckets,
            LogDeliveryPermission permission,
            S3RequestAuthorizer authorizer) {
        this.settings = settings;
        this.buckets = buckets;
        this.permission = permission;
        this.authorizer = authorizer;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onBucket(S3Operation.GET_BUCKET_LOGGING, this::get),
                onBucket(S3Operation.PUT_BUCKET_LOGGING, this::put));
    }

    private S3Response get(S3Request.OfBucket request) {
        Optional<BucketLoggingTarget> rule = BucketLoggingTarget.of(settings.current(request));
        return S3Response.ok().xml(xml -> {
            xml.openRoot("BucketLoggingStatus");
            rule.ifPresent(enabled -> enabled.writeTo(xml));
            xml.close();
        });
    }

    private S3Response put(S3Request.OfBucket request) {
        if (!Authorizer.isBucketOwner(request.context().caller(), request.bucket())) {
            throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED);
        }
        Optional<BucketLoggingTarget> rule = BucketLoggingTarget.parse(settings.body(request));
        if (rule.isEmpty()) {
            settings.remove(request, BucketSetting.LOGGING);
        } else {
            settings.put(
                    request,
                    BucketSetting.LOGGING,
                    permitted(request, rule.get()).document());
        }
        return S3Response.ok();
    }

    /** Terraform creates the policy of the target at the same time, so it may not exist yet. */
    private BucketLoggingTarget permitted(S3Request.OfBucket request, BucketLoggingTarget requested) {
        Bucket source = request.bucket();
        Bucket target = buckets.findUncached(requested.target())
                .filter(found -> found.region().equals(source.region()))
                .orElseThrow(() -> new S3ErrorException(S3ErrorCode.INVALID_TARGET_BUCKET_FOR_LOGGING));
        BucketLoggingTarget rule = !permission.isGranted(source, target, requested)
                        && authorizer.mayReplacePolicy(request.context(), target)
                ? requested.withGrantOf(target)
                : requested;
        if (!permission.isGranted(source, target, rule)) {
            throw new S3ErrorException(
                    S3ErrorCode.ACCESS_DENIED,
                    "The policy of bucket " + target.name() + " must allow s3:PutObject for " + target.name() + "/"
                            + rule.prefix() + "* to the service " + LogDeliveryPermission.SERVICE + ".");
        }
        return rule;
    }
}
