package dev.anvil.gateway.protocol.feed;

import dev.anvil.api.v1.Event;
import dev.anvil.api.v1.EventPage;
import dev.anvil.api.v1.ReadEventsRequest;
import dev.anvil.catalogue.feed.Feeds;
import dev.anvil.gateway.background.event.EventRecordWriter;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3OperationHandler;
import dev.anvil.gateway.protocol.s3.S3OperationProvider;
import dev.anvil.gateway.protocol.s3.S3Request;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.admission.Suspension;
import dev.anvil.gateway.security.admission.WatcherLimits;
import dev.anvil.model.RegionName;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.grpc.Context;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/**
 * MinIO's ListenBucketNotification, which {@code mc watch} and {@code mc mirror --watch} use: an endless response with
 * a line of JSON for each event. Its clients have no cursor, so the response outlasts a short outage of the catalogue.
 * Otherwise it ends with a broken connection, because clients reconnect silently after a regular end.
 */
@Component
final class ListenOperation implements S3OperationProvider {
    /** Keeps proxies from closing the connection, and lets them notice that a client has gone. */
    private static final int PING_SECONDS = 10;

    private static final int MAX_PARAMETERS = 64;
    private static final int MAX_ATTEMPTS = 60;
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(2);

    /** Clients also ask for events that Anvil never causes, such as reads. */
    private static final Pattern EVENT_NAME = Pattern.compile(
            "s3:(Object(Created|Removed|Accessed|Restore|Transition)|Bucket(Created|Removed)|Replication|Scanner):(\\w+|\\*)");

    private final FeedHttpApi feeds;
    private final WatcherLimits limits;
    private final EventRecordWriter records;
    private final Retry duringOutage;

    ListenOperation(FeedHttpApi feeds, SharedPolls polls, WatcherLimits limits, RegionName region) {
        this.feeds = feeds;
        this.limits = limits;
        this.records = new EventRecordWriter(region);
        this.duringOutage = Retry.of(
                "listen",
                RetryConfig.custom()
                        .maxAttempts(MAX_ATTEMPTS)
                        .waitDuration(RETRY_PAUSE)
                        .retryOnException(failure -> failure instanceof S3ErrorException error
                                && error.code().status() == S3ErrorCode.SERVICE_UNAVAILABLE.status()
                                && !polls.isStopping())
                        .build());
    }

    @Override
    public List<S3OperationHandler> handlers() {
        return List.of(S3OperationHandler.onBucket(S3Operation.LISTEN_BUCKET_NOTIFICATION, this::serve));
    }

    private S3Response serve(S3Request.OfBucket request) {
        FeedHttpApi.requireSigV4Header(request.context());
        validate(request.context().parameters());
        return S3Response.ok()
                .header("Content-Type", "text/event-stream")
                .header("Cache-Control", "no-store")
                .header("X-Accel-Buffering", "no")
                .stream(S3Response.UNKNOWN_LENGTH, out -> follow(request, out));
    }

    private static void validate(QueryParameters parameters) {
        if (parameters.all().size() > MAX_PARAMETERS) {
            throw S3ErrorException.invalidArgument("The limit is " + MAX_PARAMETERS + " parameters.", "events");
        }
        for (String name : parameters.values("events")) {
            if (!EVENT_NAME.matcher(name).matches()) {
                throw S3ErrorException.invalidArgument(
                        "The event is unknown. Please use s3:ObjectCreated:* or s3:ObjectRemoved:*.", "events", name);
            }
        }
    }

    private void follow(S3Request.OfBucket request, OutputStream out) throws IOException {
        String cursor = begin(request, out);
        try (Context.CancellableContext listening = Context.current().withCancellation()) {
            request.context().suspension().endWithClient(listening::close);
            listening.run(() -> sendForever(request, cursor, out));
        }
    }

    /** Ends with the failure of a write, or when the reader has lost its right or its bucket. */
    private void sendForever(S3Request.OfBucket request, String start, OutputStream out) {
        String cursor = start;
        while (true) {
            String from = cursor;
            cursor = duringOutage.executeSupplier(() -> next(request, from, out));
        }
    }

    /** Sends nothing before the request counts as a watcher, so that each refusal is an ordinary error response. */
    private String begin(S3Request.OfBucket request, OutputStream out) throws IOException {
        EventPage page = feeds.read(request, ReadEventsRequest.newBuilder().setLimit(1), FeedApi.Reach.LIVE);
        request.context().suspension().suspend(limits);
        return send(request, page, out);
    }

    /** The request has no permit before and after this, and therefore none between two attempts. */
    private String next(S3Request.OfBucket request, String cursor, OutputStream out) {
        Suspension suspension = request.context().suspension();
        try {
            // Clients without this parameter would take an empty list for an event.
            String ping = request.context().parameters().contains("ping") ? "{\"Records\":[]}\n" : " ";
            out.write(ping.getBytes(StandardCharsets.UTF_8));
            out.flush();
            suspension.resume();
            var options = ReadEventsRequest.newBuilder().setCursor(cursor).setWaitSeconds(PING_SECONDS);
            return send(request, feeds.read(request, options, FeedApi.Reach.LIVE), out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            suspension.suspend(limits);
        }
    }

    private String send(S3Request.OfBucket request, EventPage page, OutputStream out) throws IOException {
        List<String> wanted = request.context().parameters().values("events");
        String suffix = request.context().parameter("suffix").orElse("");
        for (Event stored : page.getEventsList()) {
            Event event = ofCurrentObject(stored);
            if (event == null || !event.getKey().endsWith(suffix)) {
                continue;
            }
            String name = nameOf(event);
            if (wanted.contains(name) || wanted.contains(name.substring(0, name.lastIndexOf(':')) + ":*")) {
                ObjectNode entry = records.record(request.bucket().name().value(), event, "Config");
                entry.put("eventName", name);
                out.write(("{\"Records\":[" + entry + "]}\n").getBytes(StandardCharsets.UTF_8));
            }
        }
        return page.getCursor();
    }

    /**
     * Returns what the event means for the current object, or null if it concerns only an older version. A mirror
     * ignores version ids, and would delete its copy when any version is deleted.
     */
    private static @Nullable Event ofCurrentObject(Event event) {
        Event.Version current = event.getCurrent();
        if (event.getType() != Event.Type.DELETE && event.getType() != Event.Type.DELETE_MARKER) {
            return event.hasCurrent()
                            && current.getId().equals(event.getVersion().getId())
                    ? event
                    : null;
        }
        if (!event.hasCurrent()) {
            return event;
        }
        // The deletion may have uncovered this version, which an expiry never does.
        return event.getCause() == Event.Cause.LIFECYCLE
                ? null
                : event.toBuilder().setType(Event.Type.PUT).setVersion(current).build();
    }

    /** MinIO's clients know neither S3's names for tags nor those for an expiry. */
    private static String nameOf(Event event) {
        return switch (event.getType()) {
            case DELETE -> "s3:ObjectRemoved:Delete";
            case DELETE_MARKER -> "s3:ObjectRemoved:DeleteMarkerCreated";
            case PUT_TAGS -> "s3:ObjectCreated:PutTagging";
            case DELETE_TAGS -> "s3:ObjectCreated:DeleteTagging";
            default -> "s3:" + Feeds.s3Name(event);
        };
    }
}
