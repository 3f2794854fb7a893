package dev.anvil.gateway.auth;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.model.BucketId;
import dev.anvil.policy.ConditionContext;
import java.util.List;
import java.util.Locale;

/** Adds the condition keys for the id and the tags of a bucket. */
record BucketConditionKeys(BucketId id, BucketAccessControl bucket, ConditionContext delegate)
        implements ConditionContext {
    /** The prefixes that AWS and Ceph use. */
    private static final List<String> TAG_PREFIXES = List.of("s3:buckettag/", "aws:resourcetag/", "s3:resourcetag/");

    @Override
    public List<String> of(String key) {
        String name = key.toLowerCase(Locale.ROOT);
        if (name.equals("anvil:bucketid")) {
            return List.of(id.value().toString());
        }
        for (String prefix : TAG_PREFIXES) {
            if (name.startsWith(prefix)) {
                return Tag.valuesOf(bucket.tags(), key.substring(prefix.length()));
            }
        }
        return delegate.of(key);
    }
}
