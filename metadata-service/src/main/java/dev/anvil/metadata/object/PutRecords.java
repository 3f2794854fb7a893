package dev.anvil.metadata.object;

import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.metadata.blob.BlobSqlParameters;
import dev.anvil.metadata.database.SqlRecord;
import dev.anvil.metadata.secret.DigestCipher;
import dev.anvil.model.BlobLayout;
import dev.anvil.model.BucketId;
import dev.anvil.model.Checksum;
import dev.anvil.model.ObjectKey;

/** Builds values of the SQL type {@code put}, which objects, copies, parts and completed uploads share. */
public final class PutRecords {
    private PutRecords() {}

    public static SqlRecord ofKey(BucketId bucket, ObjectKey key) {
        return new SqlRecord(SqlRecord.Type.PUT)
                .with("bucket_id", bucket.value())
                .with("key", key.value());
    }

    public static SqlRecord ofVersion(
            DigestCipher digests, BucketId bucket, ObjectKey key, CommitId id, WritePreconditions conditions) {
        return ofKey(bucket, key)
                .with("commit_id", id.value())
                .with("created", id.createdAt())
                .with(
                        "conditions",
                        conditions.equals(WritePreconditions.NONE) ? null : conditions(digests, conditions));
    }

    public static SqlRecord withContent(DigestCipher digests, SqlRecord put, UncommittedContent content) {
        BlobLayout blob = content.blob();
        if (blob != null) {
            Checksum sha256 = content.sha256();
            put.with(
                    "blob",
                    BlobSqlParameters.newBlob(blob).with("sha256", sha256 == null ? null : digests.encrypt(sha256)));
        }
        return put.with("size", content.size())
                .with("etag", digests.encryptTag(content.etag().value()))
                .with("checksums", ObjectMetadataJsonCodec.ofChecksums(digests, content.checksums()));
    }

    /** The conditions that apply to a write. */
    public static SqlRecord conditions(DigestCipher digests, WritePreconditions conditions) {
        return new SqlRecord(SqlRecord.Type.PRECONDITIONS)
                .with("if_match", digests.encryptTag(conditions.ifMatch()))
                .with("if_none_match", digests.encryptTag(conditions.ifNoneMatch()))
                .with("if_unmodified_since", conditions.ifUnmodifiedSince());
    }
}
