package dev.anvil.gateway.protocol.grpc;

import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.backend.cache.BucketLookup;
import dev.anvil.gateway.operation.object.Requester;
import dev.anvil.gateway.protocol.s3.PointInTimeBucket;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.HistoryPermission;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.model.Author;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.PointInTime;
import dev.anvil.model.RegionName;
import dev.anvil.model.UserId;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.stereotype.Component;

/** Looks up the bucket of a call and authorizes the caller. */
@Component
public final class AuthorizingBucketLookup {

    private final BucketLookup buckets;
    private final Authorizer authorizer;
    private final RegionName region;

    public AuthorizingBucketLookup(BucketLookup buckets, Authorizer authorizer, RegionName region) {
        this.region = region;
        this.buckets = buckets;
        this.authorizer = authorizer;
    }

    /**
     * Returns the caller for the operations on objects. This API reaches only the buckets of the caller's tenant in
     * this region, and decides by policies alone, before the object is looked up.
     */
    Requester requester(ApiCaller caller) {
        return new Requester() {
            @Override
            public UserId id() {
                return caller.user().id();
            }

            @Override
            public Author author() {
                return caller.user().author();
            }

            @Override
            public void require(RequiredPermission permission, Bucket bucket, ObjectKey key) {
                caller.require(authorizer, inPolicies(permission), new Resource.OfObject(bucket, key));
                requireLocalRegion(bucket);
            }

            @Override
            public boolean allows(RequiredPermission permission, Bucket bucket, ObjectKey key) {
                return caller.allows(
                        authorizer, HistoryPermission.of(inPolicies(permission), new Resource.OfObject(bucket, key)));
            }
        };
    }

    private static RequiredPermission inPolicies(RequiredPermission permission) {
        return RequiredPermission.of(permission.action(), permission.policyAction());
    }

    /** Requires only what the past needs in addition. The operation authorizes the read itself. */
    Bucket findToRead(ApiCaller caller, String bucketName, ObjectKey key) {
        return findToRead(
                caller,
                bucketName,
                present -> HistoryPermission.toReadPast(present, new Resource.OfObject(present, key)));
    }

    Bucket authorizeBucket(ApiCaller caller, ShortAction action, String bucketName) {
        Bucket bucket = find(bucketName);
        caller.require(authorizer, action, new Resource.OfBucket(bucket));
        requireLocalRegion(bucket);
        return bucket;
    }

    Bucket authorizePrefix(ApiCaller caller, ShortAction action, String bucketName, String prefix) {
        Bucket bucket = findToRead(caller, bucketName, present -> HistoryPermission.toListPast(present, prefix));
        caller.require(authorizer, action, new Resource.OfPrefix(bucket, prefix));
        requireLocalRegion(bucket);
        return bucket;
    }

    Bucket authorizeVersions(ApiCaller caller, String bucketName, String prefix) {
        Bucket bucket = findToRead(caller, bucketName, present -> HistoryPermission.toListPast(present, prefix));
        caller.require(
                authorizer,
                RequiredPermission.of(ShortAction.OBJECT_LIST, "s3:ListBucketVersions"),
                new Resource.OfPrefix(bucket, prefix));
        requireLocalRegion(bucket);
        return bucket;
    }

    /** Allows callers that can list the prefix or read or write objects with it. */
    Bucket authorizeView(ApiCaller caller, String bucketName, String prefix, ObjectKey key) {
        Bucket bucket = find(bucketName);
        Resource object = new Resource.OfObject(bucket, key);
        if (!caller.allows(authorizer, ShortAction.OBJECT_READ, object)
                && !caller.allows(authorizer, ShortAction.OBJECT_WRITE, object)) {
            caller.require(authorizer, ShortAction.OBJECT_LIST, new Resource.OfPrefix(bucket, prefix));
        }
        requireLocalRegion(bucket);
        return bucket;
    }

    /** For calls that are only open to the bucket's own tenant, and whose caller checks the permissions. */
    public Bucket findOwn(ApiCaller caller, String bucketName) {
        Bucket bucket = find(bucketName);
        if (!Authorizer.isBucketOwner(caller.user(), bucket)) {
            throw RefusalReason.ACCESS_DENIED.failure("bucket '" + bucket.name() + "' belongs to another tenant");
        }
        requireLocalRegion(bucket);
        return bucket;
    }

    /** Returns a bucket of this region, without authorization. */
    Optional<Bucket> findLocal(BucketName name) {
        return buckets.find(name).filter(bucket -> bucket.region().equals(region));
    }

    private void requireLocalRegion(Bucket bucket) {
        if (!bucket.region().equals(region)) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.PRECONDITION,
                    "WRONG_REGION",
                    "bucket '" + bucket.name() + "' is in region '" + bucket.region()
                            + "': use a gateway of that region");
        }
    }

    /** Also finds a bucket as it was at a point in time, which needs further permissions. */
    private Bucket findToRead(ApiCaller caller, String name, Function<Bucket, List<HistoryPermission>> forThePast) {
        PointInTimeBucket past =
                PointInTimeBucket.of(read(name, BucketName::new)).orElse(null);
        if (past == null) {
            return find(name);
        }
        Bucket present = find(past.name().value());
        caller.require(authorizer, forThePast.apply(present));
        return past.viewOf(present);
    }

    /** Returns the bucket for an operation that authorizes the caller itself. */
    public Bucket find(String name) {
        if (name.contains(PointInTime.SEPARATOR)) {
            throw RefusalReason.METHOD_NOT_ALLOWED.failure(
                    "'" + name + "' is a bucket at a point in time, whose objects can only be listed and read");
        }
        return buckets.find(read(name, BucketName::new))
                .orElseThrow(() -> RefusalReason.NO_SUCH_BUCKET.failure("unknown bucket '" + name + "'"));
    }
}
