package dev.anvil.gateway.protocol.history;

import dev.anvil.api.v1.FindRequest;
import dev.anvil.api.v1.FindResponse;
import dev.anvil.api.v1.FolderSum;
import dev.anvil.api.v1.FoundObject;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.gateway.protocol.grpc.AuthorizingBucketLookup;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.HistoryPermission;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.gateway.security.auth.SessionTokenCodec;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.metadata.v1.HistoryCatalogueGrpc;
import dev.anvil.metadata.v1.HistoryCatalogueGrpc.HistoryCatalogueBlockingStub;
import dev.anvil.metadata.v1.SearchCandidate;
import dev.anvil.metadata.v1.SearchRequest;
import dev.anvil.metadata.v1.SearchResponse;
import dev.anvil.model.ObjectKey;
import dev.anvil.runtime.failure.RequestArguments;
import dev.anvil.runtime.failure.ServiceFailure;
import io.grpc.Channel;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.springframework.stereotype.Component;

/**
 * Answers {@code Find} with the objects that the caller may list and read.
 *
 * <p>If the caller may read all keys with the prefix, the catalogue returns only matches or their sums. Otherwise it
 * returns every object, and each one is authorized here, whether it matches or not. Neither the end of a page nor the
 * work for it then tells whether a hidden object has matched.
 */
@Component
final class ObjectSearch {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    /** A page ends early if large policies have taken this long. */
    private static final Duration AUTHORIZATION_TIME = Duration.ofMillis(100);

    private final HistoryCatalogueBlockingStub catalogue;
    private final AuthorizingBucketLookup buckets;
    private final Authorizer authorizer;
    private final SearchTokenCodec tokens;
    private final InstantSource clock;

    ObjectSearch(
            Channel metadata,
            AuthorizingBucketLookup buckets,
            Authorizer authorizer,
            SessionTokenCodec secrets,
            InstantSource clock) {
        this.catalogue = HistoryCatalogueGrpc.newBlockingStub(metadata);
        this.buckets = buckets;
        this.authorizer = authorizer;
        this.tokens = new SearchTokenCodec(secrets);
        this.clock = clock;
    }

    FindResponse find(ApiCaller caller, FindRequest request) {
        Bucket bucket = buckets.findOwn(caller, request.getBucket());
        String prefix = request.getPrefix().isEmpty()
                ? ""
                : RequestArguments.read(request.getPrefix(), ObjectKey::new).value();
        caller.require(authorizer, HistoryApi.toList(bucket, prefix, false));
        if (readsHistory(request)) {
            caller.require(authorizer, HistoryPermission.toListPastFiltered(bucket, prefix));
        }
        if (!request.getFilter().getUnknownFields().asMap().isEmpty()) {
            throw ServiceFailure.invalid("the filter has a condition of a later release: upgrade the server");
        }
        boolean restricted =
                !caller.allows(authorizer, toRead(request, bucket, new Resource.OfAllKeys(bucket, prefix)));
        SearchRequest search = SearchRequest.newBuilder()
                .setSearch(request)
                .setAccountId(caller.user().author().accountId())
                .setFromKey(tokens.fromKey(request))
                .setEachObject(restricted)
                // As for a read of the past, former tags allow nothing, because the object may have got others since.
                .setWithTags(restricted && !readsHistory(request) && dependsOnTags(caller, bucket))
                .build();
        SearchResponse page = CatalogueCallExecutor.callWithRetries(() -> catalogue
                .withDeadlineAfter(DEADLINE.toSeconds(), TimeUnit.SECONDS)
                .find(search));
        return response(request, restricted ? visiblePart(caller, bucket, search, page) : page)
                .setRestricted(restricted)
                .build();
    }

    /** S3 does not tell who wrote an object, so the author belongs to the history. */
    private static boolean readsHistory(FindRequest request) {
        return !request.getAt().isEmpty()
                || request.getFilter().getDeleted()
                || !request.getFilter().getAuthor().isEmpty();
    }

    private boolean dependsOnTags(ApiCaller caller, Bucket bucket) {
        return caller.user().permissions().dependsOnObjectOrBody()
                || authorizer.accessControlOf(bucket).policy().dependsOnObjectOrBody();
    }

    private static List<HistoryPermission> toRead(FindRequest request, Bucket bucket, Resource keys) {
        List<HistoryPermission> needed = new ArrayList<>(
                request.getFilter().getTagsCount() > 0
                        ? HistoryPermission.toRead(keys)
                        : HistoryPermission.of(ShortAction.OBJECT_READ, keys));
        if (readsHistory(request)) {
            needed.addAll(HistoryPermission.toReadPast(bucket, keys));
        }
        return needed;
    }

    private SearchResponse visiblePart(ApiCaller caller, Bucket bucket, SearchRequest search, SearchResponse page) {
        SearchResponse.Builder visible = SearchResponse.newBuilder().setNextKey(page.getNextKey());
        Instant end = clock.instant().plus(AUTHORIZATION_TIME);
        for (int i = 0; i < page.getCandidatesCount(); i++) {
            SearchCandidate candidate = page.getCandidates(i);
            ObjectKey key = new ObjectKey(candidate.getObject().getKey());
            if (i > 0 && clock.instant().isAfter(end)) {
                visible.setNextKey(key.value());
                break;
            }
            List<HistoryPermission> needed = toRead(search.getSearch(), bucket, new Resource.OfObject(bucket, key));
            if (search.getWithTags()
                    ? caller.allows(authorizer, needed, candidate.getTagsMap())
                    : caller.allows(authorizer, needed)) {
                visible.setSearched(visible.getSearched() + 1);
                if (candidate.getMatches() > 0) {
                    visible.addCandidates(candidate);
                }
            }
        }
        return visible.build();
    }

    private FindResponse.Builder response(FindRequest request, SearchResponse page) {
        FindResponse.Builder response = FindResponse.newBuilder().setSearched(page.getSearched());
        Map<String, FolderSum.Builder> sums = new HashMap<>();
        for (SearchCandidate candidate : page.getCandidatesList()) {
            FoundObject object = candidate.getObject();
            if (request.hasSumDepth()) {
                String key = object.getKey();
                FolderSum.Builder sum = sums.computeIfAbsent(
                        key.substring(0, key.offsetByCodePoints(0, candidate.getFolderLength())),
                        folder -> response.addSumsBuilder().setPrefix(folder));
                sum.setObjects(sum.getObjects() + candidate.getMatches()).setBytes(sum.getBytes() + object.getSize());
            } else {
                response.addObjects(object);
            }
        }
        return response.setNextPageToken(page.getNextKey().isEmpty() ? "" : tokens.issue(request, page.getNextKey()));
    }
}
