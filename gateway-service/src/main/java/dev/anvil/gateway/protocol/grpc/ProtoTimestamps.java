package dev.anvil.gateway.protocol.grpc;

import com.google.protobuf.Timestamp;
import java.time.Instant;

/** Converts {@code Instant} to protobuf timestamps. */
public final class ProtoTimestamps {
    private ProtoTimestamps() {}

    public static Timestamp message(Instant instant) {
        return Timestamp.newBuilder()
                .setSeconds(instant.getEpochSecond())
                .setNanos(instant.getNano())
                .build();
    }
}
