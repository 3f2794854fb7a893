package dev.anvil.client.history;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A bucket that began with the objects of another one.
 *
 * @param baseTime the time of the state with which the branch began
 * @param expires when the branch is deleted, or null
 */
public record Branch(
        String name,
        String baseBucket,
        Instant baseTime,
        @Nullable Instant expires,
        @Nullable Instant lastMerged) {
    static Branch of(dev.anvil.api.v1.Branch message) {
        return new Branch(
                message.getName(),
                message.getBaseBucket(),
                TimeProtoConverter.instant(message.getBaseTime()),
                TimeProtoConverter.instantIf(message.hasExpires(), message.getExpires()),
                TimeProtoConverter.instantIf(message.hasLastMerged(), message.getLastMerged()));
    }
}
