package dev.anvil.catalogue.peer;

import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.catalogue.feed.FeedEvent;
import dev.anvil.catalogue.feed.FeedPage;
import dev.anvil.catalogue.feed.FeedStart;
import dev.anvil.metadata.v1.OpenFeedRequest;
import dev.anvil.metadata.v1.OpenFeedResponse;
import dev.anvil.metadata.v1.ReadFeedResponse;
import dev.anvil.metadata.v1.StoredEvent;
import dev.anvil.model.Author;
import dev.anvil.model.BucketId;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Converts the events and pages of change feeds. */
public final class FeedProtoConverter {
    /** Later times have the same effect, and the database does not accept all of them. */
    private static final long LATEST_MICROS = micros(Instant.parse("9999-01-01T00:00:00Z"));

    private FeedProtoConverter() {}

    public static OpenFeedRequest message(BucketId bucket, @Nullable Instant since) {
        OpenFeedRequest.Builder message = OpenFeedRequest.newBuilder().setBucketId(IdBytesConverter.of(bucket));
        if (since != null) {
            message.setSinceMicros(micros(since));
        }
        return message.build();
    }

    public static @Nullable Instant since(OpenFeedRequest message) {
        return message.hasSinceMicros() ? instant(Math.clamp(message.getSinceMicros(), 0, LATEST_MICROS)) : null;
    }

    public static OpenFeedResponse message(FeedStart start) {
        return OpenFeedResponse.newBuilder()
                .setCursor(start.cursor().toString())
                .setCompleteSinceMicros(micros(start.completeSince()))
                .build();
    }

    public static FeedStart start(OpenFeedResponse message) {
        return new FeedStart(FeedCursor.parse(message.getCursor()), instant(message.getCompleteSinceMicros()));
    }

    public static ReadFeedResponse message(FeedPage page) {
        ReadFeedResponse.Builder message = ReadFeedResponse.newBuilder()
                .setCursor(page.cursor().toString())
                .setMore(page.more())
                .setCompleteSinceMicros(micros(page.completeSince()));
        page.events().forEach(event -> message.addEvents(message(event)));
        return message.build();
    }

    public static FeedPage page(ReadFeedResponse message) {
        return new FeedPage(
                message.getEventsList().stream().map(FeedProtoConverter::event).toList(),
                FeedCursor.parse(message.getCursor()),
                message.getMore(),
                instant(message.getCompleteSinceMicros()));
    }

    public static StoredEvent message(FeedEvent event) {
        StoredEvent.Builder message = StoredEvent.newBuilder()
                .setCursor(event.cursor().toString())
                .setType(event.type().name())
                .setCause(event.cause().name())
                .setKey(event.key().value())
                .setVersion(message(event.version()))
                .setTimeMicros(micros(event.time()));
        if (event.current() != null) {
            message.setCurrent(message(event.current()));
        }
        if (event.author() != null) {
            message.setAuthor(event.author().id());
        }
        return message.build();
    }

    public static FeedEvent event(StoredEvent message) {
        return new FeedEvent(
                FeedCursor.parse(message.getCursor()),
                FeedEvent.Type.valueOf(message.getType()),
                FeedEvent.Cause.valueOf(message.getCause()),
                new ObjectKey(message.getKey()),
                version(message.getVersion()),
                message.hasCurrent() ? version(message.getCurrent()) : null,
                instant(message.getTimeMicros()),
                Author.parse(message.getAuthor()));
    }

    private static StoredEvent.Version message(FeedEvent.Version version) {
        return StoredEvent.Version.newBuilder()
                .setId(version.id().value())
                .setSize(version.size())
                .setEtag(version.etag())
                .build();
    }

    private static FeedEvent.Version version(StoredEvent.Version message) {
        return new FeedEvent.Version(new VersionId(message.getId()), message.getSize(), message.getEtag());
    }

    private static long micros(Instant time) {
        return TimeUnit.MICROSECONDS.convert(Duration.between(Instant.EPOCH, time));
    }

    private static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
}
