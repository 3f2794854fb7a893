package dev.anvil.gc.expire;

import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.listing.PageLimit;
import dev.anvil.catalogue.listing.UploadPage;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The contents of a bucket according to the catalogue. */
public interface LifecycleCatalogue {
    int PAGE = PageLimit.MAX;

    /** A bucket with the XML of its lifecycle rules, if it has any. */
    record BucketLifecycle(BucketId id, Optional<String> document) {}

    /** Returns empty if the bucket no longer exists. */
    Optional<BucketLifecycle> find(String name);

    /** Returns versions ordered by key, newest first. */
    VersionPage versions(BucketId bucket, String prefix, String afterKey, String afterVersion, int limit);

    UploadPage uploads(BucketId bucket, String prefix, String afterKey, String afterUpload);

    Map<String, String> tags(BucketId bucket, ObjectKey key, VersionId version);

    /** Returns the number of deleted versions, without those that no longer existed or were locked. */
    int delete(BucketId bucket, List<DeletionRequest> deletions);

    void abort(UploadRef upload);
}
