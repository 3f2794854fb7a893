package dev.anvil.gateway.operation.object;

import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.catalogue.attribute.AttributeChangeTimes;
import dev.anvil.catalogue.attribute.Encryption;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.Versioning;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.operation.content.ContentReader;
import dev.anvil.gateway.operation.encryption.DataKeyFactory;
import dev.anvil.model.BlobId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * The rules for versions of other stores. These send a version again if its tags or its object lock have changed, or
 * after a crash.
 */
@Component
final class Replicas {
    private final ObjectCatalogue objects;
    private final StaleBucketRetry bucketRetry;
    private final ContentReader reader;
    private final DataKeyFactory dataKeys;

    Replicas(ObjectCatalogue objects, StaleBucketRetry bucketRetry, ContentReader reader, DataKeyFactory dataKeys) {
        this.objects = objects;
        this.bucketRetry = bucketRetry;
        this.reader = reader;
        this.dataKeys = dataKeys;
    }

    /**
     * If the replica is stored already, merges the tags and the object lock that the request contains with the stored
     * ones, and refuses the request before the client sends the content, unless the stored content cannot be read.
     * The catalogue then decides in the commit whether the content is the same.
     */
    ObjectPut.Admitted admit(Requester requester, ObjectPut.Admitted admitted, NewObject.Replica replica) {
        NewObject object = admitted.object();
        Original original = replica.original();
        ResolvedVersion stored = find(object, original);
        if (stored == null && replica.settingsOnly()) {
            throw RefusalReason.PRECONDITION_FAILED.failure("the version was deleted here");
        }
        if (stored == null || isReplacedBy(original, stored)) {
            if (stored != null) {
                requireMayReplace(requester, object.bucket(), object.key());
            }
            ObjectAttributes attributes = admitted.attributes();
            if (!object.statesRetention() && attributes.protection().retention() != null) {
                attributes = attributes.with(attributes.times().withLocalRetention());
            }
            return new ObjectPut.Admitted(object, attributes, admitted.dataKey(), admitted.author(), original);
        }
        if (stored instanceof ObjectVersion version && isOriginal(original, version)) {
            merge(requester, object, replica, version);
            if (!(version.attributes().protection().encryption() instanceof Encryption.CustomerKeyCheck)
                    && (!reader.isAvailable(version) || (!replica.settingsOnly() && reader.isLost(version)))) {
                return asRepair(admitted, original, version);
            }
        }
        throw RefusalReason.PRECONDITION_FAILED.failure("the version is stored already");
    }

    /** The blobs that replace lost ones are encrypted with the data key of the stored version. */
    private ObjectPut.Admitted asRepair(ObjectPut.Admitted admitted, Original original, ObjectVersion stored) {
        Encryption encryption = stored.attributes().protection().encryption();
        BlobId lost = stored.blobs().findFirst().orElse(null);
        return new ObjectPut.Admitted(
                admitted.object(),
                admitted.attributes().with(admitted.attributes().protection().with(encryption)),
                dataKeys.reuse(encryption),
                admitted.author(),
                new Original(original.id(), original.modified(), false, lost));
    }

    /** Merges the tags and the object lock of the request with those of the stored replica, which it returns. */
    ObjectVersion changeSettings(Requester requester, NewObject object, NewObject.Replica replica) {
        ResolvedVersion stored = find(object, replica.original());
        if (stored == null) {
            throw RefusalReason.NO_SUCH_VERSION.failure("the version is not stored here");
        }
        if (!(stored instanceof ObjectVersion version) || !isOriginal(replica.original(), version)) {
            throw RefusalReason.PRECONDITION_FAILED.failure("another version is stored");
        }
        merge(requester, object, replica, version);
        return version;
    }

    private @Nullable ResolvedVersion find(NewObject object, Original original) {
        // A bucket that never had versioning accepts replicas without a version id, and keeps the newest one.
        if (object.bucket().versioning() != Versioning.OFF || !original.id().isNull()) {
            requireVersioning(object.bucket());
        }
        try {
            return bucketRetry.call(
                    object.bucket(),
                    bucket -> objects.lookUp(bucket.id(), object.key(), original.id(), ByteSelection.ALL));
        } catch (ServiceFailure e) {
            if (e.is(RefusalReason.NO_SUCH_KEY) || e.is(RefusalReason.NO_SUCH_VERSION)) {
                return null;
            }
            throw e;
        }
    }

    static void requireMayReplace(Requester requester, Bucket bucket, ObjectKey key) {
        if (!requester.allows(ObjectPermissions.REPLACE_VERSION, bucket, key)) {
            throw new S3ErrorException(
                    S3ErrorCode.ACCESS_DENIED,
                    "The replica would replace an older object from before versioning, which needs the permission"
                            + " s3:DeleteObjectVersion.");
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
    private static boolean isReplacedBy(Original original, ResolvedVersion stored) {
        Instant modified = original.modified();
        return original.id().equals(VersionId.NULL)
                && modified != null
                && stored.modified().isBefore(modified);
    }

    /** An older object from before versioning does not change the settings of the newer one. */
    private static boolean isOriginal(Original original, ObjectVersion stored) {
        Instant modified = original.modified();
        return !original.id().equals(VersionId.NULL)
                || modified == null
                || stored.modified().equals(modified);
    }

    /** Settings that the request does not contain stay as they are. */
    private void merge(Requester requester, NewObject object, NewObject.Replica replica, ObjectVersion stored) {
        ObjectAttributes sent = object.attributes();
        ObjectAttributes tags = replica.hasTags() ? sent : stored.attributes();
        ObjectAttributes retention = object.statesRetention() ? sent : stored.attributes();
        ObjectAttributes legalHold = sent.protection().legalHold() != null ? sent : stored.attributes();
        ObjectAttributes settings = ObjectAttributes.NONE
                .withTags(tags.tags())
                .with(new Protection(
                        retention.protection().retention(),
                        legalHold.protection().legalHold(),
                        null))
                .with(new AttributeChangeTimes(
                        tags.times().tags(),
                        retention.times().retention(),
                        legalHold.times().legalHold()));
        boolean mayBypass = requester.allows(ObjectPermissions.BYPASS_GOVERNANCE, object.bucket(), object.key());
        try {
            objects.mergeReplica(object.bucket().id(), stored, settings, mayBypass, requester.author());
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
}
