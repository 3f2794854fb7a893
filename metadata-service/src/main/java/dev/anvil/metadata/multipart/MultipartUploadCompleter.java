package dev.anvil.metadata.multipart;

import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.catalogue.CommittedVersion;
import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.multipart.Part;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.catalogue.multipart.UploadCompletion;
import dev.anvil.catalogue.multipart.UploadRef;
import dev.anvil.metadata.blob.BlobSqlParameters;
import dev.anvil.metadata.database.ChangedKey;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlRecord;
import dev.anvil.metadata.database.VersionUuidConverter;
import dev.anvil.metadata.object.CommitId;
import dev.anvil.metadata.object.ObjectMetadataJsonCodec;
import dev.anvil.metadata.object.PutRecords;
import dev.anvil.metadata.secret.DigestCipher;
import dev.anvil.model.Author;
import dev.anvil.model.Checksum;
import dev.anvil.model.ETag;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.ServiceFailure;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Completes uploads in one transaction: locks and reads the upload, reads and checks its parts, and creates the
 * version. A repeated request returns the same result.
 */
@RegionalComponent
public final class MultipartUploadCompleter {
    private final DigestCipher digests;
    private final RegionalDatabase database;
    private final BlobSqlParameters blobs;

    public MultipartUploadCompleter(RegionalDatabase database, DigestCipher digests, BlobSqlParameters blobs) {
        this.digests = digests;
        this.database = database;
        this.blobs = blobs;
    }

    public CommittedVersion complete(UploadCompletion completion) {
        if (completion.parts().isEmpty() || completion.parts().size() > UploadCatalogue.MAX_PARTS) {
            throw ServiceFailure.invalid("an upload must be completed with 1 to " + UploadCatalogue.MAX_PARTS
                    + " parts, not " + completion.parts().size());
        }
        CommitId id = read(completion.version(), CommitId::of);
        UploadRef ref = completion.upload();
        return database.changeKey(
                new ChangedKey(ref.bucket(), ref.key()),
                () -> database.transaction(jdbc -> {
                    LockedUpload upload = lock(jdbc, ref);
                    return upload.previousResult().orElseGet(() -> complete(jdbc, completion, id, upload));
                }));
    }

    private CommittedVersion complete(JdbcClient jdbc, UploadCompletion completion, CommitId id, LockedUpload upload) {
        List<Part> parts = new CompletedPartsValidator(parts(jdbc, completion.upload())).check(completion.parts());
        List<StoredChecksum> checksums = checksums(completion, upload, parts);
        ETag etag = MultipartChecksum.etag(parts);
        long size = parts.stream().mapToLong(Part::size).sum();
        if (completion.size().isPresent() && completion.size().getAsLong() != size) {
            throw RefusalReason.WRONG_SIZE.failure("the parts have " + size + " bytes, not "
                    + completion.size().getAsLong());
        }
        UploadRef ref = completion.upload();
        WritePreconditions conditions = completion.preconditions().or(conditionsOf(jdbc, ref));
        SqlRecord put = PutRecords.ofVersion(digests, ref.bucket(), ref.key(), id, conditions)
                .with("author", Author.idOf(completion.author()))
                .with("size", size)
                .with("etag", digests.encryptTag(etag.value()))
                .with("checksums", ObjectMetadataJsonCodec.ofChecksums(digests, checksums));
        return jdbc.sql("""
                        select * from complete_upload(
                            :put::put, :upload, :parts,
                            :originalModified::timestamptz, :reclaimDelay::interval)""")
                .param("put", put.literal())
                .param("upload", ref.id().value())
                .param("parts", parts.stream().map(Part::number).toArray(Integer[]::new))
                .param("originalModified", BlobSqlParameters.timestampOrNull(completion.originalModified()))
                .params(blobs.ageLimits())
                .query((row, _) -> {
                    RefusalReason.throwUnlessOk(row.getString("outcome"));
                    return new CommittedVersion(
                            VersionUuidConverter.ofUuid(row.getObject("version_id", UUID.class)),
                            row.getObject("modified", OffsetDateTime.class).toInstant(),
                            etag,
                            size,
                            upload.versioned(),
                            checksums);
                })
                .single();
    }

    /**
     * Checksums that can be computed from those of the parts must match the client's; others are taken from the client.
     */
    private static List<StoredChecksum> checksums(UploadCompletion completion, LockedUpload upload, List<Part> parts) {
        Checksum.Algorithm algorithm = upload.algorithm();
        if (algorithm == null) {
            // Without a choice of the client, S3 uses CRC-64/NVME, which gateways compute for every part.
            return MultipartChecksum.of(Checksum.Algorithm.CRC64NVME, true, parts).stream()
                    .toList();
        }
        Optional<StoredChecksum> computed = MultipartChecksum.of(algorithm, upload.fullObjectChecksum(), parts);
        Optional<Checksum> expected = MultipartChecksum.find(algorithm, completion.checksums());
        if (computed.isPresent()
                && expected.isPresent()
                && !computed.get().checksum().equals(expected.get())) {
            throw RefusalReason.INVALID_CHECKSUM.failure();
        }
        return computed.or(() -> expected.map(StoredChecksum::ofFullObject)).stream()
                .toList();
    }

    private LockedUpload lock(JdbcClient jdbc, UploadRef upload) {
        return jdbc.sql("select * from begin_completion(?, ?, ?)")
                .params(
                        upload.bucket().value(),
                        upload.key().value(),
                        upload.id().value())
                .query((row, _) -> {
                    RefusalReason.throwUnlessOk(row.getString("outcome"));
                    String algorithm = row.getString("checksum_algorithm");
                    return new LockedUpload(
                            previousResult(row),
                            algorithm == null ? null : Checksum.Algorithm.valueOf(algorithm),
                            row.getBoolean("checksum_full_object"),
                            row.getBoolean("versioned"));
                })
                .single();
    }

    private Optional<CommittedVersion> previousResult(ResultSet row) throws SQLException {
        OffsetDateTime completed = row.getObject("completed", OffsetDateTime.class);
        if (completed == null) {
            return Optional.empty();
        }
        return Optional.of(new CommittedVersion(
                VersionUuidConverter.ofUuid(row.getObject("completed_version_id", UUID.class)),
                completed.toInstant(),
                new ETag(digests.decryptTag(row.getString("completed_etag"))),
                row.getLong("completed_size"),
                row.getBoolean("versioned"),
                ObjectMetadataJsonCodec.checksums(digests, row.getString("completed_checksums"))));
    }

    /** Returns the conditions with which the upload was created. */
    private WritePreconditions conditionsOf(JdbcClient jdbc, UploadRef upload) {
        return jdbc.sql(
                        "select if_match, if_none_match, if_unmodified_since from upload where bucket_id = ? and upload_id = ?")
                .params(upload.bucket().value(), upload.id().value())
                .query((row, _) -> {
                    OffsetDateTime since = row.getObject("if_unmodified_since", OffsetDateTime.class);
                    return new WritePreconditions(
                            digests.decryptTag(row.getString("if_match")),
                            digests.decryptTag(row.getString("if_none_match")),
                            null,
                            since == null ? null : since.toInstant(),
                            null);
                })
                .single();
    }

    private Map<Integer, Part> parts(JdbcClient jdbc, UploadRef upload) {
        Map<Integer, Part> parts = new HashMap<>();
        jdbc
                .sql("""
            select part_number, size, etag, modified, checksums from upload_part
            where bucket_id = ? and upload_id = ?\
            """)
                .params(upload.bucket().value(), upload.id().value())
                .query((row, _) -> UploadRowMapper.part(digests, row))
                .stream()
                .forEach(part -> parts.put(part.number(), part));
        return parts;
    }

    /** An upload whose row is locked. */
    private record LockedUpload(
            Optional<CommittedVersion> previousResult,
            Checksum.@Nullable Algorithm algorithm,
            boolean fullObjectChecksum,
            boolean versioned) {}
}
