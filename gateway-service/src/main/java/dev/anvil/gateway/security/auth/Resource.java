package dev.anvil.gateway.security.auth;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;

/** The resource of an action. */
public sealed interface Resource {
    /** The beginning of the ARNs of buckets and objects. */
    String ARN = "arn:aws:s3:::";

    /** The account of the tenant, for example for listing its buckets. */
    record Account() implements Resource {}

    /** A bucket to be created, which has no owner yet. */
    record NewBucket(BucketName name) implements Resource {}

    record OfBucket(Bucket bucket) implements Resource {}

    /** The keys of a bucket with a prefix, for listings. */
    record OfPrefix(Bucket bucket, String prefix) implements Resource {}

    record OfObject(Bucket bucket, ObjectKey key) implements Resource {}

    /**
     * Any key of a bucket, before the keys of the request are known. Allowed if the action may be allowed for at least
     * one key.
     */
    record OfSomeKey(Bucket bucket) implements Resource {}

    /** All keys with a prefix, whether they exist or not. A denial for one of them applies. */
    record OfAllKeys(Bucket bucket, String prefix) implements Resource {}

    /** The prefix of a listing in the place of a key, which may be empty. Denials for longer keys do not apply. */
    record OfPrefixAsKey(Bucket bucket, String prefix) implements Resource {}
}
