package dev.anvil.model;

import static java.util.Map.entry;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The actions of IAM policies that the actions of the short form stand for. */
final class ShortActionMapping {
    /** The actions on buckets that can be limited to a prefix. */
    static final List<String> LISTINGS =
            List.of("s3:ListBucket", "s3:ListBucketMultipartUploads", "s3:ListBucketVersions");

    static final String LIST_BUCKETS = "s3:ListAllMyBuckets";

    /** Actions without a service are those of S3. A test of the gateway compares them with its operations. */
    private static final Map<String, String> TABLE = Map.ofEntries(
            entry("bucket:branch", "CreateBranch DeleteBranch"),
            entry("bucket:create", "CreateBucket"),
            entry("bucket:delete", "DeleteBucket"),
            entry("bucket:list", "ListAllMyBuckets"),
            entry("bucket:manage-history", "DeleteSnapshot LockSnapshot PutHistorySettings UndeleteBucket"),
            entry("bucket:merge", "MergeBranch"),
            entry("bucket:purge", "PurgeHistory"),
            entry("bucket:read", """
                    CreateSession GetAccelerateConfiguration GetAnalyticsConfiguration GetBucketAbac GetBucketAcl
                    GetBucketCORS GetBucketDefaultStorageClass GetBucketLocation GetBucketLogging
                    GetBucketMetadataConfiguration GetBucketMetadataTableConfiguration GetBucketNotification
                    GetBucketObjectLockConfiguration GetBucketOwnershipControls GetBucketPolicy GetBucketPolicyStatus
                    GetBucketPublicAccessBlock GetBucketRequestPayment GetBucketTagging GetBucketVersioning
                    GetBucketWebsite GetEncryptionConfiguration GetIntelligentTieringConfiguration
                    GetInventoryConfiguration GetLifecycleConfiguration GetMetricsConfiguration
                    GetReplicationConfiguration ListBucket ListTagsForResource ListenNotification"""),
            entry("bucket:snapshot", "CreateSnapshot"),
            entry("bucket:write", """
                    CreateBucketMetadataConfiguration CreateBucketMetadataTableConfiguration
                    DeleteBucketMetadataConfiguration DeleteBucketMetadataTableConfiguration DeleteBucketPolicy
                    DeleteBucketWebsite PutAccelerateConfiguration PutAnalyticsConfiguration PutBucketAbac
                    PutBucketAcl PutBucketCORS PutBucketDefaultStorageClass PutBucketLogging PutBucketNotification
                    PutBucketObjectLockConfiguration PutBucketOwnershipControls PutBucketPolicy
                    PutBucketPublicAccessBlock PutBucketRequestPayment PutBucketTagging PutBucketVersioning
                    PutBucketWebsite PutEncryptionConfiguration PutIntelligentTieringConfiguration
                    PutInventoryConfiguration PutLifecycleConfiguration PutMetricsConfiguration
                    PutReplicationConfiguration TagResource UntagResource UpdateBucketMetadataAnnotationTableConfiguration
                    UpdateBucketMetadataInventoryTableConfiguration UpdateBucketMetadataJournalTableConfiguration"""),
            entry("object:bypass-governance", "BypassGovernanceRetention"),
            entry("object:delete", "DeleteObject DeleteObjectVersion"),
            entry("object:list", "ListBucket ListBucketMultipartUploads ListBucketVersions"),
            entry("object:read", """
                    GetObject GetObjectAcl GetObjectAnnotation GetObjectAttributes GetObjectLegalHold
                    GetObjectRetention GetObjectTagging GetObjectTorrent GetObjectVersion GetObjectVersionAcl
                    GetObjectVersionAttributes GetObjectVersionTagging GetPart ListObjectAnnotations"""),
            entry("object:read-history", "GetObjectHistory"),
            entry("object:replicate", "ReplicateDelete ReplicateObject"),
            entry("object:restore", "RestoreFromHistory"),
            entry("object:write", """
                    AbortMultipartUpload DeleteObjectAnnotation DeleteObjectTagging DeleteObjectVersionTagging
                    ListMultipartUploadParts PutObject PutObjectAcl PutObjectAnnotation PutObjectLegalHold
                    PutObjectRetention PutObjectTagging PutObjectVersionAcl PutObjectVersionTagging RestoreObject
                    UpdateObjectEncryption"""),
            entry("policy:grant", "policy:grant"));

    private ShortActionMapping() {}

    /** @param pattern an action of the short form, or the beginning of several with an asterisk */
    static List<String> of(String pattern) {
        return TABLE.entrySet().stream()
                .filter(row -> pattern.endsWith("*")
                        ? row.getKey().startsWith(pattern.substring(0, pattern.length() - 1))
                        : row.getKey().equals(pattern))
                .flatMap(row -> Arrays.stream(row.getValue().strip().split("\\s+")))
                .map(name -> name.contains(":") ? name : "s3:" + name)
                .distinct()
                .sorted()
                .toList();
    }
}
