package dev.anvil.metadata.object;

import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.metadata.blob.BlobSqlParameters;
import dev.anvil.metadata.database.SqlRecord;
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

    public static SqlRecord ofVersion(BucketId bucket, ObjectKey key, CommitId id, WritePreconditions conditions) {
        return ofKey(bucket, key)
                .with("commit_id", id.value())
                .with("created", id.createdAt())
                .with("conditions", conditions.equals(WritePreconditions.NONE) ? null : conditions(conditions));
    }

    public static SqlRecord withContent(SqlRecord put, UncommittedContent content) {
        BlobLayout blob = content.blob();
        if (blob != null) {
            Checksum sha256 = content.sha256();
            put.with("blob", BlobSqlParameters.newBlob(blob).with("sha256", sha256 == null ? null : sha256.bytes()));
        }
        return put.with("size", content.size())
                .with("etag", content.etag().value())
                .with("checksums", ObjectMetadataJsonCodec.ofChecksums(content.checksums()));
    }

    /** The conditions that apply to a write. */
    public static SqlRecord conditions(WritePreconditions conditions) {
        return new SqlRecord(SqlRecord.Type.PRECONDITIONS)
                .with("if_match", conditions.ifMatch())
                .with("if_none_match", conditions.ifNoneMatch())
                .with("if_unmodified_since", conditions.ifUnmodifiedSince());
    }
}
