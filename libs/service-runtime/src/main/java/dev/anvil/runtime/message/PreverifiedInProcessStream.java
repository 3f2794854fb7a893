package dev.anvil.runtime.message;

import java.io.InputStream;

/**
 * Implemented by the streams of messages with bulk data. Over the network gRPC sends the bytes of such a stream. A
 * receiver in the same process gets the stream itself.
 */
public interface PreverifiedInProcessStream {
    /** Returns whether the data has been verified and nothing else writes to its memory until the stream is closed. */
    boolean isVerified();

    /** Returns whether the data of a received message needs no verification. */
    static boolean isVerified(InputStream received) {
        return received instanceof PreverifiedInProcessStream message && message.isVerified();
    }
}
