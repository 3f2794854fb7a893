package dev.anvil.gateway.security.acl;

/** S3's Block Public Access settings: whether new public ACLs and policies are refused, and existing ones ignored. */
public record PublicAccessBlock(
        boolean blockPublicAcls, boolean ignorePublicAcls, boolean blockPublicPolicy, boolean restrictPublicBuckets) {
    public static final PublicAccessBlock NONE = new PublicAccessBlock(false, false, false, false);
}
