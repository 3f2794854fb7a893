package dev.anvil.gateway.operation.object;

import dev.anvil.catalogue.DeletionRefused;
import dev.anvil.catalogue.DeletionRequest;
import dev.anvil.catalogue.DeletionResult;
import dev.anvil.catalogue.DeletionSucceeded;
import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.operation.bucket.StaleBucketRetry;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.http.CpuTimeSlicer;
import java.util.ArrayList;
import java.util.List;
import org.springframework.stereotype.Component;

/**
 * Deletes objects, or versions of them for good. Deleting a missing object succeeds. A request to bypass retention in
 * governance mode is ignored if the caller lacks the permission.
 */
@Component
public final class ObjectDelete {
    private static final DeletionResult DENIED =
            new DeletionRefused(RefusalReason.ACCESS_DENIED, S3ErrorCode.ACCESS_DENIED.message());

    private final ObjectCatalogue objects;
    private final StaleBucketRetry bucketRetry;

    ObjectDelete(ObjectCatalogue objects, StaleBucketRetry bucketRetry) {
        this.objects = objects;
        this.bucketRetry = bucketRetry;
    }

    public DeletionSucceeded delete(Requester requester, Bucket bucket, DeletionRequest deletion) {
        Original original = deletion.original();
        if (original != null) {
            Replicas.requireVersioning(bucket);
            if (original.id().isNull()) {
                Replicas.requireMayReplace(requester, bucket, deletion.key());
            }
        }
        requester.require(permissionFor(deletion), bucket, deletion.key());
        DeletionRequest permitted = permitted(requester, bucket, deletion);
        return bucketRetry.call(bucket, current -> objects.delete(current.id(), permitted));
    }

    /** Authorizes and deletes each object separately. The results are in the order of the deletions. */
    public List<DeletionResult> deleteAll(Requester requester, Bucket bucket, List<DeletionRequest> deletions) {
        // Comparing a thousand keys with all patterns of a large policy takes seconds.
        CpuTimeSlicer slice = new CpuTimeSlicer();
        List<DeletionRequest> allowed = new ArrayList<>();
        List<Integer> denied = new ArrayList<>();
        for (int index = 0; index < deletions.size(); index++) {
            slice.pauseIfOver();
            DeletionRequest deletion = deletions.get(index);
            if (requester.allows(permissionFor(deletion), bucket, deletion.key())) {
                allowed.add(permitted(requester, bucket, deletion));
            } else {
                denied.add(index);
            }
        }
        List<DeletionResult> results = new ArrayList<>();
        if (!allowed.isEmpty()) {
            results.addAll(bucketRetry.call(bucket, current -> objects.deleteAll(current.id(), allowed)));
        }
        denied.forEach(index -> results.add(index, DENIED));
        return results;
    }

    /** The replica of a delete marker names a version too. */
    private static RequiredPermission permissionFor(DeletionRequest deletion) {
        return ObjectPermissions.delete(deletion.version() != null || deletion.original() != null);
    }

    private static DeletionRequest permitted(Requester requester, Bucket bucket, DeletionRequest deletion) {
        boolean bypass = deletion.bypassGovernance()
                && requester.allows(ObjectPermissions.BYPASS_GOVERNANCE, bucket, deletion.key());
        return new DeletionRequest(
                deletion.key(),
                deletion.version(),
                deletion.preconditions(),
                bypass,
                deletion.original(),
                requester.author());
    }
}
