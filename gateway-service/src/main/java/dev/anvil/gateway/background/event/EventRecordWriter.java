package dev.anvil.gateway.background.event;

import dev.anvil.catalogue.feed.FeedEvent;
import dev.anvil.model.Author;
import dev.anvil.model.RegionName;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Writes events in the format of AWS, with the additional fields {@code EventName} and {@code Key} of MinIO. */
public final class EventRecordWriter {
    private static final JsonMapper JSON = new JsonMapper();

    private final RegionName region;

    public EventRecordWriter(RegionName region) {
        this.region = region;
    }

    String write(String bucket, FeedEvent event, String configurationId, String name, long sequencerBase) {
        ObjectNode root = JSON.createObjectNode();
        root.put("EventName", "s3:" + name);
        root.put("Key", bucket + "/" + event.key().value());
        root.putArray("Records").add(record(bucket, event, configurationId, name, sequencerBase));
        return root.toString();
    }

    /** Returns an entry of {@code Records}. */
    public ObjectNode record(String bucket, FeedEvent event, String configurationId) {
        return record(bucket, event, configurationId, event.s3Name(), 0);
    }

    private ObjectNode record(String bucket, FeedEvent event, String configurationId, String name, long sequencerBase) {
        ObjectNode entry = JSON.createObjectNode();
        entry.put("eventVersion", "2.1")
                .put("eventSource", "aws:s3")
                .put("awsRegion", region.value())
                .put("eventTime", event.time().toString())
                .put("eventName", name);
        Author author = event.author();
        entry.putObject("userIdentity")
                .put("principalId", author == null ? "" : author.name())
                .put("accountId", author == null ? "" : author.accountId());
        ObjectNode s3 = entry.putObject("s3");
        s3.put("s3SchemaVersion", "1.0").put("configurationId", configurationId);
        s3.putObject("bucket").put("name", bucket).put("arn", "arn:aws:s3:::" + bucket);
        ObjectNode object = s3.putObject("object");
        object.put("key", URLEncoder.encode(event.key().value(), StandardCharsets.UTF_8));
        if (event.type() != FeedEvent.Type.DELETE && event.type() != FeedEvent.Type.DELETE_MARKER) {
            object.put("size", event.version().size())
                    .put("eTag", event.version().etag());
        }
        if (!event.version().id().isNull()) {
            object.put("versionId", event.version().id().value());
        }
        object.put("sequencer", "%016X".formatted(sequencerBase + event.cursor().position()));
        return entry;
    }
}
