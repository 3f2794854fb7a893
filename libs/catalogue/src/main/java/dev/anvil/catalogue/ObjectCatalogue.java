package dev.anvil.catalogue;

import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.blob.BlobStatus;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.catalogue.listing.PageLimit;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.listing.VersionQuery;
import dev.anvil.model.Author;
import dev.anvil.model.BlobId;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The objects of the region. Each change is one transaction and becomes visible to all readers at its commit. */
public interface ObjectCatalogue {
    int MAX_PAGE = PageLimit.MAX;

    /** The maximum number of layouts in one query. */
    int MAX_LAYOUTS = 64;

    /**
     * Makes a version visible. The rules of docs/PROTOCOL.md apply to the shards: if the commit is refused, the caller
     * deletes them (REFUSED); if the result is unknown, it must not (SILENT).
     */
    CommittedVersion commit(ObjectCommit commit);

    /**
     * Returns the version with this id, or the current one if {@code version} is null.
     *
     * @param bytes the bytes that will be read, whose layout is included; null if none
     */
    ResolvedVersion lookUp(BucketId bucket, ObjectKey key, @Nullable VersionId version, @Nullable ByteSelection bytes);

    /**
     * Returns the current locations of the shards of at most {@link #MAX_LAYOUTS} blobs. A deleted blob is missing
     * after its shards were deleted.
     */
    Map<BlobId, BlobStatus.Known> layouts(List<BlobId> blobs);

    DeletionSucceeded delete(BucketId bucket, DeletionRequest deletion);

    /** Deletes at most {@link #MAX_PAGE} objects. The results are in the order of the deletions. */
    List<DeletionResult> deleteAll(BucketId bucket, List<DeletionRequest> deletions);

    CommittedVersion copy(ObjectCopyCommit copy);

    /** Replaces the tags of exactly this version and returns its id. Refused if it was overwritten in the meantime. */
    VersionId putTags(BucketId bucket, ObjectVersion version, List<Tag> tags, @Nullable Author author);

    /** Changes the object lock of the given version, or of the current one, and returns its id. */
    VersionId changeObjectLock(
            BucketId bucket,
            ObjectKey key,
            @Nullable VersionId version,
            ObjectLockChange change,
            @Nullable Author author);

    /**
     * Merges the tags and the object lock of a replica into the version, which is stored already. Of each setting, the
     * latest change is valid. Refused if the version was overwritten in the meantime.
     *
     * @param bypassGovernance whether the replica may shorten or remove retention in governance mode
     */
    void mergeReplica(
            BucketId bucket,
            ObjectVersion stored,
            ObjectAttributes replica,
            boolean bypassGovernance,
            @Nullable Author author);

    /**
     * Replaces the access control list of exactly this version, and returns its id. Refused if it was overwritten since
     * the look-up. Null makes the object private to the bucket's owner.
     */
    VersionId putAcl(BucketId bucket, ObjectVersion version, @Nullable String acl, @Nullable Author author);

    /** Returns up to {@code limit} parts of a multipart object after the given number. Other objects have no parts. */
    ObjectPartPage parts(BucketId bucket, ObjectKey key, @Nullable VersionId version, int after, int limit);

    ObjectPage list(ListQuery query);

    VersionPage listVersions(VersionQuery query);
}
