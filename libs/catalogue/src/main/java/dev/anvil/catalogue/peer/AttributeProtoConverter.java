package dev.anvil.catalogue.peer;

import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.catalogue.attribute.AttributeChangeTimes;
import dev.anvil.catalogue.attribute.ObjectAttributes;
import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.catalogue.attribute.Tag;
import dev.anvil.model.UserId;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Converts object metadata, tags and preconditions. An empty text in a message means that the value is not set. */
public final class AttributeProtoConverter {
    private AttributeProtoConverter() {}

    static dev.anvil.metadata.v1.ObjectAttributes message(ObjectAttributes attributes) {
        var message = dev.anvil.metadata.v1.ObjectAttributes.newBuilder();
        ifPresent(attributes.acl(), message::setAcl);
        if (!attributes.protection().equals(Protection.NONE)) {
            message.setProtection(ProtectionProtoConverter.message(attributes.protection()));
        }
        if (!attributes.times().equals(AttributeChangeTimes.NONE)) {
            message.setTimes(message(attributes.times()));
        }
        return message.putAllHeaders(attributes.headers())
                .putAllUserMetadata(attributes.userMetadata())
                .addAllTags(messages(attributes.tags()))
                .build();
    }

    private static dev.anvil.metadata.v1.SettingTimes message(AttributeChangeTimes times) {
        var message = dev.anvil.metadata.v1.SettingTimes.newBuilder();
        ifPresent(times.tags(), time -> message.setTagsMillis(time.toEpochMilli()));
        ifPresent(times.retention(), time -> message.setRetentionMillis(time.toEpochMilli()));
        ifPresent(times.legalHold(), time -> message.setLegalHoldMillis(time.toEpochMilli()));
        return message.build();
    }

    private static AttributeChangeTimes times(dev.anvil.metadata.v1.SettingTimes message) {
        return new AttributeChangeTimes(
                message.hasTagsMillis() ? PostgresTimestampValidator.instant(message.getTagsMillis()) : null,
                message.hasRetentionMillis() ? PostgresTimestampValidator.instant(message.getRetentionMillis()) : null,
                message.hasLegalHoldMillis() ? PostgresTimestampValidator.instant(message.getLegalHoldMillis()) : null);
    }

    public static ObjectAttributes attributes(dev.anvil.metadata.v1.ObjectAttributes message) {
        return new ObjectAttributes(
                validated(message.getHeadersMap()),
                validated(message.getUserMetadataMap()),
                tags(message.getTagsList()),
                message.hasProtection()
                        ? ProtectionProtoConverter.protection(message.getProtection())
                        : Protection.NONE,
                PostgresTextValidator.orNull("the access control list", message.getAcl()),
                message.hasTimes() ? times(message.getTimes()) : AttributeChangeTimes.NONE);
    }

    private static Map<String, String> validated(Map<String, String> metadata) {
        metadata.forEach((name, value) -> {
            PostgresTextValidator.of("the name of a metadata entry", name);
            PostgresTextValidator.of("metadata entry " + name, value);
        });
        return metadata;
    }

    static List<dev.anvil.metadata.v1.Tag> messages(List<Tag> tags) {
        return tags.stream()
                .map(tag -> dev.anvil.metadata.v1.Tag.newBuilder()
                        .setKey(tag.key())
                        .setValue(tag.value())
                        .build())
                .toList();
    }

    public static List<Tag> tags(List<dev.anvil.metadata.v1.Tag> messages) {
        return messages.stream()
                .map(tag -> new Tag(
                        PostgresTextValidator.of("a tag", tag.getKey()),
                        PostgresTextValidator.of("a tag", tag.getValue())))
                .toList();
    }

    static dev.anvil.metadata.v1.Preconditions message(WritePreconditions conditions) {
        var message = dev.anvil.metadata.v1.Preconditions.newBuilder();
        ifPresent(conditions.ifMatch(), message::setIfMatch);
        ifPresent(conditions.ifNoneMatch(), message::setIfNoneMatch);
        ifPresent(conditions.ifModifiedSince(), since -> message.setIfModifiedSinceMillis(since.toEpochMilli()));
        ifPresent(conditions.ifUnmodifiedSince(), since -> message.setIfUnmodifiedSinceMillis(since.toEpochMilli()));
        ifPresent(conditions.ifSize(), message::setIfSize);
        return message.build();
    }

    static WritePreconditions preconditions(dev.anvil.metadata.v1.Preconditions message) {
        return new WritePreconditions(
                message.hasIfMatch() ? PostgresTextValidator.of("the condition", message.getIfMatch()) : null,
                message.hasIfNoneMatch() ? PostgresTextValidator.of("the condition", message.getIfNoneMatch()) : null,
                message.hasIfModifiedSinceMillis()
                        ? PostgresTimestampValidator.instant(message.getIfModifiedSinceMillis())
                        : null,
                message.hasIfUnmodifiedSinceMillis()
                        ? PostgresTimestampValidator.instant(message.getIfUnmodifiedSinceMillis())
                        : null,
                message.hasIfSize() ? message.getIfSize() : null);
    }

    /** Returns null if the user is unknown. */
    static @Nullable UserId user(String text) {
        return text.isEmpty() ? null : UserId.parse(text);
    }

    static <T> void ifPresent(@Nullable T value, Consumer<T> setter) {
        if (value != null) {
            setter.accept(value);
        }
    }
}
