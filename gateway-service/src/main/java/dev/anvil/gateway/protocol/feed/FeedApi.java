package dev.anvil.gateway.protocol.feed;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dev.anvil.api.v1.ListEventsRequest;
import dev.anvil.api.v1.ReadEventsRequest;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.feed.FeedCatalogue;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.catalogue.feed.FeedPage;
import dev.anvil.catalogue.feed.FeedStart;
import dev.anvil.gateway.protocol.grpc.ApiCaller;
import dev.anvil.gateway.protocol.grpc.AuthorizingBucketLookup;
import dev.anvil.gateway.security.admission.Suspension;
import dev.anvil.gateway.security.admission.WatcherLimits;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.Resource;
import dev.anvil.gateway.security.auth.ShortAction;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.runtime.failure.RefusalReason;
import dev.anvil.runtime.failure.RequestArguments;
import io.grpc.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/** Authorizes and executes the reads of change feeds, for all protocols. */
@Component
final class FeedApi {
    private static final int MAX_WAIT_SECONDS = 60;

    private final FeedCatalogue catalogue;
    private final SharedPolls polls;
    private final WatcherLimits limits;
    private final AuthorizingBucketLookup buckets;
    private final Authorizer authorizer;

    FeedApi(
            FeedCatalogue catalogue,
            SharedPolls polls,
            WatcherLimits limits,
            AuthorizingBucketLookup buckets,
            Authorizer authorizer) {
        this.catalogue = catalogue;
        this.polls = polls;
        this.limits = limits;
        this.buckets = buckets;
        this.authorizer = authorizer;
    }

    /** @param caller authenticates the request again each time, because its rights can end while it waits */
    FeedPage read(Supplier<ApiCaller> caller, Suspension suspension, ReadEventsRequest request) {
        int limit = limit(request.getLimit());
        Duration wait = Duration.ofSeconds(inRange("the wait in seconds", request.getWaitSeconds(), MAX_WAIT_SECONDS));
        String prefix = request.getPrefix();
        ApiCaller first = caller.get();
        BucketId bucket = authorize(first, request.getBucket(), prefix);
        FeedCursor cursor = switch (request.getStartCase()) {
            case CURSOR -> cursor(request.getCursor());
            case SINCE -> catalogue.open(bucket, instant(request.getSince())).cursor();
            case START_NOT_SET -> catalogue.open(bucket, null).cursor();
        };
        if (wait.isZero()) {
            return catalogue.read(bucket, cursor, prefix, limit, Duration.ZERO);
        }
        long deadline = System.nanoTime() + wait.toNanos();
        FeedPage page = polls.read(bucket, cursor, prefix, limit);
        while (page.events().isEmpty() && !page.more() && mayWaitUntil(deadline)) {
            suspension.suspend(limits);
            page = polls.await(first.user(), bucket, page, prefix, Duration.ofNanos(deadline - System.nanoTime()));
            suspension.resume();
            if (mayWaitUntil(deadline)) {
                page = polls.read(bucket, page.cursor(), prefix, limit);
            }
        }
        if (!authorize(caller.get(), request.getBucket(), prefix).equals(bucket)) {
            throw RefusalReason.CURSOR_EXPIRED.failure(
                    "bucket '" + request.getBucket() + "' was deleted and created again: list it again");
        }
        return page;
    }

    private static boolean mayWaitUntil(long deadlineNanos) {
        return deadlineNanos - System.nanoTime() > 0 && !Context.current().isCancelled();
    }

    /** Returns empty if the feed is off. */
    Optional<FeedPage> list(ApiCaller caller, ListEventsRequest request) {
        int limit = limit(request.getLimit());
        BucketId bucket = authorize(caller, request.getBucket(), request.getPrefix());
        Optional<FeedCursor> start = request.getCursor().isEmpty()
                ? catalogue.find(bucket, null).map(FeedStart::cursor)
                : Optional.of(cursor(request.getCursor()));
        return start.map(cursor -> catalogue.readBackwards(bucket, cursor, request.getPrefix(), limit));
    }

    /** Decides as for a listing of the prefix without a delimiter, which shows the same keys. */
    private BucketId authorize(ApiCaller caller, String name, String prefix) {
        if (!prefix.isEmpty()) {
            RequestArguments.read(prefix, ObjectKey::new);
        }
        Bucket bucket = buckets.findOwn(caller, name);
        caller.require(authorizer, ShortAction.OBJECT_LIST, new Resource.OfPrefix(bucket, prefix));
        return bucket.id();
    }

    private static FeedCursor cursor(String text) {
        return RequestArguments.read(text, FeedCursor::parse);
    }

    private static Instant instant(Timestamp since) {
        if (!Timestamps.isValid(since)) {
            throw RefusalReason.INVALID_ARGUMENT.failure("'since' must be a time in the years 1 to 9999");
        }
        return Instant.ofEpochSecond(since.getSeconds(), since.getNanos());
    }

    private static int limit(int requested) {
        return requested == 0 ? FeedCatalogue.MAX_EVENTS : inRange("the limit", requested, FeedCatalogue.MAX_EVENTS);
    }

    private static int inRange(String name, int value, int max) {
        if (value < 0 || value > max) {
            throw RefusalReason.INVALID_ARGUMENT.failure(name + " is " + value + ", but must be from 0 to " + max);
        }
        return value;
    }
}
