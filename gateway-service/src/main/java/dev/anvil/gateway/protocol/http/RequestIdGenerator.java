package dev.anvil.gateway.protocol.http;

import dev.anvil.runtime.request.RequestIdContext;
import org.springframework.stereotype.Component;

/** Generates the ids that identify requests in logs, and the id of this gateway. */
@Component
final class RequestIdGenerator {
    private final String hostId = next() + next();

    String next() {
        return RequestIdContext.newId();
    }

    /** The value of {@code x-amz-id-2}. */
    String hostId() {
        return hostId;
    }
}
