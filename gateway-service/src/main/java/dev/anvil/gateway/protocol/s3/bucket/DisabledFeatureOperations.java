package dev.anvil.gateway.protocol.s3.bucket;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;

import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import java.util.List;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/**
 * Serves the operations on features that clients cannot configure, such as acceleration and inventories:
 * features are reported as disabled, documents as missing and lists as empty. Otherwise tools that request them would
 * fail.
 */
@Component
final class DisabledFeatureOperations implements S3OperationProvider {
    private final BucketSettingStore settings;

    DisabledFeatureOperations(BucketSettingStore settings) {
        this.settings = settings;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                empty(S3Operation.GET_BUCKET_ACCELERATE_CONFIGURATION, "AccelerateConfiguration"),
                disable(
                        S3Operation.PUT_BUCKET_ACCELERATE_CONFIGURATION,
                        "AccelerateConfiguration",
                        // Without a status, as in the document that is returned, acceleration is disabled as well.
                        document -> document.text("Status").orElse("Suspended").equals("Suspended")),
                emptyList(S3Operation.LIST_BUCKET_ANALYTICS_CONFIGURATIONS, "ListBucketAnalyticsConfigurationResult"),
                emptyList(
                        S3Operation.LIST_BUCKET_INTELLIGENT_TIERING_CONFIGURATIONS,
                        "ListBucketIntelligentTieringConfigurationsOutput"),
                emptyList(S3Operation.LIST_BUCKET_INVENTORY_CONFIGURATIONS, "ListInventoryConfigurationsResult"),
                emptyList(S3Operation.LIST_BUCKET_METRICS_CONFIGURATIONS, "ListMetricsConfigurationsResult"),
                missing(S3Operation.GET_BUCKET_ANALYTICS_CONFIGURATION),
                missing(S3Operation.GET_BUCKET_INTELLIGENT_TIERING_CONFIGURATION),
                missing(S3Operation.GET_BUCKET_INVENTORY_CONFIGURATION),
                missing(S3Operation.GET_BUCKET_METRICS_CONFIGURATION));
    }

    private static S3OperationHandler emptyList(S3Operation operation, String root) {
        return onBucket(
                operation,
                _ -> S3Response.ok()
                        .xml(xml ->
                                xml.openRoot(root).element("IsTruncated", false).close()));
    }

    private static S3OperationHandler missing(S3Operation operation) {
        return onBucket(operation, _ -> {
            throw new S3ErrorException(S3ErrorCode.NO_SUCH_CONFIGURATION);
        });
    }

    /** Returns an empty document, which reports the feature as disabled. */
    private static S3OperationHandler empty(S3Operation operation, String root) {
        return onBucket(
                operation, _ -> S3Response.ok().xml(xml -> xml.openRoot(root).close()));
    }

    /** Accepts only requests that disable the feature; enabling it returns NotImplemented. */
    private S3OperationHandler disable(S3Operation operation, String root, Predicate<XmlElement> isOff) {
        return onBucket(operation, request -> {
            if (!XmlReader.parse(settings.body(request), root, isOff::test)) {
                throw new S3ErrorException(
                        S3ErrorCode.NOT_IMPLEMENTED,
                        operation.apiName() + " can only disable this feature. Enabling it is not implemented.");
            }
            return S3Response.ok();
        });
    }
}
