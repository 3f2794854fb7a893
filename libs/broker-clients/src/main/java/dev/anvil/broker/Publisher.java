package dev.anvil.broker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** A connection to a target, which several threads use at the same time. */
@FunctionalInterface
public interface Publisher {
    /** The limit for connecting, and for the answer to a message. */
    Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * An event as a target receives it.
     *
     * @param id is the same if the event is sent again
     * @param key the bucket and the key of the object
     */
    record Message(String id, String key, String json) {
        public byte[] body() {
            return json.getBytes(StandardCharsets.UTF_8);
        }
    }

    /** The target works, but does not accept this message. */
    final class RefusedException extends IOException {
        public RefusedException(String reason) {
            super(reason);
        }
    }

    /** The target failed while it processed the message. The cause can be the target or the message. */
    final class ProcessingException extends IOException {
        public ProcessingException(String reason) {
            super(reason);
        }
    }

    /** Returns when the target has confirmed the message. */
    void publish(Message message) throws IOException, InterruptedException;

    default void close() {}
}
