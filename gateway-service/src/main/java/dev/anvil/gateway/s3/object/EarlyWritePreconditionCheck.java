package dev.anvil.gateway.s3.object;

import dev.anvil.catalogue.ObjectCatalogue;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.s3.StaleBucketRetry;
import dev.anvil.model.ObjectKey;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * Checks the conditions of a write before the body is read, so that a client with {@code Expect: 100-continue} never
 * sends a body that would be refused. The catalogue checks them again in its transaction.
 */
public final class EarlyWritePreconditionCheck {
    private static final String ANY = "*";

    private final ObjectCatalogue objects;
    private final StaleBucketRetry bucketRetry;

    public EarlyWritePreconditionCheck(ObjectCatalogue objects, StaleBucketRetry bucketRetry) {
        this.objects = objects;
        this.bucketRetry = bucketRetry;
    }

    /** Throws the same error as the commit would. Without conditions the catalogue is not called. */
    public void require(Bucket bucket, ObjectKey key, WritePreconditions conditions) {
        String match = conditions.ifMatch();
        String noneMatch = conditions.ifNoneMatch();
        Instant unmodifiedSince = conditions.ifUnmodifiedSince();
        if (match == null && noneMatch == null && unmodifiedSince == null) {
            return;
        }
        ObjectVersion version = current(bucket, key);
        String current = version == null ? null : version.etag().value();
        if (match != null && current == null) {
            throw RefusalReason.NO_SUCH_KEY.failure("If-Match requires an existing object");
        }
        if (match != null && !matches(match, current) || noneMatch != null && matches(noneMatch, current)) {
            throw RefusalReason.PRECONDITION_FAILED.failure();
        }
        // In HTTP, If-Match overrides it, and dates have no fractions of a second.
        if (match == null
                && unmodifiedSince != null
                && version != null
                && version.modified().truncatedTo(ChronoUnit.SECONDS).isAfter(unmodifiedSince)) {
            throw RefusalReason.PRECONDITION_FAILED.failure();
        }
    }

    private @Nullable ObjectVersion current(Bucket bucket, ObjectKey key) {
        try {
            return bucketRetry.call(bucket, current -> objects.lookUp(current.id(), key, null, null))
                            instanceof ObjectVersion version
                    ? version
                    : null;
        } catch (ServiceFailure e) {
            if (e.is(RefusalReason.NO_SUCH_KEY)) {
                return null;
            }
            throw e;
        }
    }

    private static boolean matches(String condition, @Nullable String tag) {
        return tag != null && (condition.equals(ANY) || condition.equals(tag));
    }
}
