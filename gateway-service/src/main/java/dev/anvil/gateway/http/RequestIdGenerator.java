package dev.anvil.gateway.http;

import java.util.HexFormat;
import java.util.random.RandomGenerator;
import org.springframework.stereotype.Component;

/** Generates the ids that identify requests in logs, and the id of this gateway. */
@Component
final class RequestIdGenerator {
    private final RandomGenerator random;
    private final String hostId;

    RequestIdGenerator(RandomGenerator random) {
        this.random = random;
        this.hostId = next() + next();
    }

    String next() {
        return HexFormat.of().withUpperCase().toHexDigits(random.nextLong());
    }

    /** The value of {@code x-amz-id-2}. */
    String hostId() {
        return hostId;
    }
}
