package dev.anvil.client.history;

import java.time.Instant;

/** A deleted bucket that can be brought back until it expires. */
public record DeletedBucketInfo(String name, Instant deleted, Instant expires) {
    static DeletedBucketInfo of(dev.anvil.api.v1.DeletedBucket message) {
        return new DeletedBucketInfo(
                message.getName(),
                TimeProtoConverter.instant(message.getDeleted()),
                TimeProtoConverter.instant(message.getExpires()));
    }
}
