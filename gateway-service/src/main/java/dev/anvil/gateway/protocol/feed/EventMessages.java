package dev.anvil.gateway.protocol.feed;

import dev.anvil.api.v1.Event;
import dev.anvil.api.v1.EventPage;
import dev.anvil.catalogue.feed.FeedEvent;
import dev.anvil.catalogue.feed.FeedPage;
import dev.anvil.catalogue.peer.AuthorProtoConverter;
import dev.anvil.runtime.message.ProtoTimestamps;

/** Converts the pages of change feeds to the messages of the public API. */
final class EventMessages {
    private EventMessages() {}

    static EventPage of(FeedPage page) {
        EventPage.Builder message = EventPage.newBuilder()
                .setCursor(page.cursor().toString())
                .setMore(page.more())
                .setCompleteSince(ProtoTimestamps.message(page.completeSince()));
        page.events().forEach(event -> message.addEvents(of(event)));
        return message.build();
    }

    private static Event of(FeedEvent event) {
        Event.Builder message = Event.newBuilder()
                .setTime(ProtoTimestamps.message(event.time()))
                .setType(Event.Type.valueOf(event.type().name()))
                .setCause(Event.Cause.valueOf(event.cause().name()))
                .setKey(event.key().value())
                .setVersion(of(event.version()))
                .setCursor(event.cursor().toString());
        if (event.current() != null) {
            message.setCurrent(of(event.current()));
        }
        if (event.author() != null) {
            message.setAuthor(AuthorProtoConverter.message(event.author()));
        }
        return message.build();
    }

    private static Event.Version of(FeedEvent.Version version) {
        return Event.Version.newBuilder()
                .setId(version.id().value())
                .setSize(version.size())
                .setEtag(version.etag())
                .build();
    }
}
