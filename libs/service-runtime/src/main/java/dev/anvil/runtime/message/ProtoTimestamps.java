package dev.anvil.runtime.message;

import com.google.protobuf.Timestamp;
import java.time.Instant;

/** Converts times and durations to protobuf, and times back. */
public final class ProtoTimestamps {
    private ProtoTimestamps() {}

    public static Timestamp message(Instant instant) {
        return Timestamp.newBuilder()
                .setSeconds(instant.getEpochSecond())
                .setNanos(instant.getNano())
                .build();
    }

    public static com.google.protobuf.Duration seconds(long seconds) {
        return com.google.protobuf.Duration.newBuilder().setSeconds(seconds).build();
    }

    public static Instant instant(Timestamp message) {
        return Instant.ofEpochSecond(message.getSeconds(), message.getNanos());
    }
}
