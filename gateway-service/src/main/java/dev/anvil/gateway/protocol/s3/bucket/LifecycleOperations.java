package dev.anvil.gateway.protocol.s3.bucket;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.List;
import org.springframework.stereotype.Component;

/**
 * Serves the operations on lifecycle configurations. The minimum size for transitions has no effect, because rules
 * with transitions are refused. It is stored nevertheless, because Terraform waits until it reads the value back.
 */
@Component
final class LifecycleOperations implements S3OperationProvider {
    private static final String MINIMUM_SIZE_HEADER = "x-amz-transition-default-minimum-object-size";
    private static final String DEFAULT_MINIMUM_SIZE = "all_storage_classes_128K";
    private static final List<String> MINIMUM_SIZES = List.of(DEFAULT_MINIMUM_SIZE, "varies_by_storage_class");

    private final LifecycleValidator validator = new LifecycleValidator();
    private final BucketSettingStore settings;

    LifecycleOperations(BucketSettingStore settings) {
        this.settings = settings;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onBucket(S3Operation.GET_BUCKET_LIFECYCLE_CONFIGURATION, this::get),
                onBucket(S3Operation.PUT_BUCKET_LIFECYCLE_CONFIGURATION, this::put),
                onBucket(S3Operation.DELETE_BUCKET_LIFECYCLE, this::delete));
    }

    private S3Response get(S3Request.OfBucket request) {
        Bucket bucket = settings.current(request);
        String document = bucket.setting(BucketSetting.LIFECYCLE)
                .orElseThrow(() -> new S3ErrorException(S3ErrorCode.NO_SUCH_LIFECYCLE_CONFIGURATION));
        return S3Response.ok()
                .header("Content-Type", "application/xml")
                .header(MINIMUM_SIZE_HEADER, minimumSize(bucket))
                .text(document);
    }

    private S3Response put(S3Request.OfBucket request) {
        String minimumSize = request.context().header(MINIMUM_SIZE_HEADER).orElse(DEFAULT_MINIMUM_SIZE);
        if (!MINIMUM_SIZES.contains(minimumSize)) {
            throw S3ErrorException.invalidArgument(
                    "The minimum object size for transitions must be " + String.join(" or ", MINIMUM_SIZES) + ".",
                    MINIMUM_SIZE_HEADER,
                    minimumSize);
        }
        String document = validator.check(settings.body(request, validator.maxBytes()));
        settings.put(request, BucketSetting.LIFECYCLE, document);
        if (!minimumSize.equals(minimumSize(settings.current(request)))) {
            settings.put(request, BucketSetting.TRANSITION_MINIMUM_SIZE, minimumSize);
        }
        return S3Response.ok().header(MINIMUM_SIZE_HEADER, minimumSize);
    }

    /** The minimum size remains, but the next configuration replaces it before a client can read it. */
    private S3Response delete(S3Request.OfBucket request) {
        settings.remove(request, BucketSetting.LIFECYCLE);
        return S3Response.noContent();
    }

    private static String minimumSize(Bucket bucket) {
        return bucket.setting(BucketSetting.TRANSITION_MINIMUM_SIZE).orElse(DEFAULT_MINIMUM_SIZE);
    }
}
