package dev.anvil.metadata.rpc;

import com.google.protobuf.Timestamp;
import dev.anvil.api.v1.FindFilter;
import dev.anvil.api.v1.FindRequest;
import dev.anvil.api.v1.FoundObject;
import dev.anvil.catalogue.peer.PostgresTextValidator;
import dev.anvil.metadata.listing.ObjectScanner;
import dev.anvil.metadata.listing.SearchFilter;
import dev.anvil.metadata.v1.SearchCandidate;
import dev.anvil.metadata.v1.SearchRequest;
import dev.anvil.metadata.v1.SearchResponse;
import dev.anvil.model.BucketId;
import dev.anvil.model.PointInTime;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** Converts searches and their pages from and to protobuf. */
final class SearchProtoConverter {
    private static final long MIN_SECONDS =
            Instant.parse("0001-01-02T00:00:00Z").getEpochSecond();
    private static final long MAX_SECONDS =
            Instant.parse("9999-12-31T00:00:00Z").getEpochSecond();

    private SearchProtoConverter() {}

    static ObjectScanner.Query query(SearchRequest request, BucketId bucket) {
        FindRequest search = request.getSearch();
        return new ObjectScanner.Query(
                search.getAt().isEmpty() ? bucket : bucket.at(PointInTime.parse(search.getAt())),
                PostgresTextValidator.of("the prefix", search.getPrefix()),
                PostgresTextValidator.of("the first key", request.getFromKey()),
                filter(search.getFilter()),
                search.hasSumDepth() ? search.getSumDepth() : null,
                request.getEachObject(),
                request.getWithTags());
    }

    private static SearchFilter filter(FindFilter filter) {
        return new SearchFilter(
                filter.getName(),
                filter.getPath(),
                filter.getIgnoreCase(),
                filter.hasLargerThan() ? filter.getLargerThan() : null,
                filter.hasSmallerThan() ? filter.getSmallerThan() : null,
                filter.hasNewerThan() ? instant(filter.getNewerThan()) : null,
                filter.hasOlderThan() ? instant(filter.getOlderThan()) : null,
                entries(filter.getTagsList()),
                entries(filter.getMetadataList()),
                filter.getContentType(),
                filter.getAuthor(),
                filter.getDeleted());
    }

    /** No object has a time outside the years that PostgreSQL can parse. */
    private static Instant instant(Timestamp time) {
        return Instant.ofEpochSecond(Math.clamp(time.getSeconds(), MIN_SECONDS, MAX_SECONDS), time.getNanos());
    }

    private static List<SearchFilter.Entry> entries(List<FindFilter.Entry> entries) {
        return entries.stream()
                .map(entry -> new SearchFilter.Entry(entry.getName(), entry.hasValue() ? entry.getValue() : null))
                .toList();
    }

    static SearchResponse message(ObjectScanner.Page page) {
        SearchResponse.Builder response = SearchResponse.newBuilder()
                .setSearched(page.searched())
                .setNextKey(Objects.requireNonNullElse(page.next(), ""));
        for (ObjectScanner.Row row : page.rows()) {
            SearchCandidate.Builder candidate = SearchCandidate.newBuilder()
                    .setObject(FoundObject.newBuilder()
                            .setKey(row.key())
                            .setSize(row.size())
                            .setModified(HistoryProtoConverter.message(row.modified())))
                    .setMatches(row.matches())
                    .setFolderLength(row.folderLength());
            row.tags().forEach(tag -> candidate.putTags(tag.key(), tag.value()));
            response.addCandidates(candidate);
        }
        return response.build();
    }
}
