package dev.anvil.gateway.background.event;

import dev.anvil.api.v1.Event;
import dev.anvil.catalogue.feed.FeedCursor;
import dev.anvil.catalogue.feed.Feeds;
import dev.anvil.model.RegionName;
import dev.anvil.model.VersionId;
import dev.anvil.runtime.message.ProtoTimestamps;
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

    String write(String bucket, Event event, String configurationId, String name, long sequencerBase) {
        ObjectNode root = JSON.createObjectNode();
        root.put("EventName", "s3:" + name);
        root.put("Key", bucket + "/" + event.getKey());
        root.putArray("Records").add(record(bucket, event, configurationId, name, sequencerBase));
        return root.toString();
    }

    /** Returns an entry of {@code Records}. */
    public ObjectNode record(String bucket, Event event, String configurationId) {
        return record(bucket, event, configurationId, Feeds.s3Name(event), 0);
    }

    private ObjectNode record(String bucket, Event event, String configurationId, String name, long sequencerBase) {
        ObjectNode entry = JSON.createObjectNode();
        entry.put("eventVersion", "2.1")
                .put("eventSource", "aws:s3")
                .put("awsRegion", region.value())
                .put("eventTime", ProtoTimestamps.instant(event.getTime()).toString())
                .put("eventName", name);
        entry.putObject("userIdentity")
                .put("principalId", event.getAuthor().getName())
                .put("accountId", event.getAuthor().getAccountId());
        ObjectNode s3 = entry.putObject("s3");
        s3.put("s3SchemaVersion", "1.0").put("configurationId", configurationId);
        s3.putObject("bucket").put("name", bucket).put("arn", "arn:aws:s3:::" + bucket);
        ObjectNode object = s3.putObject("object");
        object.put("key", URLEncoder.encode(event.getKey(), StandardCharsets.UTF_8));
        if (event.getType() != Event.Type.DELETE && event.getType() != Event.Type.DELETE_MARKER) {
            object.put("size", event.getVersion().getSize())
                    .put("eTag", event.getVersion().getEtag());
        }
        if (!event.getVersion().getId().equals(VersionId.NULL.value())) {
            object.put("versionId", event.getVersion().getId());
        }
        object.put("sequencer", "%016X".formatted(sequencerBase + FeedCursor.positionOf(event.getCursor())));
        return entry;
    }
}
