package dev.anvil.gateway.s3.object;

import static dev.anvil.gateway.s3.S3OperationHandler.onObject;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.ReplicaSourceVersion;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.s3.CriticalHeaders;
import dev.anvil.gateway.s3.S3Operation;
import dev.anvil.gateway.s3.S3OperationHandler;
import dev.anvil.gateway.s3.S3OperationProvider;
import dev.anvil.gateway.s3.S3Request;
import dev.anvil.gateway.s3.S3RequestContext;
import dev.anvil.gateway.s3.S3Response;
import dev.anvil.gateway.s3.acl.RequestedAclResolver;
import dev.anvil.gateway.s3.encryption.ObjectEncryptionKeyResolver;
import dev.anvil.gateway.s3.header.ChecksumCodec;
import dev.anvil.gateway.s3.header.CopySource;
import dev.anvil.gateway.s3.header.ReplicaSourceVersionParser;
import dev.anvil.gateway.s3.header.UploadHeaderValidator;
import dev.anvil.gateway.s3.header.WritePreconditionsParser;
import dev.anvil.gateway.s3.lock.ObjectLockHeaders;
import dev.anvil.model.ETag;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlWriter;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Copies an object. A copy onto itself must change something. */
@Component
final class CopyObjectOperation implements S3OperationProvider {
    /** The number of attempts if the source is overwritten during the copy. */
    private static final int MAX_ATTEMPTS = 5;

    private final CopySourceLookup sources;
    private final ServerSideObjectCopier copying;
    private final InstantSource clock;
    private final RequestedAclResolver acls;
    private final StoredReplicaUpdater storedReplicas;

    CopyObjectOperation(
            CopySourceLookup sources,
            ServerSideObjectCopier copying,
            InstantSource clock,
            RequestedAclResolver acls,
            StoredReplicaUpdater storedReplicas) {
        this.sources = sources;
        this.copying = copying;
        this.clock = clock;
        this.acls = acls;
        this.storedReplicas = storedReplicas;
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(onObject(S3Operation.COPY_OBJECT, this::copy));
    }

    private S3Response copy(S3Request.OfObject request) throws IOException {
        S3RequestContext context = request.context();
        CopyDirectives directives = CopyDirectives.of(context.headers());
        ReplicaSourceVersion original = ReplicaSourceVersionParser.parse(context);
        if (original != null) {
            return changeSettings(request, directives, original);
        }
        boolean checksumRequested =
                ServerSideObjectCopier.requestedChecksum(context.headers()).isPresent();
        WritePreconditions conditions = WritePreconditionsParser.ofPut(context.headers());
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            CopySourceLookup.Source source = sources.find(request, null);
            UploadHeaderValidator.requireCopyable(source.version().size());
            if (!directives.replaceTags()) {
                sources.requireCopyOfTags(request, source);
            }
            if (!checksumRequested) {
                requireChange(request, source, directives);
            }
            Optional<S3Response> response = copy(request, source, directives, conditions);
            if (response.isPresent()) {
                return response.get();
            }
        }
        throw new S3ErrorException(S3ErrorCode.SLOW_DOWN);
    }

    /** MinIO copies the replica of an object onto itself after its tags or its object lock have changed. */
    private S3Response changeSettings(
            S3Request.OfObject request, CopyDirectives directives, ReplicaSourceVersion original) {
        S3RequestContext context = request.context();
        CopySource source = CopySource.of(context.headers());
        if (!source.bucket().equals(request.bucket().name()) || !source.key().equals(request.key())) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_ARGUMENT,
                    "A replica can only be copied onto itself, to change its tags and its object lock.");
        }
        ObjectAttributes attributes = directives
                .requested()
                .with(ObjectLockHeaders.of(context.headers(), request.bucket(), context.received()))
                .with(ReplicaSourceVersionParser.parseSettingTimes(context));
        CriticalHeaders.requireRead(context);
        ObjectVersion changed = storedReplicas.changeSettings(request, original, attributes);
        return S3Response.ok().xml(xml -> write(xml, changed.modified(), changed.etag(), changed.checksums()));
    }

    /** Returns empty if the source was overwritten in the meantime. */
    private Optional<S3Response> copy(
            S3Request.OfObject request,
            CopySourceLookup.Source source,
            CopyDirectives directives,
            WritePreconditions conditions)
            throws IOException {
        S3RequestContext context = request.context();
        ObjectVersion sourceVersion = source.version();
        ObjectAttributes attributes = directives
                .attributes(sourceVersion.attributes())
                .with(ObjectLockHeaders.of(context.headers(), request.bucket(), clock.instant()))
                .withAcl(acls.ofNewObject(context, request.bucket()));
        ServerSideObjectCopier.Target target = new ServerSideObjectCopier.Target(
                request.bucket(), request.key(), attributes, conditions, context.appId());
        return copying.copy(context.headers(), source, target)
                .map(copied -> ObjectEncryptionKeyResolver.addTo(
                                ObjectResponseHeaders.written(copied.committed()),
                                copied.encryption(),
                                context.headers())
                        .header(
                                "x-amz-copy-source-version-id",
                                ObjectResponseHeaders.versionId(source.bucket(), sourceVersion.version()))
                        .xml(xml -> write(
                                xml,
                                copied.committed().modified(),
                                copied.committed().etag(),
                                copied.committed().checksums())));
    }

    private static void requireChange(
            S3Request.OfObject request, CopySourceLookup.Source source, CopyDirectives directives) {
        Bucket sourceBucket = source.bucket();
        boolean ontoItself = sourceBucket.name().equals(request.bucket().name())
                && sourceBucket.id().at() == null
                && source.requested().key().equals(request.key())
                && source.requested().version() == null;
        if (ontoItself
                && !directives.changeAnything()
                && !ObjectEncryptionKeyResolver.isEncryptionRequested(
                        request.context().headers())) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "This copy request is illegal because it is trying to copy an object to itself without changing the "
                            + "object's metadata, storage class, website redirect location or encryption attributes.");
        }
    }

    private static void write(XmlWriter xml, Instant modified, ETag etag, List<StoredChecksum> checksums) {
        xml.openRoot("CopyObjectResult").element("LastModified", modified).element("ETag", etag.quoted());
        ChecksumCodec.writeWithType(xml, checksums);
        xml.close();
    }
}
