package dev.anvil.gateway.content;

import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredHttpHeader;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.model.Checksum.Algorithm;
import java.util.EnumSet;
import java.util.Set;

/**
 * The digests that are stored with new content, in addition to its MD5.
 *
 * @param checksums those that clients can read
 * @param sha256 whether the catalogue gets the SHA-256, without which it lets no replica repair locked content
 */
public record RequiredDigests(Set<Algorithm> checksums, boolean sha256) {
    public RequiredDigests {
        checksums = Set.copyOf(checksums);
    }

    /** Only replicas and objects in buckets with object lock pay for the SHA-256. */
    public static RequiredDigests of(Set<Algorithm> checksums, Bucket bucket, ObjectAttributes attributes) {
        return new RequiredDigests(
                checksums,
                bucket.setting(BucketSetting.OBJECT_LOCK).isPresent()
                        || attributes.header(StoredHttpHeader.REPLICATION_STATUS) != null);
    }

    /** Returns all algorithms that have to be computed. */
    public Set<Algorithm> algorithms() {
        if (!sha256) {
            return checksums;
        }
        Set<Algorithm> all = EnumSet.of(Algorithm.SHA256);
        all.addAll(checksums);
        return all;
    }
}
