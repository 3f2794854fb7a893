package dev.anvil.metadata.object;

import static dev.anvil.runtime.failure.IllegalArgumentExceptionTranslator.read;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectCopyCommit;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.metadata.blob.BlobSqlParameters;
import dev.anvil.metadata.database.ChangedKey;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.database.VersionUuidConverter;
import dev.anvil.model.ETag;
import dev.anvil.runtime.failure.RefusalReason;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Makes versions visible, with newly written bytes or with those of another version. */
@RegionalComponent
public final class ObjectVersionCommitter {
    private static final String COMMIT = """
        select * from commit_objects(
            :bucket, :key, :id, :size, :etag, :checksums, :attributes, :tags, :extras, :writtenBy, :blob, :length,
            :data::smallint[], :parity::smallint[], :unitBytes, :placement, :strays, :repair,
            :oldest::timestamptz[], :newest::timestamptz[], :ifMatch, :ifNoneMatch,
            :ifUnmodifiedSince::timestamptz[], :commitAge::interval, :reclaimDelay::interval)
        order by place\
        """;

    private static final Map<Class<?>, List<String>> COMMIT_ARRAYS = Map.of(
            UUID.class,
            List.of("bucket", "id", "writtenBy", "blob"),
            String.class,
            List.of(
                    "key",
                    "etag",
                    "checksums",
                    "attributes",
                    "tags",
                    "extras",
                    "ifMatch",
                    "ifNoneMatch",
                    "ifUnmodifiedSince",
                    "oldest",
                    "newest"),
            Long.class,
            List.of("size", "length"),
            Integer.class,
            List.of("data", "parity", "unitBytes"),
            byte[].class,
            List.of("placement", "strays"),
            Boolean.class,
            List.of("repair"));

    private static final String COPY = """
        select * from copy_object(
            :sourceBucket, :sourceKey, :sourceVersion, :sourceIfMatch, :sourceIfNoneMatch, :sourceIfModifiedSince,
            :sourceIfUnmodifiedSince, :bucket, :key, :id, :newAttributes, :attributes::jsonb, :newTags, :tags::jsonb,
            :writtenBy, :birth, :ifMatch, :ifNoneMatch, :ifUnmodifiedSince::timestamptz, :commitAge::interval,
            :reclaimDelay::interval, :extras::jsonb, :sourceAt)\
        """;

    private final RegionalDatabase database;
    private final BlobSqlParameters blobs;
    private final WriteBatcher<ObjectCommit, CommittedVersion> commits;

    public ObjectVersionCommitter(RegionalDatabase database, BlobSqlParameters blobs) {
        this.database = database;
        this.blobs = blobs;
        this.commits = new WriteBatcher<>(
                database,
                COMMIT,
                commit -> new ChangedKey(commit.bucket(), commit.key()),
                this::parameters,
                COMMIT_ARRAYS,
                (row, commit) -> {
                    UncommittedContent content = commit.content();
                    return committed(row, content.etag(), content.size(), content.checksums());
                });
    }

    /** Commits a version. A repeated commit has no effect and returns the same result. */
    public CommittedVersion commit(ObjectCommit commit) {
        // An invalid commit must be refused before it joins a batch with others.
        var _ = read(commit.version(), CommitId::of);
        BlobSqlParameters.requireDurable(commit.content().blob());
        return commits.execute(commit);
    }

    WriteBatcher<ObjectCommit, CommittedVersion> batchedCommits() {
        return commits;
    }

    private Map<String, @Nullable Object> parameters(ObjectCommit commit) {
        CommitId id = CommitId.of(commit.version());
        UncommittedContent content = commit.content();
        Map<String, @Nullable Object> parameters = new HashMap<>();
        parameters.put("bucket", commit.bucket().value());
        parameters.put("key", commit.key().value());
        parameters.put("id", id.value());
        parameters.put("size", content.size());
        parameters.put("etag", content.etag().value());
        parameters.put("checksums", ObjectMetadataJsonCodec.ofChecksums(content.checksums()));
        parameters.put("attributes", ObjectMetadataJsonCodec.of(commit.attributes()));
        parameters.put(
                "tags", ObjectMetadataJsonCodec.ofTags(commit.attributes().tags()));
        parameters.put("extras", LockAndEncryptionJsonCodec.toJson(commit));
        blobs.put(parameters, content.blob(), id.createdAt());
        BlobSqlParameters.putWrite(parameters, commit.preconditions(), commit.writtenBy());
        return parameters;
    }

    /**
     * Copies a version without moving bytes, by referring to its blobs, which must be live (docs/PROTOCOL.md, rule
     * DEAD).
     */
    public CommittedVersion copy(ObjectCopyCommit copy) {
        CommitId id = read(copy.version(), CommitId::of);
        Map<String, @Nullable Object> parameters = new HashMap<>();
        parameters.put("sourceBucket", copy.sourceBucket().value());
        parameters.put("sourceAt", SqlValues.pointInTime(copy.sourceBucket().at()));
        parameters.put("sourceKey", copy.sourceKey().value());
        parameters.put(
                "sourceVersion",
                copy.sourceVersion() == null ? null : VersionUuidConverter.toUuid(copy.sourceVersion()));
        WritePreconditions source = copy.sourcePreconditions();
        parameters.put("sourceIfMatch", source.ifMatch());
        parameters.put("sourceIfNoneMatch", source.ifNoneMatch());
        parameters.put("sourceIfModifiedSince", BlobSqlParameters.timestampOrNull(source.ifModifiedSince()));
        parameters.put("sourceIfUnmodifiedSince", BlobSqlParameters.timestampOrNull(source.ifUnmodifiedSince()));
        parameters.put("bucket", copy.bucket().value());
        parameters.put("key", copy.key().value());
        parameters.put("id", id.value());
        parameters.put("newAttributes", copy.attributes() != null);
        parameters.put("attributes", copy.attributes() == null ? null : ObjectMetadataJsonCodec.of(copy.attributes()));
        parameters.put(
                "extras",
                copy.attributes() == null
                        ? null
                        : LockAndEncryptionJsonCodec.toJson(copy.attributes().protection()));
        parameters.put("newTags", copy.tags() != null);
        parameters.put("tags", copy.tags() == null ? null : ObjectMetadataJsonCodec.ofTags(copy.tags()));
        parameters.put("birth", BlobSqlParameters.timestamp(id.createdAt()));
        BlobSqlParameters.putWrite(parameters, copy.preconditions(), copy.writtenBy());
        blobs.putAgeLimits(parameters);
        return database.changeKey(
                new ChangedKey(copy.bucket(), copy.key()),
                () -> database.statement(jdbc -> jdbc.sql(COPY)
                        .params(parameters)
                        .query((row, _) -> {
                            RefusalReason.throwUnlessOk(row.getString("outcome"));
                            return committed(
                                    row,
                                    new ETag(row.getString("etag")),
                                    row.getLong("size"),
                                    ObjectMetadataJsonCodec.checksums(row.getString("checksums")));
                        })
                        .single()));
    }

    private static CommittedVersion committed(ResultSet row, ETag etag, long size, List<StoredChecksum> checksums)
            throws SQLException {
        return new CommittedVersion(
                VersionUuidConverter.ofUuid(row.getObject("version_id", UUID.class)),
                row.getObject("modified", OffsetDateTime.class).toInstant(),
                etag,
                size,
                row.getBoolean("versioned"),
                checksums);
    }
}
