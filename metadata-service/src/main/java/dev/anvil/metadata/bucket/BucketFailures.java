package dev.anvil.metadata.bucket;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;

/** Creates the failures for refused operations on buckets. */
final class BucketFailures {
    private BucketFailures() {}

    static ServiceFailure unknown(BucketName name) {
        return RefusalReason.NO_SUCH_BUCKET.failure("unknown bucket '" + name + "'");
    }

    static ServiceFailure exists(Bucket existing, TenantId creator) {
        return existing.isOwnedBy(creator)
                ? RefusalReason.BUCKET_ALREADY_OWNED.failure(
                        "bucket '" + existing.name() + "' exists and belongs to this tenant")
                : RefusalReason.BUCKET_EXISTS.failure("bucket '" + existing.name() + "' exists");
    }

    static ServiceFailure otherRegion(RegionName region) {
        return RefusalReason.INVALID_ARGUMENT.failure(
                "this metadata service does not serve region '" + region + "': use a metadata service of that region");
    }
}
