package dev.anvil.metadata.object;

import dev.anvil.catalogue.DeleteMarker;
import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.ResolvedVersion;
import dev.anvil.metadata.blob.BlobLayoutParser;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.RequestBatcher;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.database.VersionUuidConverter;
import dev.anvil.metadata.secret.DigestCipher;
import dev.anvil.model.BucketId;
import dev.anvil.model.ByteSelection;
import dev.anvil.model.ETag;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.failure.RefusalReason;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Looks up object versions, each from one snapshot. Most reads want the current version, so concurrent look-ups of
 * current versions are batched into one statement.
 */
@RegionalComponent
public final class ObjectVersionFinder {
    private static final int MAX_BATCH_SIZE = 64;

    /**
     * Uses subselects that PostgreSQL cannot flatten. Each key then costs two index look-ups, whatever the table
     * statistics were when the plan was made.
     */
    private static final String LOOK_UP = """
            select asked.batch_index, %s as ordinary, o.version_id, o.latest, o.delete_marker, o.size, o.etag, o.modified,
                o.checksums, o.attributes, o.tags, o.part_count, o.extras,
                case
                    when asked.from_byte is null then null
                    when o.blob_id is not null then (
                        select int4send(1) || int4send(0) || int8send(0) || pack_blob(b)
                        from blob b where b.blob_id = o.blob_id)
                    when o.part_count > 0
                        then pack_parts(o.bucket_id, o.commit_id, o.size, asked.from_byte, asked.length, asked.part)
                end as layout
            from (%s) as asked (bucket_id, key, from_byte, length, part, batch_index)
            left join lateral (%s offset 0) o on true""";

    /** Without arrays, the statement starts faster. */
    private static final String ONE_REQUEST = "select ?::uuid, ?::text, ?::bigint, ?::bigint, ?::integer, 1";

    /** In the select list, unnest does not store its rows first. */
    private static final String SEVERAL_REQUESTS = """
            select %s, unnest(?::text[]), unnest(?::bigint[]), unnest(?::bigint[]), unnest(?::integer[]),
                generate_series(1, ?)""";

    /** The answer is valid only for a bucket whose own rows tell its state, which the same snapshot must show. */
    private static final String CURRENT =
            LOOK_UP.formatted("(select not (layered or closed) from bucket where bucket_id = %1$s)", "%2$s", """
            select v.*,
                case when v.legal_hold is not null or v.retention_mode is not null or v.encryption is not null
                    then protection_of(v) end as extras
            from object_version v where v.bucket_id = %1$s and v.key = asked.key and v.latest""");

    private static final String IN_SEVERAL_BUCKETS =
            CURRENT.formatted("asked.bucket_id", SEVERAL_REQUESTS.formatted("unnest(?::uuid[])"));

    /** With a parameter, PostgreSQL prepares the scan of one partition instead of all, which takes half the time. */
    private static final String IN_ONE_BUCKET = CURRENT.formatted("?", SEVERAL_REQUESTS.formatted("?::uuid"));

    private static final String ALONE = CURRENT.formatted("?", ONE_REQUEST);

    /** For versions by id, the past, branches, and buckets with a running restore or merge. */
    private static final String ANY_VERSION = LOOK_UP.formatted("true", ONE_REQUEST, """
            select v.*, protection_of(v) as extras from visible_version(asked.bucket_id, ?, asked.key, ?) v""");

    record LookupRequest(
            BucketId bucket, ObjectKey key, @Nullable ByteSelection bytes) {}

    /** @param valid false if the statement cannot answer for this bucket */
    record Answer(boolean valid, @Nullable ResolvedVersion version) {}

    private final DigestCipher digests;
    private final RegionalDatabase database;
    private final RequestBatcher<LookupRequest, Answer> currentVersions =
            new RequestBatcher<>(MAX_BATCH_SIZE, this::findCurrent);

    public ObjectVersionFinder(RegionalDatabase database, DigestCipher digests) {
        this.digests = digests;
        this.database = database;
    }

    /**
     * Returns the version with this id, or the current one, with the blobs that hold the selected bytes. The result may
     * be a delete marker.
     */
    public ResolvedVersion lookUp(
            BucketId bucket, ObjectKey key, @Nullable VersionId version, @Nullable ByteSelection bytes) {
        LookupRequest request = new LookupRequest(bucket, key, bytes);
        Answer answer = version == null && bucket.at() == null ? currentVersions.execute(request) : null;
        if (answer == null || !answer.valid()) {
            UUID id = version == null ? null : VersionUuidConverter.toUuid(version);
            answer = find(
                            ANY_VERSION,
                            List.of(request),
                            List.of(bucket.value()),
                            SqlValues.pointInTime(bucket.at()),
                            id)
                    .getFirst();
        }
        if (answer.version() == null) {
            throw (version == null ? RefusalReason.NO_SUCH_KEY : RefusalReason.NO_SUCH_VERSION).failure();
        }
        return answer.version();
    }

    /** Executes one batch. */
    List<Answer> findCurrent(List<LookupRequest> requests) {
        UUID[] buckets = new UUID[requests.size()];
        boolean oneBucket = true;
        for (int i = 0; i < buckets.length; i++) {
            buckets[i] = requests.get(i).bucket().value();
            oneBucket &= buckets[i].equals(buckets[0]);
        }
        return oneBucket
                ? find(
                        buckets.length == 1 ? ALONE : IN_ONE_BUCKET,
                        requests,
                        List.of(buckets[0], buckets[0]),
                        buckets[0])
                : find(IN_SEVERAL_BUCKETS, requests, List.<Object>of((Object) buckets));
    }

    /** The first parameters end with the bucket, or the buckets, of the requests. */
    private List<Answer> find(
            String sql, List<LookupRequest> requests, List<?> firstParameters, @Nullable Object... lastParameters) {
        int count = requests.size();
        String[] keys = new String[count];
        Long[] offsets = new Long[count];
        Long[] lengths = new Long[count];
        Integer[] parts = new Integer[count];
        for (int i = 0; i < count; i++) {
            LookupRequest request = requests.get(i);
            keys[i] = request.key().value();
            ByteSelection bytes = request.bytes();
            if (bytes != null) {
                offsets[i] = bytes.offset();
                lengths[i] = bytes.length();
                parts[i] = bytes.part();
            }
        }
        List<@Nullable Object> parameters = new ArrayList<>(firstParameters);
        if (count == 1) {
            Collections.addAll(parameters, keys[0], offsets[0], lengths[0], parts[0]);
        } else {
            Collections.addAll(parameters, keys, offsets, lengths, parts, count);
        }
        Collections.addAll(parameters, lastParameters);
        return database.statement(jdbc -> jdbc.sql(sql).params(parameters).query(rows -> {
            Answer[] answers = new Answer[count];
            while (rows.next()) {
                int index = rows.getInt("batch_index") - 1;
                boolean found = rows.getObject("version_id") != null;
                answers[index] = new Answer(
                        rows.getBoolean("ordinary"),
                        found ? resolvedVersion(requests.get(index).key(), rows) : null);
            }
            return List.of(answers);
        }));
    }

    private ResolvedVersion resolvedVersion(ObjectKey key, ResultSet row) throws SQLException {
        VersionId version = VersionUuidConverter.ofUuid(row.getObject("version_id", UUID.class));
        boolean latest = row.getBoolean("latest");
        Instant modified = row.getObject("modified", OffsetDateTime.class).toInstant();
        if (row.getBoolean("delete_marker")) {
            return new DeleteMarker(key, version, latest, modified);
        }
        BlobLayoutParser.SelectedBlobs selected = BlobLayoutParser.parse(row.getBytes("layout"));
        return new ObjectVersion(
                key,
                version,
                latest,
                row.getLong("size"),
                new ETag(digests.decryptTag(row.getString("etag"))),
                modified,
                ObjectMetadataJsonCodec.checksums(digests, row.getString("checksums")),
                ObjectMetadataJsonCodec.attributes(
                        row.getString("attributes"), row.getString("tags"), row.getString("extras")),
                selected.blobs(),
                selected.remainingBlobs(),
                row.getInt("part_count"));
    }
}
