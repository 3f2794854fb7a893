package dev.anvil.metadata.object;

import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.ObjectCommit;
import dev.anvil.catalogue.ObjectCopyCommit;
import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.metadata.blob.BlobSqlParameters;
import dev.anvil.metadata.database.ChangedKey;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlRecord;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.database.VersionUuidConverter;
import dev.anvil.metadata.secret.DigestCipher;
import dev.anvil.model.Author;
import dev.anvil.model.ETag;
import dev.anvil.runtime.failure.RefusalReason;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/** Makes versions visible, with newly written bytes or with those of another version. */
@RegionalComponent
public final class ObjectVersionCommitter {
    private static final String COMMIT =
            "select * from commit_objects(:writes::put[], :commitAge::interval, :reclaimDelay::interval)";

    private static final String COPY = """
            select outcome, versioned, (stored).version_id, (stored).modified, (stored).etag, (stored).size,
                (stored).checksums
            from copy_object(:source::copy_source, :put::put, :commitAge::interval, :reclaimDelay::interval)""";

    private final DigestCipher digests;
    private final RegionalDatabase database;
    private final BlobSqlParameters blobs;
    private final WriteBatcher<ObjectCommit, CommittedVersion> commits;

    public ObjectVersionCommitter(RegionalDatabase database, DigestCipher digests, BlobSqlParameters blobs) {
        this.digests = digests;
        this.database = database;
        this.blobs = blobs;
        this.commits = new WriteBatcher<>(
                database,
                COMMIT,
                commit -> new ChangedKey(commit.bucket(), commit.key()),
                this::put,
                blobs.ageLimits(),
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

    private SqlRecord put(ObjectCommit commit) {
        CommitId id = CommitId.of(commit.version());
        SqlRecord put = PutRecords.ofVersion(digests, commit.bucket(), commit.key(), id, commit.preconditions());
        return PutRecords.withContent(digests, put, commit.content())
                .with("attributes", ObjectMetadataJsonCodec.of(commit.attributes()))
                .with("tags", ObjectMetadataJsonCodec.ofTags(commit.attributes().tags()))
                .with("extras", ProtectionJsonCodec.toJson(commit))
                .with("author", Author.idOf(commit.author()));
    }

    /**
     * Copies a version without moving bytes, by referring to its blobs, which must be live (docs/PROTOCOL.md, rule
     * DEAD).
     */
    public CommittedVersion copy(ObjectCopyCommit copy) {
        CommitId id = read(copy.version(), CommitId::of);
        SqlRecord put = PutRecords.ofVersion(digests, copy.bucket(), copy.key(), id, copy.preconditions())
                .with("tags", copy.tags() == null ? null : ObjectMetadataJsonCodec.ofTags(copy.tags()));
        ObjectAttributes attributes = Objects.requireNonNullElse(copy.attributes(), ObjectAttributes.NONE);
        put.with("attributes", ObjectMetadataJsonCodec.of(attributes))
                .with("extras", ProtectionJsonCodec.toJson(attributes.protection()))
                .with("author", Author.idOf(copy.author()));
        return database.changeKey(
                new ChangedKey(copy.bucket(), copy.key()),
                () -> database.statement(jdbc -> jdbc.sql(COPY)
                        .param("source", source(copy).literal())
                        .param("put", put.literal())
                        .params(blobs.ageLimits())
                        .query((row, _) -> {
                            RefusalReason.throwUnlessOk(row.getString("outcome"));
                            return committed(
                                    row,
                                    new ETag(digests.decryptTag(row.getString("etag"))),
                                    row.getLong("size"),
                                    ObjectMetadataJsonCodec.checksums(digests, row.getString("checksums")));
                        })
                        .single()));
    }

    private SqlRecord source(ObjectCopyCommit copy) {
        WritePreconditions conditions = copy.sourcePreconditions();
        return new SqlRecord(SqlRecord.Type.COPY_SOURCE)
                .with("bucket_id", copy.sourceBucket().value())
                .with("key", copy.sourceKey().value())
                .with("at", SqlValues.pointInTime(copy.sourceBucket().at()))
                .with(
                        "version_id",
                        copy.sourceVersion() == null ? null : VersionUuidConverter.toUuid(copy.sourceVersion()))
                .with(
                        "conditions",
                        PutRecords.conditions(digests, conditions)
                                .with("if_modified_since", conditions.ifModifiedSince()))
                .with("keeps_attributes", copy.attributes() == null)
                .with("keeps_tags", copy.tags() == null);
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
