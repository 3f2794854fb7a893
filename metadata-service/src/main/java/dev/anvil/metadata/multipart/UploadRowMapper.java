package dev.anvil.metadata.multipart;

import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.listing.UploadId;
import dev.anvil.catalogue.multipart.Part;
import dev.anvil.metadata.object.ObjectMetadataJsonCodec;
import dev.anvil.metadata.secret.DigestCipher;
import dev.anvil.model.Checksum;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.UserId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads rows of uploads and parts. */
final class UploadRowMapper {
    private UploadRowMapper() {}

    /** Listings do not contain the lock and encryption settings of an upload. */
    static Upload listedUpload(ResultSet row) throws SQLException {
        return upload(row, null);
    }

    static Upload upload(ResultSet row, int index) throws SQLException {
        return upload(row, row.getString("extras"));
    }

    private static Upload upload(ResultSet row, @Nullable String protection) throws SQLException {
        UUID initiatedBy = row.getObject("initiated_by", UUID.class);
        String algorithm = row.getString("checksum_algorithm");
        return new Upload(
                new UploadId(row.getString("upload_id")),
                new ObjectKey(row.getString("key")),
                row.getObject("initiated", OffsetDateTime.class).toInstant(),
                initiatedBy == null ? null : new UserId(initiatedBy),
                ObjectMetadataJsonCodec.attributes(row.getString("attributes"), row.getString("tags"), protection),
                algorithm == null ? null : Checksum.Algorithm.valueOf(algorithm),
                row.getBoolean("checksum_full_object"));
    }

    static Part part(DigestCipher digests, ResultSet row) throws SQLException {
        return new Part(
                row.getInt("part_number"),
                row.getLong("size"),
                new ETag(digests.decryptTag(row.getString("etag"))),
                row.getObject("modified", OffsetDateTime.class).toInstant(),
                ObjectMetadataJsonCodec.checksums(digests, row.getString("checksums")));
    }
}
