package dev.anvil.catalogue.peer;

import static dev.anvil.catalogue.peer.AttributeProtoConverter.ifPresent;

import dev.anvil.catalogue.queue.ObjectEvent;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.VersionId;
import java.time.Instant;

/** Converts events. */
public final class EventProtoConverter {
    private EventProtoConverter() {}

    public static dev.anvil.metadata.v1.Event message(ObjectEvent event) {
        var message = dev.anvil.metadata.v1.Event.newBuilder()
                .setEventId(event.id())
                .setType(event.type())
                .setBucket(event.bucket())
                .setNotifications(event.notifications())
                .setKey(event.key().value())
                .setVersionId(event.version().value())
                .setSize(event.size())
                .setEtag(event.etag())
                .setOccurredMillis(event.occurred().toEpochMilli())
                .setAttempts(event.attempts());
        ifPresent(event.writtenBy(), user -> message.setWrittenBy(user.toString()));
        return message.build();
    }

    public static ObjectEvent event(dev.anvil.metadata.v1.Event message) {
        return new ObjectEvent(
                message.getEventId(),
                message.getType(),
                message.getBucket(),
                message.getNotifications(),
                new ObjectKey(message.getKey()),
                new VersionId(message.getVersionId()),
                message.getSize(),
                message.getEtag(),
                AttributeProtoConverter.user(message.getWrittenBy()),
                Instant.ofEpochMilli(message.getOccurredMillis()),
                message.getAttempts());
    }
}
