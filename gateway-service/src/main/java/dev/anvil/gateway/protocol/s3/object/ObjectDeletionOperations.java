package dev.anvil.gateway.protocol.s3.object;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onBucket;
import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.DeletionRefused;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionResult;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.gateway.operation.object.ObjectDelete;
import dev.anvil.gateway.protocol.s3.CriticalHeaders;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestAuthorizer;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.ServiceFailureConverter;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.gateway.protocol.s3.header.OriginalParser;
import dev.anvil.gateway.protocol.s3.header.VersionParameter;
import dev.anvil.gateway.protocol.s3.header.WritePreconditionsParser;
import dev.anvil.gateway.protocol.s3.lock.ObjectLockHeaders;
import dev.anvil.gateway.protocol.s3.logging.AccessLogCollector;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.ReplicaHeaders;
import java.util.List;
import java.util.stream.IntStream;
import org.springframework.stereotype.Component;

/** Translates DeleteObject and DeleteObjects to {@link ObjectDelete}. */
@Component
final class ObjectDeletionOperations implements S3OperationProvider {
    private final ObjectDelete deletes;
    private final S3RequestAuthorizer authorizer;
    private final AccessLogCollector logs;

    ObjectDeletionOperations(ObjectDelete deletes, S3RequestAuthorizer authorizer, AccessLogCollector logs) {
        this.deletes = deletes;
        this.authorizer = authorizer;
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
        DeletionRequest deletion = new DeletionRequest(
                request.key(),
                isReplica ? null : VersionParameter.of(context).orElse(null),
                WritePreconditionsParser.ofDelete(context.headers()),
                ObjectLockHeaders.requestsBypass(context.headers()),
                isReplica ? OriginalParser.parse(context) : null);
        CriticalHeaders.requireRead(context);
        DeletionSucceeded deleted = deletes.delete(authorizer.requester(request), request.bucket(), deletion);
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
        List<DeletionRequest> deletions = ObjectLockHeaders.requestsBypass(context.headers())
                ? document.deletions().stream()
                        .map(DeletionRequest::bypassingGovernance)
                        .toList()
                : document.deletions();
        CriticalHeaders.requireRead(context);
        List<DeletionResult> results = deletes.deleteAll(authorizer.requester(request), request.bucket(), deletions);
        DeleteObjectsResult result = new DeleteObjectsResult(
                document.quiet(),
                IntStream.range(0, deletions.size())
                        .mapToObj(index -> new DeleteObjectsResult.Outcome(deletions.get(index), results.get(index)))
                        .toList());
        result.outcomes().forEach(outcome -> log(request, outcome));
        return S3Response.ok().xml(result::writeTo);
    }

    private void log(S3Request.OfBucket request, DeleteObjectsResult.Outcome outcome) {
        S3ErrorCode error = outcome.result() instanceof DeletionRefused refused
                ? ServiceFailureConverter.codeOf(refused.refusal())
                : null;
        logs.addDeletion(request, outcome.deletion().key(), outcome.deletion().version(), error);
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
