package dev.anvil.gateway.grpc;

import static dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator.read;

import dev.anvil.api.v1.AbortUploadRequest;
import dev.anvil.api.v1.AbortUploadResponse;
import dev.anvil.api.v1.BeginUploadRequest;
import dev.anvil.api.v1.BeginUploadResponse;
import dev.anvil.api.v1.CompleteUploadRequest;
import dev.anvil.api.v1.ListPartsRequest;
import dev.anvil.api.v1.ListPartsResponse;
import dev.anvil.api.v1.PutObjectResponse;
import dev.anvil.api.v1.UploadedPart;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.listing.UploadId;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.PartPage;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.gateway.auth.AppPolicyAction;
import dev.anvil.gateway.s3.StaleBucketRetry;
import dev.anvil.model.Checksum;
import dev.anvil.model.ETag;
import dev.anvil.model.VersionId;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import org.springframework.stereotype.Component;

/** Creates, lists, completes and aborts multipart uploads. */
@Component
final class GrpcMultipartUploadHandler {
    private static final int PAGE_SIZE = 1_000;

    private final AuthorizingBucketLookup buckets;
    private final StaleBucketRetry retry;
    private final UploadCatalogue uploads;
    private final GrpcPutObjectHandler.QuotaCheck quota;
    private final BucketDefaultsForNewObjects defaults;
    private final InstantSource clock;

    GrpcMultipartUploadHandler(
            AuthorizingBucketLookup buckets,
            StaleBucketRetry retry,
            UploadCatalogue uploads,
            GrpcPutObjectHandler.QuotaCheck quota,
            BucketDefaultsForNewObjects defaults,
            InstantSource clock) {
        this.buckets = buckets;
        this.retry = retry;
        this.uploads = uploads;
        this.quota = quota;
        this.defaults = defaults;
        this.clock = clock;
    }

    BeginUploadResponse begin(ApiCaller caller, BeginUploadRequest request) {
        AuthorizingBucketLookup.Target target = buckets.authorizeObject(
                caller, AppPolicyAction.OBJECT_WRITE, request.getBucketName(), request.getObjectKey());
        quota.require(target.bucket(), 1, 1);
        return BeginUploadResponse.newBuilder()
                .setUploadId(retry.call(
                                target.bucket(),
                                bucket -> uploads.create(new NewUpload(
                                        bucket.id(),
                                        target.key(),
                                        GrpcPutObjectHandler.attributes(
                                                        request.getContentType(), request.getUserMetadataMap())
                                                .with(defaults.forBucket(bucket).protection()),
                                        Checksum.Algorithm.CRC64NVME,
                                        true,
                                        caller.app().id(),
                                        null)))
                        .id()
                        .value())
                .build();
    }

    ListPartsResponse listParts(ApiCaller caller, ListPartsRequest request) {
        AuthorizingBucketLookup.Target target = buckets.authorizeObject(
                caller, AppPolicyAction.OBJECT_WRITE, request.getBucketName(), request.getObjectKey());
        UploadId id = read(request.getUploadId(), UploadId::new);
        PartPage page = retry.call(
                target.bucket(),
                bucket -> uploads.listParts(
                        new UploadRef(bucket.id(), target.key(), id), request.getAfterPartNumber(), PAGE_SIZE));
        ListPartsResponse.Builder response = ListPartsResponse.newBuilder().setMore(page.more());
        page.parts()
                .forEach(part -> response.addParts(UploadedPart.newBuilder()
                        .setPartNumber(part.number())
                        .setSize(part.size())
                        .setEtag(part.etag().value())));
        return response.build();
    }

    PutObjectResponse complete(ApiCaller caller, CompleteUploadRequest request) {
        AuthorizingBucketLookup.Target target = buckets.authorizeObject(
                caller, AppPolicyAction.OBJECT_WRITE, request.getBucketName(), request.getObjectKey());
        UploadId id = read(request.getUploadId(), UploadId::new);
        List<CompletedPart> parts = request.getPartsList().stream()
                .map(part -> new CompletedPart(part.getPartNumber(), new ETag(part.getEtag()), List.of()))
                .toList();
        VersionId version = VersionId.create(clock.instant());
        return GrpcPutObjectHandler.response(retry.call(
                target.bucket(),
                bucket -> uploads.complete(new UploadCompletion(
                        new UploadRef(bucket.id(), target.key(), id),
                        version,
                        parts,
                        WritePreconditions.NONE,
                        List.of(),
                        OptionalLong.empty(),
                        caller.app().id(),
                        null))));
    }

    AbortUploadResponse abort(ApiCaller caller, AbortUploadRequest request) {
        AuthorizingBucketLookup.Target target = buckets.authorizeObject(
                caller, AppPolicyAction.OBJECT_WRITE, request.getBucketName(), request.getObjectKey());
        UploadId id = read(request.getUploadId(), UploadId::new);
        retry.call(target.bucket(), bucket -> {
            uploads.abort(new UploadRef(bucket.id(), target.key(), id));
            return id;
        });
        return AbortUploadResponse.getDefaultInstance();
    }
}
