package dev.anvil.metadata.multipart;

import dev.anvil.catalogue.UncommittedContent;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.listing.CommonPrefix;
import dev.anvil.catalogue.listing.PageLimit;
import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.listing.UploadEntry;
import dev.anvil.catalogue.listing.UploadId;
import dev.anvil.catalogue.listing.UploadPage;
import dev.anvil.catalogue.listing.UploadQuery;
import dev.anvil.catalogue.multipart.NewUpload;
import dev.anvil.catalogue.multipart.Part;
import dev.anvil.catalogue.multipart.PartCommit;
import dev.anvil.catalogue.multipart.PartPage;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.blob.BlobSqlParameters;
import dev.anvil.metadata.database.ChangedKey;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.listing.ListingRowKind;
import dev.anvil.metadata.object.LockAndEncryptionJsonCodec;
import dev.anvil.metadata.object.ObjectMetadataJsonCodec;
import dev.anvil.model.Checksum;
import dev.anvil.runtime.failure.RefusalReason;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Creates and aborts multipart uploads and records their parts. Completion is in {@link MultipartUploadCompleter}. */
@RegionalComponent
public final class MultipartUploadStore {
    private static final String COMMIT_PART =
            "select * from commit_part(:bucket, :key, :upload, :part, :size, :etag," + " :checksums::jsonb, "
                    + BlobSqlParameters.SQL + ", :commitAge::interval, :reclaimDelay::interval, :sha256::bytea)";

    private final RegionalDatabase database;
    private final BlobSqlParameters blobs;
    private final InstantSource clock;

    public MultipartUploadStore(RegionalDatabase database, BlobSqlParameters blobs, InstantSource clock) {
        this.database = database;
        this.blobs = blobs;
        this.clock = clock;
    }

    public Upload create(NewUpload newUpload) {
        UploadId id = UploadIdGenerator.create(clock.instant(), newUpload.bucket(), newUpload.key());
        Instant initiated = newUpload.preconditions().equals(WritePreconditions.NONE)
                ? database.statement(jdbc -> insert(jdbc, id, newUpload))
                : database.transaction(jdbc -> insertWithConditions(jdbc, id, newUpload));
        return new Upload(
                id,
                newUpload.key(),
                initiated,
                newUpload.initiatedBy(),
                newUpload.attributes(),
                newUpload.checksumAlgorithm(),
                newUpload.fullObjectChecksum());
    }

    private static Instant insert(JdbcClient jdbc, UploadId id, NewUpload newUpload) {
        Checksum.Algorithm algorithm = newUpload.checksumAlgorithm();
        return jdbc.sql("""
                                select * from create_upload(
                                    :bucket, :key, :upload, :by, :attributes::jsonb, :tags::jsonb, :algorithm, :whole,
                                    :extras::jsonb)""")
                .param("bucket", newUpload.bucket().value())
                .param("key", newUpload.key().value())
                .param("upload", id.value())
                .param(
                        "by",
                        newUpload.initiatedBy() == null
                                ? null
                                : newUpload.initiatedBy().value())
                .param("attributes", ObjectMetadataJsonCodec.of(newUpload.attributes()))
                .param(
                        "tags",
                        ObjectMetadataJsonCodec.ofTags(newUpload.attributes().tags()))
                .param("algorithm", algorithm == null ? null : algorithm.name())
                .param("whole", newUpload.fullObjectChecksum())
                .param("extras", LockAndEncryptionJsonCodec.toJson(newUpload.attributes(), newUpload.original()))
                .query((row, _) -> {
                    RefusalReason.throwUnlessOk(row.getString("outcome"));
                    return row.getObject("initiated", OffsetDateTime.class).toInstant();
                })
                .single();
    }

    private static Instant insertWithConditions(JdbcClient jdbc, UploadId id, NewUpload newUpload) {
        Instant initiated = insert(jdbc, id, newUpload);
        Map<String, @Nullable Object> parameters =
                UploadRowMapper.parameters(new UploadRef(newUpload.bucket(), newUpload.key(), id));
        BlobSqlParameters.putWrite(parameters, newUpload.preconditions(), null);
        // No entity tag is that long, so the cut changes no comparison.
        jdbc.sql("""
                        update upload set if_match = left(:ifMatch, 100), if_none_match = left(:ifNoneMatch, 100),
                            if_unmodified_since = :ifUnmodifiedSince::timestamptz
                        where bucket_id = :bucket and upload_id = :upload""").params(parameters).update();
        return initiated;
    }

    public Upload lookUp(UploadRef upload) {
        return database.statement(jdbc -> jdbc.sql("""
                                select * from upload
                                where bucket_id = ? and upload_id = ? and key = ? and completed is null""")
                        .params(
                                upload.bucket().value(),
                                upload.id().value(),
                                upload.key().value())
                        .query(UploadRowMapper::upload)
                        .optional())
                .orElseThrow(RefusalReason.NO_SUCH_UPLOAD::failure);
    }

    /** Idempotent. Returns the modification time of the part. */
    public Instant commitPart(PartCommit commit) {
        UncommittedContent content = commit.content();
        BlobSqlParameters.requireDurable(content.blob());
        Map<String, @Nullable Object> parameters = UploadRowMapper.parameters(commit.upload());
        parameters.put("part", commit.number());
        parameters.put("size", content.size());
        parameters.put("etag", content.etag().value());
        parameters.put("checksums", ObjectMetadataJsonCodec.ofChecksums(content.checksums()));
        Checksum sha256 = content.sha256();
        parameters.put("sha256", sha256 == null ? null : sha256.bytes());
        blobs.put(parameters, content.blob(), null);
        UploadRef upload = commit.upload();
        return database.changePartOfKey(
                new ChangedKey(upload.bucket(), upload.key()),
                () -> database.statement(jdbc -> jdbc.sql(COMMIT_PART)
                        .params(parameters)
                        .query((row, _) -> {
                            RefusalReason.throwUnlessOk(row.getString("outcome"));
                            return row.getObject("modified", OffsetDateTime.class)
                                    .toInstant();
                        })
                        .single()));
    }

    /** Lists parts with numbers greater than {@code after}. */
    public PartPage parts(UploadRef upload, int after, int limit) {
        PageLimit.require(limit);
        Upload found = lookUp(upload);
        List<Part> parts = database.list(
                UploadRowMapper::part, """
                                select part_number, size, etag, modified, checksums from upload_part
                                where bucket_id = ? and upload_id = ? and part_number > ?
                                order by part_number limit ?""", upload.bucket().value(), upload.id().value(), after, limit + 1);
        return new PartPage(found, parts.subList(0, Math.min(parts.size(), limit)), parts.size() > limit);
    }

    public UploadPage list(UploadQuery query) {
        return database.statement(jdbc -> jdbc.sql("select * from list_uploads(?, ?, ?, ?, ?, ?, ?)")
                .params(
                        query.bucket().value(),
                        query.prefix(),
                        query.delimiter(),
                        query.keyMarker(),
                        query.uploadMarker(),
                        query.limit(),
                        Page.MAX_BYTES)
                .query(rows -> {
                    List<UploadEntry> entries = new ArrayList<>();
                    while (rows.next()) {
                        switch (ListingRowKind.ofNumber(rows.getInt("kind"))) {
                            case ENTRY -> entries.add(UploadRowMapper.listedUpload(rows));
                            case COMMON_PREFIX -> entries.add(new CommonPrefix(rows.getString("key")));
                            case CONTINUATION -> {
                                return new UploadPage(
                                        entries, true, rows.getString("key"), rows.getString("upload_id"));
                            }
                        }
                    }
                    return new UploadPage(entries, false, "", "");
                }));
    }

    /** Idempotent. */
    public void abort(UploadRef upload) {
        Map<String, @Nullable Object> parameters = UploadRowMapper.parameters(upload);
        blobs.putAgeLimits(parameters);
        String outcome = database.changeKey(
                new ChangedKey(upload.bucket(), upload.key()),
                () -> database.statement(
                        jdbc -> jdbc.sql("select abort_upload(:bucket, :key, :upload, :reclaimDelay::interval)")
                                .params(parameters)
                                .query(String.class)
                                .single()));
        if (!outcome.equals(RefusalReason.NO_SUCH_UPLOAD.name()) || !wasAborted(upload)) {
            RefusalReason.throwUnlessOk(outcome);
        }
    }

    /**
     * An upload without a row was aborted, if its id was ever issued: the row of a completed upload is kept for as long
     * as the client may repeat the completion.
     */
    private boolean wasAborted(UploadRef upload) {
        return UploadIdGenerator.wasIssued(upload)
                && database.value(
                        Boolean.class,
                        "select not exists (select from upload where bucket_id = ? and upload_id = ?)",
                        upload.bucket().value(),
                        upload.id().value());
    }
}
