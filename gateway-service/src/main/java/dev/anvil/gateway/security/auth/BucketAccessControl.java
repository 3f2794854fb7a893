package dev.anvil.gateway.security.auth;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.security.acl.Acl;
import dev.anvil.gateway.security.acl.AclJsonCodec;
import dev.anvil.gateway.security.acl.Grantee;
import dev.anvil.gateway.security.acl.ObjectOwnership;
import dev.anvil.policy.MalformedPolicyException;
import dev.anvil.policy.Policy;
import dev.anvil.policy.PolicyDecision;
import dev.anvil.policy.PolicyRequest;
import dev.anvil.policy.PolicyResult;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** All settings of a bucket that affect authorization. */
public record BucketAccessControl(
        Policy policy, Acl acl, ObjectOwnership ownership, PublicAccessBlock publicAccessBlock, List<Tag> tags) {
    public static BucketAccessControl of(Bucket bucket) {
        return new BucketAccessControl(
                policy(bucket), acl(bucket), ownership(bucket), publicAccessBlock(bucket), tags(bucket));
    }

    public static Grantee.User owner(Bucket bucket) {
        return new Grantee.User(bucket.ownerId(), bucket.ownerName());
    }

    public boolean ignoresAcls() {
        return ownership == ObjectOwnership.BUCKET_OWNER_ENFORCED;
    }

    boolean allowsPublicGrants() {
        return !publicAccessBlock.ignorePublicAcls();
    }

    /**
     * Evaluates the bucket policy and the public access block.
     *
     * @param sameAccount whether the caller belongs to the bucket's owner, which the public access block does not
     * restrict
     */
    PolicyResult evaluate(PolicyRequest request, boolean sameAccount) {
        PolicyResult result = policy.evaluate(request);
        boolean restricted = !sameAccount && publicAccessBlock.restrictPublicBuckets() && policy.isPublic();
        return restricted && result.decision() != PolicyDecision.DENIED ? PolicyResult.NO_MATCH : result;
    }

    /** Returns whether the policy or the access control list grants public access that is not blocked. */
    public boolean isPublic() {
        return !publicAccessBlock.restrictPublicBuckets() && policy.isPublic()
                || allowsPublicGrants() && !ignoresAcls() && acl.isPublic();
    }

    private static List<Tag> tags(Bucket bucket) {
        return bucket.setting(BucketSetting.TAGGING)
                .flatMap(document -> xml(document).child("TagSet"))
                .map(set -> set.children("Tag").stream()
                        .map(tag -> new Tag(
                                tag.text("Key").orElse(""), tag.text("Value").orElse("")))
                        .toList())
                .orElse(List.of());
    }

    private static Policy policy(Bucket bucket) {
        Optional<String> document = bucket.setting(BucketSetting.POLICY);
        try {
            return document.isPresent()
                    ? Policy.ofBucket(document.get(), bucket.name().value())
                    : Policy.NONE;
        } catch (MalformedPolicyException e) {
            // The policy was validated when it was set. Ignoring it now could allow what it denies.
            throw new IllegalStateException("invalid policy of bucket '" + bucket.name() + "' in the catalogue", e);
        }
    }

    private static Acl acl(Bucket bucket) {
        return bucket.setting(BucketSetting.ACL).map(AclJsonCodec::parse).orElseGet(() -> Acl.privateTo(owner(bucket)));
    }

    private static ObjectOwnership ownership(Bucket bucket) {
        return bucket.setting(BucketSetting.OWNERSHIP)
                .flatMap(document -> xml(document).child("Rule"))
                .flatMap(rule -> rule.text("ObjectOwnership"))
                .flatMap(ObjectOwnership::of)
                .orElse(ObjectOwnership.OBJECT_WRITER);
    }

    private static PublicAccessBlock publicAccessBlock(Bucket bucket) {
        Optional<XmlElement> document =
                bucket.setting(BucketSetting.PUBLIC_ACCESS_BLOCK).map(BucketAccessControl::xml);
        return document.isEmpty()
                ? PublicAccessBlock.NONE
                : new PublicAccessBlock(
                        isTrue(document.get(), "BlockPublicAcls"),
                        isTrue(document.get(), "IgnorePublicAcls"),
                        isTrue(document.get(), "BlockPublicPolicy"),
                        isTrue(document.get(), "RestrictPublicBuckets"));
    }

    private static boolean isTrue(XmlElement document, String name) {
        return document.text(name).filter("true"::equals).isPresent();
    }

    private static XmlElement xml(String document) {
        return XmlReader.parse(document.getBytes(StandardCharsets.UTF_8));
    }

    /** S3's Block Public Access: whether new public ACLs and policies are refused, and existing ones ignored. */
    public record PublicAccessBlock(
            boolean blockPublicAcls,
            boolean ignorePublicAcls,
            boolean blockPublicPolicy,
            boolean restrictPublicBuckets) {
        public static final PublicAccessBlock NONE = new PublicAccessBlock(false, false, false, false);
    }
}
