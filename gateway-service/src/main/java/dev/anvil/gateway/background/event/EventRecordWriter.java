package dev.anvil.gateway.background.event;

import dev.anvil.catalogue.queue.ObjectEvent;
import dev.anvil.model.RegionName;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Writes events in the format of AWS, with the additional fields {@code EventName} and {@code Key} of MinIO. */
final class EventRecordWriter {
    private static final JsonMapper JSON = new JsonMapper();

    private final RegionName region;

    EventRecordWriter(RegionName region) {
        this.region = region;
    }

    String write(ObjectEvent event, NotificationRule rule) {
        ObjectNode root = JSON.createObjectNode();
        root.put("EventName", "s3:" + event.type());
        root.put("Key", event.bucket() + "/" + event.key().value());
        ObjectNode entry = root.putArray("Records").addObject();
        entry.put("eventVersion", "2.1")
                .put("eventSource", "aws:s3")
                .put("awsRegion", region.value())
                .put("eventTime", event.occurred().toString())
                .put("eventName", event.type());
        entry.putObject("userIdentity")
                .put(
                        "principalId",
                        event.writtenBy() == null ? "" : event.writtenBy().toString());
        ObjectNode s3 = entry.putObject("s3");
        s3.put("s3SchemaVersion", "1.0").put("configurationId", rule.id());
        s3.putObject("bucket").put("name", event.bucket()).put("arn", "arn:aws:s3:::" + event.bucket());
        ObjectNode object = s3.putObject("object");
        object.put("key", URLEncoder.encode(event.key().value(), StandardCharsets.UTF_8));
        if (event.type().startsWith("ObjectCreated:")) {
            object.put("size", event.size()).put("eTag", event.etag());
        }
        if (!event.version().isNull()) {
            object.put("versionId", event.version().value());
        }
        object.put("sequencer", "%016X".formatted(event.id()));
        return root.toString();
    }
}
