package dev.anvil.gateway.protocol.feed;

import static dev.anvil.catalogue.peer.CatalogueCallExecutor.callWithRetries;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dev.anvil.api.v1.Event;
import dev.anvil.api.v1.EventPage;
import dev.anvil.api.v1.ListEventsRequest;
import dev.anvil.api.v1.ReadEventsRequest;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.catalogue.feed.Feeds;
import dev.anvil.catalogue.peer.CatalogueCallExecutor;
import dev.anvil.catalogue.peer.IdBytesConverter;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.gateway.protocol.grpc.AuthorizingBucketLookup;
import dev.anvil.gateway.security.admission.Suspension;
import dev.anvil.gateway.security.admission.WatcherLimits;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.HistoryPermission;
import dev.anvil.gateway.security.auth.RequiredPermission;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.metadata.v1.FeedCatalogueGrpc;
import dev.anvil.metadata.v1.FeedCatalogueGrpc.FeedCatalogueBlockingStub;
import dev.anvil.metadata.v1.OpenFeedRequest;
import dev.anvil.metadata.v1.ReadFeedRequest;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.RequestArguments;
import io.grpc.Channel;
import io.grpc.Context;
import java.time.Duration;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/** Authorizes and executes the reads of change feeds, for all protocols. */
@Component
final class FeedApi {
    private static final int MAX_WAIT_SECONDS = 60;

    /** MinIO's action. The permission to list includes it, unless a policy denies it. */
    private static final RequiredPermission LISTEN =
            RequiredPermission.of(ShortAction.OBJECT_LIST, "s3:ListenBucketNotification");

    /** How far back a reader can look. */
    enum Reach {
        /** The gateway keeps the cursor, so the reader sees only the keys that repeated listings would show. */
        LIVE,
        /** The reader chooses the start, and can learn the names of objects that were deleted long ago. */
        PAST
    }

    private final FeedCatalogueBlockingStub catalogue;
    private final SharedPolls polls;
    private final WatcherLimits limits;
    private final AuthorizingBucketLookup buckets;
    private final Authorizer authorizer;

    FeedApi(
            Channel metadata,
            SharedPolls polls,
            WatcherLimits limits,
            AuthorizingBucketLookup buckets,
            Authorizer authorizer) {
        this.catalogue = FeedCatalogueGrpc.newBlockingStub(metadata);
        this.polls = polls;
        this.limits = limits;
        this.buckets = buckets;
        this.authorizer = authorizer;
    }

    /** @param caller authenticates the request again each time, because its rights can end while it waits */
    EventPage read(Supplier<ApiCaller> caller, Suspension suspension, ReadEventsRequest request, Reach reach) {
        int limit = limit(request.getLimit());
        Duration wait = Duration.ofSeconds(inRange("the wait in seconds", request.getWaitSeconds(), MAX_WAIT_SECONDS));
        String prefix = request.getPrefix();
        ApiCaller first = caller.get();
        Bucket atStart = authorize(first, request.getBucket(), prefix, reach);
        BucketId bucket = atStart.id();
        String cursor = switch (request.getStartCase()) {
            case CURSOR -> cursor(request.getCursor());
            case SINCE -> open(feedOf(bucket).setSinceMicros(micros(request.getSince())));
            case START_NOT_SET -> open(feedOf(bucket));
        };
        if (wait.isZero()) {
            return visiblePart(polls.readUncached(bucket, cursor, prefix, limit, Duration.ZERO), first, atStart, reach);
        }
        long deadline = System.nanoTime() + wait.toNanos();
        EventPage page = polls.read(bucket, cursor, prefix, limit);
        while (page.getEventsList().isEmpty() && !page.getMore() && mayWaitUntil(deadline)) {
            suspension.suspend(limits);
            page = polls.await(first.user(), bucket, page, prefix, Duration.ofNanos(deadline - System.nanoTime()));
            suspension.resume();
            if (Context.current().isCancelled()) {
                // The client has gone, and the page has no events that would have to be authorized.
                return page;
            }
            if (mayWaitUntil(deadline)) {
                page = polls.read(bucket, page.getCursor(), prefix, limit);
            }
        }
        ApiCaller last = caller.get();
        Bucket atEnd = authorize(last, request.getBucket(), prefix, reach);
        if (!atEnd.id().equals(bucket)) {
            throw RefusalReason.CURSOR_EXPIRED.failure(
                    "bucket '" + request.getBucket() + "' was deleted and created again: list it again");
        }
        return visiblePart(page, last, atEnd, reach);
    }

    /** Former keys and all authors belong to the history. */
    private EventPage visiblePart(EventPage page, ApiCaller caller, Bucket bucket, Reach reach) {
        if (mayReadHistory(caller, new Resource.OfAllKeys(bucket, ""))) {
            return page;
        }
        EventPage.Builder visible = page.toBuilder().clearEvents();
        for (Event event : page.getEventsList()) {
            if (mayReadHistory(caller, new Resource.OfObject(bucket, new ObjectKey(event.getKey())))) {
                visible.addEvents(event);
            } else if (reach == Reach.LIVE) {
                visible.addEvents(event.toBuilder().clearAuthor());
            }
        }
        return visible.build();
    }

    private boolean mayReadHistory(ApiCaller caller, Resource keys) {
        return caller.allows(authorizer, HistoryPermission.of(ShortAction.OBJECT_READ_HISTORY, keys));
    }

    private static boolean mayWaitUntil(long deadlineNanos) {
        return deadlineNanos - System.nanoTime() > 0 && !Context.current().isCancelled();
    }

    /** The page has no cursor if the feed is off. */
    EventPage list(ApiCaller caller, ListEventsRequest request) {
        int limit = limit(request.getLimit());
        Bucket bucket = authorize(caller, request.getBucket(), request.getPrefix(), Reach.PAST);
        String cursor = request.getCursor().isEmpty()
                ? CatalogueCallExecutor.find(
                                () -> catalogue.findFeed(feedOf(bucket.id()).build()))
                        .map(EventPage::getCursor)
                        .orElse("")
                : cursor(request.getCursor());
        if (cursor.isEmpty()) {
            return EventPage.getDefaultInstance();
        }
        ReadFeedRequest backwards = ReadFeedRequest.newBuilder()
                .setBucketId(IdBytesConverter.of(bucket.id()))
                .setCursor(cursor)
                .setPrefix(request.getPrefix())
                .setLimit(limit)
                .setBackwards(true)
                .build();
        return visiblePart(callWithRetries(() -> catalogue.readFeed(backwards)), caller, bucket, Reach.PAST);
    }

    private String open(OpenFeedRequest.Builder feed) {
        return callWithRetries(() -> catalogue.openFeed(feed.build())).getCursor();
    }

    private static OpenFeedRequest.Builder feedOf(BucketId bucket) {
        return OpenFeedRequest.newBuilder().setBucketId(IdBytesConverter.of(bucket));
    }

    /** Decides as for a listing of the prefix without a delimiter, which shows the same keys. */
    private Bucket authorize(ApiCaller caller, String name, String prefix, Reach reach) {
        if (!prefix.isEmpty()) {
            RequestArguments.read(prefix, ObjectKey::new);
        }
        Bucket bucket = buckets.findOwn(caller, name);
        Resource.OfPrefix listing = new Resource.OfPrefix(bucket, prefix);
        caller.require(authorizer, ShortAction.OBJECT_LIST, listing);
        if (authorizer.deniesExplicitly(caller.user(), LISTEN, listing, caller.conditionKeys())) {
            throw RefusalReason.ACCESS_DENIED.failure("a policy denies " + LISTEN.policyAction() + " for this bucket");
        }
        if (reach == Reach.PAST) {
            caller.require(authorizer, HistoryPermission.toListPastFiltered(bucket, prefix));
        }
        return bucket;
    }

    /** Returns the spelling of the catalogue, because cursors are compared as texts. */
    private static String cursor(String text) {
        return RequestArguments.read(text, FeedCursor::parse).toString();
    }

    private static long micros(Timestamp since) {
        if (!Timestamps.isValid(since)) {
            throw RefusalReason.INVALID_ARGUMENT.failure("'since' must be a time in the years 1 to 9999");
        }
        return Timestamps.toMicros(since);
    }

    private static int limit(int requested) {
        return requested == 0 ? Feeds.MAX_EVENTS : inRange("the limit", requested, Feeds.MAX_EVENTS);
    }

    private static int inRange(String name, int value, int max) {
        if (value < 0 || value > max) {
            throw RefusalReason.INVALID_ARGUMENT.failure(name + " is " + value + ", but must be from 0 to " + max);
        }
        return value;
    }
}
