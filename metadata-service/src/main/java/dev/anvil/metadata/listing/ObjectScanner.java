package dev.anvil.metadata.listing;

import dev.anvil.api.v1.FindRequest;
import dev.anvil.api.v1.FoundObject;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.database.MessageColumns;
import dev.anvil.metadata.database.RegionalComponent;
import dev.anvil.metadata.database.RegionalDatabase;
import dev.anvil.metadata.database.SqlValues;
import dev.anvil.metadata.object.ObjectMetadataJsonCodec;
import dev.anvil.metadata.v1.SearchCandidate;
import dev.anvil.metadata.v1.SearchRequest;
import dev.anvil.metadata.v1.SearchResponse;
import dev.anvil.model.BucketId;
import dev.anvil.model.TenantId;
import dev.anvil.runtime.failure.ServiceFailure;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;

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

    private final RegionalDatabase database;
    private final SearchLimiter limiter = new SearchLimiter(Duration.ofSeconds(5));

    public ObjectScanner(RegionalDatabase database) {
        this.database = database;
    }

    /** @param bucket the bucket of the request, with its point in time */
    public SearchResponse scan(TenantId tenant, BucketId bucket, SearchRequest request) {
        FindRequest search = request.getSearch();
        PostgresTextValidator.of("the prefix", search.getPrefix());
        PostgresTextValidator.of("the first key", request.getFromKey());
        SearchFilter.requireValid(search.getFilter());
        if (search.getSumDepth() < 0) {
            throw ServiceFailure.invalid("the depth " + search.getSumDepth() + " is negative");
        }
        if (search.getFilter().getDeleted() && bucket.at() != null) {
            throw ServiceFailure.invalid(
                    "deleted objects cannot be searched at a point in time: filter by the time of their deletion");
        }
        int patternChars = Math.max(SHORT_PATTERN_CHARS, SearchFilter.patternChars(search.getFilter()));
        int keys = SCANNED_KEYS * SHORT_PATTERN_CHARS / patternChars;
        int rows = request.getWithTags() ? MAX_ROWS_WITH_TAGS : MAX_ROWS;
        return limiter.run(tenant, () -> scan(bucket, request, keys, rows));
    }

    /** Reads a page of a valid search with other limits, and without waiting for other searches. */
    public SearchResponse scan(BucketId bucket, SearchRequest request, int maxKeys, int maxRows) {
        FindRequest search = request.getSearch();
        return database.statement(
                jdbc -> jdbc.sql("select * from search_objects(?, ?, ?, ?, ?::jsonb, ?, ?, ?, ?, ?, ?)")
                        .param(bucket.value())
                        .param(SqlValues.pointInTime(bucket.at()))
                        .param(search.getPrefix())
                        .param(request.getFromKey())
                        .param(SearchFilter.toJson(search.getFilter(), request.getAccountId()))
                        .param(search.hasSumDepth() ? search.getSumDepth() : null)
                        .param(request.getEachObject())
                        .param(request.getWithTags())
                        .param(maxKeys)
                        .param(maxRows)
                        .param(MAX_KEY_BYTES)
                        .query(ObjectScanner::page));
    }

    private static SearchResponse page(ResultSet rows) throws SQLException {
        SearchResponse.Builder page = SearchResponse.newBuilder();
        while (rows.next() && rows.getObject("searched") == null) {
            SearchCandidate.Builder candidate = SearchCandidate.newBuilder()
                    .setObject(FoundObject.newBuilder()
                            .setKey(rows.getString("key"))
                            .setSize(rows.getLong("size"))
                            .setModified(MessageColumns.timestamp(rows, "modified")))
                    .setMatches(rows.getInt("matches"))
                    .setFolderLength(rows.getInt("folder_length"));
            ObjectMetadataJsonCodec.tags(rows.getString("tags"))
                    .forEach(tag -> candidate.putTags(tag.key(), tag.value()));
            page.addCandidates(candidate);
        }
        return page.setSearched(rows.getInt("searched"))
                .setNextKey(MessageColumns.text(rows, "key"))
                .build();
    }
}
