package dev.anvil.metadata.listing;

import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.catalogue.attribute.StoredChecksum;
import dev.anvil.catalogue.listing.CommonPrefix;
import dev.anvil.catalogue.listing.ListEntry;
import dev.anvil.catalogue.listing.ListQuery;
import dev.anvil.catalogue.listing.ObjectPage;
import dev.anvil.catalogue.listing.ObjectSummary;
import dev.anvil.catalogue.listing.PackedListingParser;
import dev.anvil.catalogue.listing.VersionPage;
import dev.anvil.catalogue.listing.VersionQuery;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.database.VersionUuidConverter;
import dev.anvil.metadata.object.ObjectMetadataJsonCodec;
import dev.anvil.metadata.secret.DigestCipher;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Lists objects and versions in pages. */
@RegionalComponent
public final class ObjectLister {
    /** The number of delete markers after which a page ends early. */
    static final int MAX_SKIPPED_MARKERS = 20_000;

    private final DigestCipher digests;
    private final RegionalDatabase database;

    public ObjectLister(RegionalDatabase database, DigestCipher digests) {
        this.digests = digests;
        this.database = database;
    }

    /**
     * Returns a page in the form that {@link PackedListingParser} reads, which is several times cheaper than {@link
     * #objects}. Returns empty for the past of a bucket, a bucket with layers, and a page that has very many common
     * prefixes or delete markers.
     */
    public Optional<byte[]> packedObjects(ListQuery query) {
        if (query.bucket().at() != null || query.limit() == 0) {
            return Optional.empty();
        }
        return database.statement(jdbc -> jdbc.sql("select pack_objects(?, ?, ?, ?, ?)")
                        .params(
                                query.bucket().value(),
                                query.prefix(),
                                query.delimiter(),
                                query.after(),
                                query.limit() + 1)
                        .query(byte[].class)
                        .optional())
                .map(packed -> digests.decryptTags(packed, PackedListingParser.tagPositions(packed)));
    }

    public ObjectPage objects(ListQuery query) {
        String at = SqlValues.pointInTime(query.bucket().at());
        String sql = at == null
                ? "select * from list_objects(?, ?, ?, ?, ?, ?)"
                : "select * from list_layers(?, ?, ?, ?, ?, ?, ?)";
        return database.statement(jdbc -> jdbc.sql(sql)
                .params(
                        at == null
                                ? List.of(query.bucket().value())
                                : List.of(query.bucket().value(), at))
                .params(query.prefix(), query.delimiter(), query.after(), query.limit(), MAX_SKIPPED_MARKERS)
                .query(rows -> {
                    List<ListEntry> entries = new ArrayList<>();
                    while (rows.next()) {
                        switch (ListingRowKind.ofNumber(rows.getInt("kind"))) {
                            case ENTRY -> entries.add(summary(rows, true, false));
                            case COMMON_PREFIX -> entries.add(new CommonPrefix(rows.getString("key")));
                            case CONTINUATION -> {
                                return new ObjectPage(entries, true, rows.getString("key"));
                            }
                        }
                    }
                    return new ObjectPage(entries, false, "");
                }));
    }

    public VersionPage versions(VersionQuery query) {
        VersionId marker = query.versionMarker().isEmpty() ? null : read(query.versionMarker(), VersionId::new);
        return database.statement(jdbc -> jdbc.sql("select * from list_versions(?, ?, ?, ?, ?, ?, ?)")
                .param(query.bucket().value())
                .param(query.prefix())
                .param(query.delimiter())
                .param(query.keyMarker())
                .param(marker == null ? null : VersionUuidConverter.toUuid(marker))
                .param(query.limit())
                .param(SqlValues.pointInTime(query.bucket().at()))
                .query(rows -> {
                    List<ListEntry> entries = new ArrayList<>();
                    while (rows.next()) {
                        switch (ListingRowKind.ofNumber(rows.getInt("kind"))) {
                            case ENTRY ->
                                entries.add(summary(rows, rows.getBoolean("latest"), rows.getBoolean("delete_marker")));
                            case COMMON_PREFIX -> entries.add(new CommonPrefix(rows.getString("key")));
                            case CONTINUATION -> {
                                UUID next = rows.getObject("version_id", UUID.class);
                                return new VersionPage(
                                        entries,
                                        true,
                                        rows.getString("key"),
                                        next == null
                                                ? ""
                                                : VersionUuidConverter.ofUuid(next)
                                                        .value());
                            }
                        }
                    }
                    return new VersionPage(entries, false, "", "");
                }));
    }

    private ObjectSummary summary(ResultSet row, boolean latest, boolean deleteMarker) throws SQLException {
        List<StoredChecksum> checksums = ObjectMetadataJsonCodec.checksums(digests, row.getString("checksums"));
        return new ObjectSummary(
                new ObjectKey(row.getString("key")),
                version(row),
                latest,
                deleteMarker,
                row.getLong("size"),
                deleteMarker ? null : new ETag(digests.decryptTag(row.getString("etag"))),
                row.getObject("modified", OffsetDateTime.class).toInstant(),
                row.getString("storage_class"),
                checksums.stream().map(stored -> stored.checksum().algorithm()).toList(),
                checksums.stream().anyMatch(StoredChecksum::composite));
    }

    private static VersionId version(ResultSet row) throws SQLException {
        return VersionUuidConverter.ofUuid(row.getObject("version_id", UUID.class));
    }
}
