package dev.anvil.gateway.protocol.s3.bucket;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;

import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import java.util.List;
import org.springframework.stereotype.Component;

/** Serves GetBucketVersioning and PutBucketVersioning. */
@Component
final class BucketVersioningOperations implements S3OperationProvider {
    private final BucketSettingStore settings;

    BucketVersioningOperations(BucketSettingStore settings) {
        this.settings = settings;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onBucket(S3Operation.GET_BUCKET_VERSIONING, this::get),
                onBucket(S3Operation.PUT_BUCKET_VERSIONING, this::put));
    }

    /** The status is absent if versioning was never enabled. */
    private S3Response get(S3Request.OfBucket request) {
        Versioning versioning = settings.current(request).versioning();
        return S3Response.ok()
                .xml(xml -> xml.openRoot("VersioningConfiguration")
                        .optional("Status", versioning == Versioning.OFF ? null : versioning.document())
                        .close());
    }

    private S3Response put(S3Request.OfBucket request) {
        Versioning versioning = XmlReader.parse(
                settings.body(request), "VersioningConfiguration", BucketVersioningOperations::versioning);
        if (versioning == Versioning.SUSPENDED
                && settings.current(request).setting(BucketSetting.OBJECT_LOCK).isPresent()) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_BUCKET_STATE,
                    "An Object Lock configuration is present on this bucket, so the versioning state cannot be"
                            + " changed.");
        }
        settings.put(request, BucketSetting.VERSIONING, versioning.document());
        return S3Response.ok();
    }

    private static Versioning versioning(XmlElement document) {
        if (!document.text("MfaDelete").map(String::strip).orElse("Disabled").equals("Disabled")) {
            document.refuse("MfaDelete", "It can only be Disabled. Object lock protects versions against deletion.");
        }
        if (document.text("ExcludeFolders").filter("true"::equals).isPresent()
                || document.child("ExcludedPrefixes").isPresent()) {
            throw new S3ErrorException(
                    S3ErrorCode.NOT_IMPLEMENTED,
                    "Versioning applies to all objects of a bucket. Excluding prefixes is not implemented.");
        }
        return switch (document.text("Status").map(String::strip).orElse("")) {
            case "Enabled" -> Versioning.ENABLED;
            case "Suspended" -> Versioning.SUSPENDED;
            case "" ->
                throw new S3ErrorException(
                        S3ErrorCode.ILLEGAL_VERSIONING_CONFIGURATION, "The Versioning element must be specified");
            default -> throw new S3ErrorException(S3ErrorCode.MALFORMED_XML);
        };
    }
}
