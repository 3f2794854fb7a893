package dev.anvil.metadata.multipart;

import dev.anvil.catalogue.UncommittedContent;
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
import dev.anvil.metadata.database.SqlRecord;
import dev.anvil.metadata.listing.ListingRowKind;
import dev.anvil.metadata.object.ObjectMetadataJsonCodec;
import dev.anvil.metadata.object.ProtectionJsonCodec;
import dev.anvil.metadata.object.PutRecords;
import dev.anvil.metadata.secret.DigestCipher;
import dev.anvil.model.Checksum;
import dev.anvil.runtime.failure.RefusalReason;
import java.time.Instant;
import java.time.InstantSource;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Creates and aborts multipart uploads and records their parts. Completion is in {@link MultipartUploadCompleter}. */
@RegionalComponent
public final class MultipartUploadStore {
    private static final String COMMIT_PART =
            "select * from commit_part(:put::put, :upload, :part, :commitAge::interval, :reclaimDelay::interval)";

    private final DigestCipher digests;
    private final RegionalDatabase database;
    private final BlobSqlParameters blobs;
    private final InstantSource clock;

    public MultipartUploadStore(
            RegionalDatabase database, DigestCipher digests, BlobSqlParameters blobs, InstantSource clock) {
        this.digests = digests;
        this.database = database;
        this.blobs = blobs;
        this.clock = clock;
    }

    public Upload create(NewUpload newUpload) {
        UploadId id = UploadIdGenerator.create(clock.instant(), newUpload.bucket(), newUpload.key());
        Instant initiated = database.statement(jdbc -> insert(jdbc, id, newUpload));
        return new Upload(
                id,
                newUpload.key(),
                initiated,
                newUpload.initiatedBy(),
                newUpload.attributes(),
                newUpload.checksumAlgorithm(),
                newUpload.fullObjectChecksum());
    }

    private Instant insert(JdbcClient jdbc, UploadId id, NewUpload newUpload) {
        Checksum.Algorithm algorithm = newUpload.checksumAlgorithm();
        SqlRecord upload = PutRecords.ofKey(newUpload.bucket(), newUpload.key())
                .with("conditions", PutRecords.conditions(digests, newUpload.preconditions()))
                .with(
                        "initiated_by",
                        newUpload.initiatedBy() == null
                                ? null
                                : newUpload.initiatedBy().value())
                .with("attributes", ObjectMetadataJsonCodec.of(newUpload.attributes()))
                .with(
                        "tags",
                        ObjectMetadataJsonCodec.ofTags(newUpload.attributes().tags()))
                .with("extras", ProtectionJsonCodec.toJson(newUpload.attributes(), newUpload.original()));
        return jdbc.sql("select * from create_upload(?::put, ?, ?, ?)")
                .param(upload.literal())
                .param(id.value())
                .param(algorithm == null ? null : algorithm.name())
                .param(newUpload.fullObjectChecksum())
                .query((row, _) -> {
                    RefusalReason.throwUnlessOk(row.getString("outcome"));
                    return row.getObject("initiated", OffsetDateTime.class).toInstant();
                })
                .single();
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
        UploadRef upload = commit.upload();
        SqlRecord put = PutRecords.withContent(digests, PutRecords.ofKey(upload.bucket(), upload.key()), content);
        return database.changePartOfKey(
                new ChangedKey(upload.bucket(), upload.key()),
                () -> database.statement(jdbc -> jdbc.sql(COMMIT_PART)
                        .param("put", put.literal())
                        .param("upload", upload.id().value())
                        .param("part", commit.number())
                        .params(blobs.ageLimits())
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
                (row, _) -> UploadRowMapper.part(digests, row),
                """
                                select part_number, size, etag, modified, checksums from upload_part
                                where bucket_id = ? and upload_id = ? and part_number > ?
                                order by part_number limit ?""",
                upload.bucket().value(),
                upload.id().value(),
                after,
                limit + 1);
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
        String outcome = database.changeKey(
                new ChangedKey(upload.bucket(), upload.key()),
                () -> database.statement(
                        jdbc -> jdbc.sql("select abort_upload(:bucket, :key, :upload, :reclaimDelay::interval)")
                                .param("bucket", upload.bucket().value())
                                .param("key", upload.key().value())
                                .param("upload", upload.id().value())
                                .params(blobs.ageLimits())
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
