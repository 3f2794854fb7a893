package dev.anvil.metadata.listing;

import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.object.ObjectMetadataJsonCodec;
import dev.anvil.model.BucketId;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.ServiceFailure;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Executes searches in pages, whose cost does not depend on the size of the bucket. */
@RegionalComponent
public final class ObjectScanner {
    private static final int SCANNED_KEYS = 10_000;

    /** A comparison can cost the product of the lengths of key and pattern, so longer patterns get shorter pages. */
    private static final int SHORT_PATTERN_CHARS = 16;

    private static final int MAX_ROWS = 1_000;

    /** The size of tags must not decide where a page ends, so this many rows fit whatever their tags are. */
    private static final int MAX_ROWS_WITH_TAGS = 100;

    private static final int MAX_KEY_BYTES = 256 << 10;

    /**
     * @param from the least key of the page
     * @param sumDepth null for objects instead of sums
     * @param eachObject whether each object gets a row, also if it does not match
     */
    public record Query(
            BucketId bucket,
            String prefix,
            String from,
            SearchFilter filter,
            @Nullable Integer sumDepth,
            boolean eachObject,
            boolean withTags) {
        public Query {
            if (sumDepth != null && sumDepth < 0) {
                throw ServiceFailure.invalid("the depth " + sumDepth + " is negative");
            }
            if (filter.deleted() && bucket.at() != null) {
                throw ServiceFailure.invalid(
                        "deleted objects cannot be searched at a point in time: filter by the time of their deletion");
            }
        }
    }

    /** An object, or consecutive matches of one folder with the first key and the total size. */
    public record Row(String key, long size, Instant modified, int matches, int folderLength, List<Tag> tags) {}

    /** @param next the least key of the next page, or null after the last one */
    public record Page(
            List<Row> rows, int searched, @Nullable String next) {}

    private final RegionalDatabase database;
    private final SearchLimiter limiter = new SearchLimiter(Duration.ofSeconds(5));

    public ObjectScanner(RegionalDatabase database) {
        this.database = database;
    }

    public Page scan(TenantId tenant, Query query) {
        int keys = SCANNED_KEYS
                * SHORT_PATTERN_CHARS
                / Math.max(SHORT_PATTERN_CHARS, query.filter().patternChars());
        return limiter.run(tenant, () -> scan(query, keys, query.withTags() ? MAX_ROWS_WITH_TAGS : MAX_ROWS));
    }

    /** Reads a page with other limits, and without waiting for other searches. */
    public Page scan(Query query, int maxKeys, int maxRows) {
        return database.statement(
                jdbc -> jdbc.sql("select * from search_objects(?, ?, ?, ?, ?::jsonb, ?, ?, ?, ?, ?, ?)")
                        .param(query.bucket().value())
                        .param(SqlValues.pointInTime(query.bucket().at()))
                        .param(query.prefix())
                        .param(query.from())
                        .param(query.filter().toJson())
                        .param(query.sumDepth())
                        .param(query.eachObject())
                        .param(query.withTags())
                        .param(maxKeys)
                        .param(maxRows)
                        .param(MAX_KEY_BYTES)
                        .query(ObjectScanner::page));
    }

    private static Page page(ResultSet result) throws SQLException {
        List<Row> rows = new ArrayList<>();
        while (result.next() && result.getObject("searched") == null) {
            rows.add(new Row(
                    result.getString("key"),
                    result.getLong("size"),
                    SqlValues.instant(result, "modified"),
                    result.getInt("matches"),
                    result.getInt("folder_length"),
                    ObjectMetadataJsonCodec.tags(result.getString("tags"))));
        }
        return new Page(rows, result.getInt("searched"), result.getString("key"));
    }
}
