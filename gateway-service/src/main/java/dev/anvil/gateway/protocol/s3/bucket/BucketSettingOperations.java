package dev.anvil.gateway.protocol.s3.bucket;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;

import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.operation.encryption.DataKeyFactory;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.s3.error.S3ErrorCode;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Serves the operations to get, put and delete those settings of buckets that clients exchange as whole documents. */
@Component
final class BucketSettingOperations implements S3OperationProvider {
    /**
     * A setting with its operations.
     *
     * @param missing the error if the setting does not exist
     */
    private record Document(
            BucketSetting setting,
            S3Operation get,
            S3Operation put,
            S3Operation delete,
            S3ErrorCode missing,
            BucketSettingValidator validator) {}

    private final List<Document> documents;
    private final BucketSettingStore settings;

    BucketSettingOperations(BucketSettingStore settings, DataKeyFactory dataKeys) {
        this.settings = settings;
        this.documents = List.of(
                new Document(
                        BucketSetting.TAGGING,
                        S3Operation.GET_BUCKET_TAGGING,
                        S3Operation.PUT_BUCKET_TAGGING,
                        S3Operation.DELETE_BUCKET_TAGGING,
                        S3ErrorCode.NO_SUCH_TAG_SET,
                        new BucketTagsValidator()),
                new Document(
                        BucketSetting.CORS,
                        S3Operation.GET_BUCKET_CORS,
                        S3Operation.PUT_BUCKET_CORS,
                        S3Operation.DELETE_BUCKET_CORS,
                        S3ErrorCode.NO_SUCH_CORS_CONFIGURATION,
                        new CorsValidator()),
                new Document(
                        BucketSetting.OWNERSHIP,
                        S3Operation.GET_BUCKET_OWNERSHIP_CONTROLS,
                        S3Operation.PUT_BUCKET_OWNERSHIP_CONTROLS,
                        S3Operation.DELETE_BUCKET_OWNERSHIP_CONTROLS,
                        S3ErrorCode.OWNERSHIP_CONTROLS_NOT_FOUND,
                        new OwnershipValidator()),
                new Document(
                        BucketSetting.WEBSITE,
                        S3Operation.GET_BUCKET_WEBSITE,
                        S3Operation.PUT_BUCKET_WEBSITE,
                        S3Operation.DELETE_BUCKET_WEBSITE,
                        S3ErrorCode.NO_SUCH_WEBSITE_CONFIGURATION,
                        new WebsiteValidator()),
                new Document(
                        BucketSetting.PUBLIC_ACCESS_BLOCK,
                        S3Operation.GET_PUBLIC_ACCESS_BLOCK,
                        S3Operation.PUT_PUBLIC_ACCESS_BLOCK,
                        S3Operation.DELETE_PUBLIC_ACCESS_BLOCK,
                        S3ErrorCode.NO_SUCH_PUBLIC_ACCESS_BLOCK_CONFIGURATION,
                        new PublicAccessBlockValidator()),
                new Document(
                        BucketSetting.ENCRYPTION,
                        S3Operation.GET_BUCKET_ENCRYPTION,
                        S3Operation.PUT_BUCKET_ENCRYPTION,
                        S3Operation.DELETE_BUCKET_ENCRYPTION,
                        S3ErrorCode.SERVER_SIDE_ENCRYPTION_CONFIGURATION_NOT_FOUND,
                        new EncryptionValidator(dataKeys)));
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return documents.stream()
                .flatMap(document -> Stream.of(
                        onBucket(document.get(), request -> get(document, request)),
                        onBucket(document.put(), request -> put(document, request)),
                        onBucket(document.delete(), request -> delete(document, request))))
                .toList();
    }

    /** Returns the document as it was normalized when it was set. */
    private S3Response get(Document document, S3Request.OfBucket request) {
        String text = settings.require(request, document.setting(), document.missing());
        return S3Response.ok().header("Content-Type", "application/xml").text(text);
    }

    private S3Response put(Document document, S3Request.OfBucket request) {
        BucketSettingValidator validator = document.validator();
        String normalized = validator.check(settings.body(request, validator.maxBytes()));
        validator.checkFor(settings.current(request), normalized);
        settings.put(request, document.setting(), normalized);
        return S3Response.ok();
    }

    /** Succeeds if the setting does not exist. */
    private S3Response delete(Document document, S3Request.OfBucket request) {
        settings.remove(request, document.setting());
        return S3Response.noContent();
    }
}
