package dev.anvil.gateway.protocol.s3.object;

import static dev.anvil.gateway.protocol.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectLockChange;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.gateway.operation.bucket.BucketObjectLock;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.operation.object.ObjectPermissions;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3RequestAuthorizer;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.header.VersionParameter;
import dev.anvil.gateway.protocol.s3.lock.ObjectLockHeaders;
import dev.anvil.model.Author;
import dev.anvil.model.VersionId;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Serves GetObjectRetention, PutObjectRetention, GetObjectLegalHold and PutObjectLegalHold. */
@Component
final class ObjectLockOperations implements S3OperationProvider {
    private static final int MAX_DOCUMENT_BYTES = 16 * 1024;

    private final ObjectLookup lookup;
    private final ObjectCatalogue objects;
    private final StaleBucketRetry bucketRetry;
    private final S3RequestAuthorizer authorizer;

    ObjectLockOperations(
            ObjectLookup lookup,
            ObjectCatalogue objects,
            StaleBucketRetry bucketRetry,
            S3RequestAuthorizer authorizer) {
        this.lookup = lookup;
        this.objects = objects;
        this.bucketRetry = bucketRetry;
        this.authorizer = authorizer;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(
                onObject(S3Operation.GET_OBJECT_RETENTION, this::getRetention),
                onObject(S3Operation.PUT_OBJECT_RETENTION, this::putRetention),
                onObject(S3Operation.GET_OBJECT_LEGAL_HOLD, this::getLegalHold),
                onObject(S3Operation.PUT_OBJECT_LEGAL_HOLD, this::putLegalHold));
    }

    /**
     * Returns whether the request asks to bypass retention in governance mode, and the caller may do so. Without the
     * permission, the header is ignored.
     */
    private boolean mayBypass(S3Request.OfObject request) {
        return ObjectLockHeaders.requestsBypass(request.context().headers())
                && authorizer
                        .requester(request)
                        .allows(ObjectPermissions.BYPASS_GOVERNANCE, request.bucket(), request.key());
    }

    private S3Response getRetention(S3Request.OfObject request) {
        Retention retention = protection(request).retention();
        if (retention == null) {
            throw new S3ErrorException(S3ErrorCode.NO_SUCH_OBJECT_LOCK_CONFIGURATION);
        }
        return S3Response.ok()
                .xml(xml -> xml.openRoot("Retention")
                        .element("Mode", retention.mode().name())
                        .element("RetainUntilDate", retention.until())
                        .close());
    }

    /** Shortening or removing the retention requires the permission to bypass governance mode. */
    private S3Response putRetention(S3Request.OfObject request) {
        Retention retention = XmlReader.parse(
                        request.context().body().readFully(MAX_DOCUMENT_BYTES),
                        "Retention",
                        document -> retention(document, request.context().received()))
                .orElse(null);
        S3RequestContext authorized = authorizer.authorizeLockChange(request, ObjectLockHeaders.ofRetention(retention));
        BucketObjectLock.require(request.bucket());
        if (retention != null) {
            request.bucket()
                    .quotas()
                    .requireLockAllowed(retention.until(), request.context().received());
        }
        return change(
                request,
                new ObjectLockChange.RetentionChange(
                        retention, mayBypass(new S3Request.OfObject(authorized, request.bucket(), request.key()))));
    }

    /** An empty document removes the retention. */
    private static Optional<Retention> retention(XmlElement document, Instant now) {
        if (!document.text("EventHold").map(String::strip).orElse("OFF").equals("OFF")) {
            document.refuse("EventHold", "Use a legal hold.");
        }
        document.refuse("EventHoldDuration", "Use a legal hold.");
        Optional<String> mode = document.text("Mode");
        Optional<String> until = document.text("RetainUntilDate");
        if (mode.isEmpty() && until.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Retention(
                mode.map(String::strip).flatMap(BucketObjectLock::mode).orElseThrow(XmlReader::malformed),
                ObjectLockHeaders.requireFuture(
                        until.flatMap(ObjectLockHeaders::instant).orElseThrow(XmlReader::malformed), now)));
    }

    private S3Response getLegalHold(S3Request.OfObject request) {
        String status = ObjectLockHeaders.onOrOff(protection(request).legalHold());
        if (status == null) {
            throw new S3ErrorException(S3ErrorCode.NO_SUCH_OBJECT_LOCK_CONFIGURATION);
        }
        return S3Response.ok()
                .xml(xml -> xml.openRoot("LegalHold").element("Status", status).close());
    }

    private S3Response putLegalHold(S3Request.OfObject request) {
        String status = XmlReader.parse(
                request.context().body().readFully(MAX_DOCUMENT_BYTES),
                "LegalHold",
                document -> document.text("Status").map(String::strip).orElse(""));
        boolean on = switch (status) {
            case "ON" -> true;
            case "OFF" -> false;
            default -> throw XmlReader.malformed();
        };
        S3RequestContext _ = authorizer.authorizeLockChange(request, ObjectLockHeaders.ofLegalHold(on));
        BucketObjectLock.require(request.bucket());
        return change(request, new ObjectLockChange.LegalHoldChange(on));
    }

    private Protection protection(S3Request.OfObject request) {
        ObjectVersion version = lookup.findAuthorized(request);
        BucketObjectLock.require(request.bucket());
        return version.attributes().protection();
    }

    private S3Response change(S3Request.OfObject request, ObjectLockChange change) {
        VersionId requested = VersionParameter.of(request.context()).orElse(null);
        Author author = request.context().caller().author();
        VersionId updated = bucketRetry.call(
                request.bucket(),
                bucket -> objects.changeObjectLock(bucket.id(), request.key(), requested, change, author));
        return S3Response.ok()
                .header(ObjectResponseHeaders.VERSION_ID, ObjectResponseHeaders.versionId(request.bucket(), updated));
    }
}
