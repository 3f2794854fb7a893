package dev.anvil.gateway.s3.object;

import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.ReplicaSourceVersion;
import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.attribute.AttributeChangeTimes;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.ObjectLockAndEncryption;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.gateway.content.ContentReader;
import dev.anvil.gateway.s3.S3Request;
import dev.anvil.gateway.s3.S3RequestAuthorizer;
import dev.anvil.gateway.s3.StaleBucketRetry;
import dev.anvil.gateway.s3.header.ReplicaSourceVersionParser;
import dev.anvil.gateway.s3.object.ReplicaOrImportOrigin.Accepted;
import dev.anvil.model.BlobId;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.ReplicaHeaders;
import dev.anvil.s3.http.RequestHeaders;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Handles replicas that are stored already. Other stores send them again if their tags or their object lock have
 * changed, or after a crash.
 */
@Component
public final class StoredReplicaUpdater implements ReplicaOrImportOrigin.Parser {
    private final ObjectCatalogue objects;
    private final StaleBucketRetry bucketRetry;
    private final ContentReader reader;
    private final S3RequestAuthorizer access;

    StoredReplicaUpdater(
            ObjectCatalogue objects, StaleBucketRetry bucketRetry, ContentReader reader, S3RequestAuthorizer access) {
        this.objects = objects;
        this.bucketRetry = bucketRetry;
        this.reader = reader;
        this.access = access;
    }

    @Override
    public ReplicaOrImportOrigin parse(S3Request.OfObject request) {
        AttributeChangeTimes times = ReplicaSourceVersionParser.parseSettingTimes(request.context());
        ReplicaSourceVersion original = ReplicaSourceVersionParser.parse(request.context());
        boolean settingsOnly = ReplicaHeaders.areOfSettings(request.context().headers());
        return new ReplicaOrImportOrigin() {
            @Override
            public ObjectAttributes addTo(ObjectAttributes attributes) {
                return attributes.with(times);
            }

            @Override
            public Accepted requireNew(ObjectAttributes attributes) {
                return StoredReplicaUpdater.this.requireNew(request, original, attributes, settingsOnly);
            }
        };
    }

    /**
     * If the replica is stored already, merges the tags and the object lock that the request contains with the stored
     * ones, and refuses the request before the client sends the content, unless the stored content cannot be read.
     * The catalogue then decides in the commit whether the content is the same.
     *
     * @param original null if the request does not send a replica
     * @param settingsOnly whether the replica is not needed if the version no longer exists here
     */
    private Accepted requireNew(
            S3Request.OfObject request,
            @Nullable ReplicaSourceVersion original,
            ObjectAttributes attributes,
            boolean settingsOnly) {
        if (original == null) {
            return new Accepted(null, attributes);
        }
        requireVersioning(request.bucket(), original);
        Optional<ResolvedVersion> stored =
                bucketRetry.call(request.bucket(), bucket -> find(bucket.id(), request.key(), original));
        if (stored.isEmpty() && settingsOnly) {
            throw RefusalReason.PRECONDITION_FAILED.failure("the version was deleted here");
        }
        if (stored.isEmpty()) {
            return new Accepted(original, attributes);
        }
        if (isReplacedBy(original, stored.get())) {
            if (!access.mayDeleteVersions(request.context(), request.bucket(), request.key())) {
                throw new S3ErrorException(
                        S3ErrorCode.ACCESS_DENIED,
                        "The replica would replace an older object from before versioning, which needs the permission"
                                + " s3:DeleteObjectVersion.");
            }
            return new Accepted(original, attributes);
        }
        if (stored.get() instanceof ObjectVersion version && isOriginal(original, version)) {
            merge(request, version, settings(request.context().headers(), attributes, version.attributes()));
            Encryption encryption = version.attributes().protection().encryption();
            if (!(encryption instanceof Encryption.CustomerKeyCheck)
                    && (!reader.isAvailable(version) || (!settingsOnly && reader.isLost(version)))) {
                BlobId lost = version.blobs().findFirst().orElse(null);
                return new Accepted(
                        new ReplicaSourceVersion(original.id(), original.modified(), false, lost),
                        attributes.with(attributes.protection().with(encryption)));
            }
        }
        throw RefusalReason.PRECONDITION_FAILED.failure("the version is stored already");
    }

    private void merge(S3Request.OfObject request, ObjectVersion stored, ObjectAttributes settings) {
        try {
            objects.mergeReplica(
                    request.bucket().id(),
                    stored,
                    settings,
                    access.mayBypassGovernance(request.context(), request.bucket(), request.key()));
        } catch (ServiceFailure e) {
            if (e.is(RefusalReason.OBJECT_LOCKED)) {
                // The state of the replication contains this message.
                throw new S3ErrorException(
                        S3ErrorCode.ACCESS_DENIED,
                        "The replica would weaken the retention of the version. In governance mode this needs the"
                                + " permission s3:BypassGovernanceRetention, in compliance mode it is impossible.",
                        e);
            }
            throw e;
        }
    }

    /**
     * Merges the tags and the object lock that the request contains with those of the stored replica.
     *
     * @return the stored replica
     */
    ObjectVersion changeSettings(
            S3Request.OfObject request, ReplicaSourceVersion original, ObjectAttributes attributes) {
        requireVersioning(request.bucket(), original);
        ResolvedVersion stored = bucketRetry
                .call(request.bucket(), bucket -> find(bucket.id(), request.key(), original))
                .orElseThrow(() -> RefusalReason.NO_SUCH_VERSION.failure("the version is not stored here"));
        if (!(stored instanceof ObjectVersion version) || !isOriginal(original, version)) {
            throw RefusalReason.PRECONDITION_FAILED.failure("another version is stored");
        }
        merge(request, version, settings(request.context().headers(), attributes, version.attributes()));
        return version;
    }

    /** A bucket that never had versioning accepts replicas without a version id, and keeps the newest one. */
    private static void requireVersioning(Bucket bucket, ReplicaSourceVersion original) {
        if (bucket.versioning() != Versioning.OFF || !original.id().equals(VersionId.NULL)) {
            requireVersioning(bucket);
        }
    }

    /** Without versioning, an older replica would replace newer objects. */
    static void requireVersioning(Bucket bucket) {
        if (bucket.versioning() != Versioning.ENABLED) {
            throw RefusalReason.INVALID_BUCKET_STATE.failure("bucket '" + bucket.name()
                    + "' has no versioning, which replicas require: enable it there, or stop the replication");
        }
    }

    /** All versions from before versioning have the same id. The newest of them is kept. */
    private static boolean isReplacedBy(ReplicaSourceVersion original, ResolvedVersion stored) {
        Instant modified = original.modified();
        return original.id().equals(VersionId.NULL)
                && modified != null
                && stored.modified().isBefore(modified);
    }

    /** An older object from before versioning does not change the settings of the newer one. */
    private static boolean isOriginal(ReplicaSourceVersion original, ObjectVersion stored) {
        Instant modified = original.modified();
        return !original.id().equals(VersionId.NULL)
                || modified == null
                || stored.modified().equals(modified);
    }

    private Optional<ResolvedVersion> find(BucketId bucket, ObjectKey key, ReplicaSourceVersion original) {
        try {
            return Optional.of(objects.lookUp(bucket, key, original.id(), ByteSelection.ALL));
        } catch (ServiceFailure e) {
            if (e.is(RefusalReason.NO_SUCH_KEY) || e.is(RefusalReason.NO_SUCH_VERSION)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Settings that the request does not contain stay as they are. */
    private static ObjectAttributes settings(
            RequestHeaders headers, ObjectAttributes replica, ObjectAttributes stored) {
        // MinIO omits the tags if the last one was removed.
        boolean tags = headers.contains("x-amz-tagging") || headers.contains(ReplicaHeaders.TAGS_CHANGED);
        // Without these headers, the retention is the default of the bucket for new objects.
        boolean retention =
                headers.contains("x-amz-object-lock-mode") || headers.contains(ReplicaHeaders.RETENTION_CHANGED);
        boolean legalHold = replica.protection().legalHold() != null;
        return ObjectAttributes.NONE
                .withTags((tags ? replica : stored).tags())
                .with(new ObjectLockAndEncryption(
                        (retention ? replica : stored).protection().retention(),
                        (legalHold ? replica : stored).protection().legalHold(),
                        null))
                .with(new AttributeChangeTimes(
                        (tags ? replica : stored).times().tags(),
                        (retention ? replica : stored).times().retention(),
                        (legalHold ? replica : stored).times().legalHold()));
    }
}
