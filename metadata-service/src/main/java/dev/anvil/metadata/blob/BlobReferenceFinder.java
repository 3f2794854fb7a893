package dev.anvil.metadata.blob;

import dev.anvil.admin.v1.FindObjectsOfBlobsResponse;
import dev.anvil.admin.v1.ObjectOfBlobs;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.model.BlobId;
import dev.anvil.runtime.failure.RequestArguments;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.runtime.message.UuidBytes;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

/**
 * Finds the objects that reference given blobs. Only operators need this, and rarely. So no index supports it, which
 * every write would have to maintain. The tables are scanned in physical order, a bounded number of blocks per call.
 */
@RegionalComponent
public final class BlobReferenceFinder {
    private static final int MAX_BLOBS = 1_000;
    private static final int MAX_REFERENCES = 500;

    /** 32 MiB. */
    private static final int MAX_BLOCKS = 4_096;

    private static final String TABLES = """
            select inhrelid::regclass::text as name from pg_inherits where inhparent = 'object_version'::regclass
            union all values ('upload_part'), ('object_history') order by name""";

    private static final String VERSIONS = """
            select v.ctid::text as row_id, v.bucket_id, v.key, v.version_id, null as upload_id, needed.blobs
            from %s v cross join lateral (
                select case
                    when v.blob_id is not null then array(select v.blob_id where v.blob_id = any (:blobs))
                    when v.part_count > 0 then array(
                        select p.blob_id from version_part p
                        where p.bucket_id = v.bucket_id and p.commit_id = v.commit_id and p.blob_id = any (:blobs))
                    else '{}' end as blobs
                offset 0) needed
            where v.ctid > :from::tid and v.ctid < :to::tid and cardinality(needed.blobs) > 0
            order by v.ctid limit :limit""";

    private static final String HISTORY = "(select ctid, (version).* from object_history)";

    private static final String UPLOADS = """
            select p.ctid::text as row_id, p.bucket_id, u.key, null::uuid as version_id, p.upload_id, array[p.blob_id] as blobs
            from %s p join upload u on u.bucket_id = p.bucket_id and u.upload_id = p.upload_id
            where p.ctid > :from::tid and p.ctid < :to::tid and p.blob_id = any (:blobs)
            order by p.ctid limit :limit""";

    private final RegionalDatabase database;

    public BlobReferenceFinder(RegionalDatabase database) {
        this.database = database;
    }

    /** A scan position: the row of a block of a table, which is an index into {@link #TABLES}. */
    private record Position(int table, long block, int row) {
        static final Position START = new Position(0, 0, 0);

        static Position parse(String text) {
            String[] numbers = text.split(" ", -1);
            if (numbers.length != 3) {
                throw new IllegalArgumentException("invalid page token: '" + text + "'");
            }
            Position position = new Position(
                    Integer.parseInt(numbers[0]), Long.parseLong(numbers[1]), Integer.parseInt(numbers[2]));
            if (position.table < 0
                    || position.block < 0
                    || position.block > 0xffff_ffffL
                    || position.row < 0
                    || position.row > 0xffff) {
                throw new IllegalArgumentException("invalid page token: '" + text + "'");
            }
            return position;
        }

        String tid() {
            return "(" + block + "," + row + ")";
        }

        Position withTid(String tid) {
            String[] numbers = tid.substring(1, tid.length() - 1).split(",", 2);
            return new Position(table, Long.parseLong(numbers[0]), Integer.parseInt(numbers[1]));
        }

        @Override
        public String toString() {
            return table + " " + block + " " + row;
        }
    }

    private record FoundRow(String tid, ObjectOfBlobs reference) {}

    /** @param after the {@code next} token of the previous page; empty for the first page */
    public FindObjectsOfBlobsResponse find(List<BlobId> blobs, String after) {
        if (blobs.size() > MAX_BLOBS) {
            throw ServiceFailure.invalid(
                    "at most " + MAX_BLOBS + " blobs are allowed per request, not " + blobs.size());
        }
        Position position = after.isEmpty() ? Position.START : RequestArguments.read(after, Position::parse);
        List<String> tables =
                database.statement(jdbc -> jdbc.sql(TABLES).query(String.class).list());
        long remainingBlocks = MAX_BLOCKS;
        while (position.table() < tables.size()) {
            String table = tables.get(position.table());
            long end = Math.min(blocks(table), position.block() + remainingBlocks);
            List<FoundRow> found = end > position.block() ? find(table, position, end, blobs) : List.of();
            remainingBlocks -= Math.max(0, end - position.block());
            if (found.size() == MAX_REFERENCES) {
                position = position.withTid(found.getLast().tid());
            } else if (remainingBlocks > 0) {
                position = new Position(position.table() + 1, 0, 0);
            } else {
                position = new Position(position.table(), end, 0);
            }
            if (!found.isEmpty() || remainingBlocks <= 0) {
                boolean more = position.table() < tables.size();
                return FindObjectsOfBlobsResponse.newBuilder()
                        .addAllObjects(found.stream().map(FoundRow::reference).toList())
                        .setNext(more ? position.toString() : "")
                        .setMore(more)
                        .build();
            }
        }
        return FindObjectsOfBlobsResponse.getDefaultInstance();
    }

    private long blocks(String table) {
        return database.value(
                Long.class, "select pg_relation_size(?::regclass) / current_setting('block_size')::bigint", table);
    }

    private List<FoundRow> find(String table, Position from, long end, List<BlobId> blobs) {
        String sql = table.equals("upload_part") ? UPLOADS : VERSIONS;
        boolean inHistory = table.equals("object_history");
        return database.statement(jdbc -> jdbc.sql(sql.formatted(inHistory ? HISTORY : table))
                .param("blobs", blobs.stream().map(BlobId::value).toArray(UUID[]::new))
                .param("from", from.tid())
                .param("to", "(" + end + ",0)")
                .param("limit", MAX_REFERENCES)
                .query((row, _) -> new FoundRow(row.getString("row_id"), reference(row, inHistory)))
                .list());
    }

    private static ObjectOfBlobs reference(ResultSet row, boolean inHistory) throws SQLException {
        ObjectOfBlobs.Builder object = ObjectOfBlobs.newBuilder()
                .setBucketId(MessageColumns.id(row, "bucket_id"))
                .setKey(row.getString("key"))
                .setUploadId(MessageColumns.text(row, "upload_id"));
        if (row.getObject("version_id") != null) {
            // Without the note, an operator would delete the intact object that has this key and id now.
            object.setVersionId(MessageColumns.versionId(row, "version_id") + (inHistory ? " (history)" : ""));
        }
        for (UUID blob : (UUID[]) row.getArray("blobs").getArray()) {
            object.addBlobIds(UuidBytes.of(blob));
        }
        return object.build();
    }
}
