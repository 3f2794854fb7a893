package dev.anvil.gateway.s3.object;

import static dev.anvil.gateway.s3.S3OperationHandler.onBucket;
import static dev.anvil.gateway.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.DeletionRefused;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionResult;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ReplicaSourceVersion;
import dev.anvil.gateway.s3.BatchObjectKeyAuthorizer;
import dev.anvil.gateway.s3.CriticalHeaders;
import dev.anvil.gateway.s3.S3Operation;
import dev.anvil.gateway.s3.S3OperationHandler;
import dev.anvil.gateway.s3.S3OperationProvider;
import dev.anvil.gateway.s3.S3Request;
import dev.anvil.gateway.s3.S3RequestAuthorizer;
import dev.anvil.gateway.s3.S3RequestContext;
import dev.anvil.gateway.s3.S3Response;
import dev.anvil.gateway.s3.ServiceFailureToS3ErrorConverter;
import dev.anvil.gateway.s3.StaleBucketRetry;
import dev.anvil.gateway.s3.header.ChecksumCodec;
import dev.anvil.gateway.s3.header.ReplicaSourceVersionParser;
import dev.anvil.gateway.s3.header.VersionParameter;
import dev.anvil.gateway.s3.header.WritePreconditionsParser;
import dev.anvil.gateway.s3.lock.ObjectLockHeaders;
import dev.anvil.gateway.s3.logging.AccessLogCollector;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.ReplicaHeaders;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Serves DeleteObject and DeleteObjects. Deleting a missing object succeeds. */
@Component
final class ObjectDeletionOperations implements S3OperationProvider {
    private final ObjectCatalogue objects;
    private final StaleBucketRetry bucketRetry;
    private final S3RequestAuthorizer access;
    private final AccessLogCollector logs;

    ObjectDeletionOperations(
            ObjectCatalogue objects,
            StaleBucketRetry bucketRetry,
            S3RequestAuthorizer access,
            AccessLogCollector logs) {
        this.objects = objects;
        this.bucketRetry = bucketRetry;
        this.access = access;
        this.logs = logs;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onObject(S3Operation.DELETE_OBJECT, this::delete),
                onBucket(S3Operation.DELETE_OBJECTS, this::deleteAll));
    }

    /** Deletes an object, or one of its versions permanently. */
    private S3Response delete(S3Request.OfObject request) {
        S3RequestContext context = request.context();
        boolean isReplica = ReplicaHeaders.areOfDeleteMarker(context.headers());
        if (isReplica) {
            StoredReplicaUpdater.requireVersioning(request.bucket());
        }
        @Nullable ReplicaSourceVersion original = isReplica ? ReplicaSourceVersionParser.parse(context) : null;
        if (original != null
                && original.id().isNull()
                && !access.mayDeleteVersions(context, request.bucket(), request.key())) {
            throw new S3ErrorException(
                    S3ErrorCode.ACCESS_DENIED,
                    "The replica would replace an object from before versioning, which needs the permission"
                            + " s3:DeleteObjectVersion.");
        }
        DeletionRequest deletion = new DeletionRequest(
                request.key(),
                isReplica ? null : VersionParameter.of(context).orElse(null),
                WritePreconditionsParser.ofDelete(context.headers()),
                ObjectLockOperations.mayBypass(access, context, request.bucket(), request.key()),
                original);
        CriticalHeaders.requireRead(context);
        DeletionSucceeded deleted = bucketRetry.call(request.bucket(), bucket -> objects.delete(bucket.id(), deletion));
        return S3Response.noContent()
                .header(ObjectResponseHeaders.DELETE_MARKER, deleted.deleteMarker() ? "true" : null)
                .header(
                        ObjectResponseHeaders.VERSION_ID,
                        deleted.versioned() && deleted.version() != null
                                ? deleted.version().value()
                                : null);
    }

    /** Deletes up to a thousand objects. Each is authorized and deleted separately. */
    private S3Response deleteAll(S3Request.OfBucket request) {
        S3RequestContext context = request.context();
        requireIntegrity(context);
        DeleteObjectsDocument document =
                context.body().readDocument(DeleteObjectsDocument.MAX_BYTES, DeleteObjectsDocument::parse);
        BatchObjectKeyAuthorizer keys = access.keyAuthorizer(request);
        List<DeletionRequest> allowed = document.deletions().stream()
                .filter(deletion -> keys.allows(deletion.key(), deletion.version() != null))
                .toList();
        List<DeletionResult> results = allowed.isEmpty() ? List.of() : delete(request, keys, allowed);
        DeleteObjectsResult result =
                new DeleteObjectsResult(document.quiet(), outcomes(document.deletions(), allowed, results));
        result.outcomes().forEach(outcome -> log(request, outcome));
        return S3Response.ok().xml(result::writeTo);
    }

    private List<DeletionResult> delete(
            S3Request.OfBucket request, BatchObjectKeyAuthorizer keys, List<DeletionRequest> allowed) {
        List<DeletionRequest> deletions =
                ObjectLockHeaders.requestsBypass(request.context().headers())
                        ? withGovernanceBypass(keys, allowed)
                        : allowed;
        CriticalHeaders.requireRead(request.context());
        return bucketRetry.call(request.bucket(), bucket -> objects.deleteAll(bucket.id(), deletions));
    }

    private void log(S3Request.OfBucket request, DeleteObjectsResult.Outcome outcome) {
        S3ErrorCode error = outcome.result() instanceof DeletionRefused refused
                ? ServiceFailureToS3ErrorConverter.codeOf(refused.refusal())
                : null;
        logs.addDeletion(request, outcome.deletion().key(), outcome.deletion().version(), error);
    }

    private static List<DeletionRequest> withGovernanceBypass(
            BatchObjectKeyAuthorizer keys, List<DeletionRequest> deletions) {
        return deletions.stream()
                .map(deletion -> keys.mayBypassGovernance(deletion.key()) ? deletion.bypassingGovernance() : deletion)
                .toList();
    }

    private static List<DeleteObjectsResult.Outcome> outcomes(
            List<DeletionRequest> all, List<DeletionRequest> allowed, List<DeletionResult> results) {
        List<DeleteObjectsResult.Outcome> outcomes = new ArrayList<>();
        int next = 0;
        for (DeletionRequest deletion : all) {
            // Both lists contain the same objects in the order of the document.
            boolean wasAllowed = next < allowed.size() && allowed.get(next) == deletion;
            DeletionResult result = wasAllowed
                    ? results.get(next++)
                    : new DeletionRefused(RefusalReason.ACCESS_DENIED, S3ErrorCode.ACCESS_DENIED.message());
            outcomes.add(new DeleteObjectsResult.Outcome(deletion, result));
        }
        return outcomes;
    }

    /** A truncated document could delete other objects than intended, so a digest is required. */
    private static void requireIntegrity(S3RequestContext context) {
        if (!context.headers().contains("content-md5")
                && ChecksumCodec.of(context.headers()).isEmpty()
                && context.body().declaredChecksum().isEmpty()) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "Missing required header for this request: Content-MD5 OR x-amz-checksum-*");
        }
    }
}
