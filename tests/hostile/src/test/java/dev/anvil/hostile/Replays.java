package dev.anvil.hostile;

import java.io.IOException;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SplittableRandom;

/** Repeats recorded requests: with an old signature, with another body or path than was signed, or many times. */
final class Replays implements Attack {
    private static final int REPEATS = 20;
    private static final int FORBIDDEN = 403;
    private static final Duration AGE = Duration.ofHours(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(10);

    /** The SHA-256 of no bytes. */
    private static final String EMPTY = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

    private final Target target;
    private final Violations violations;

    Replays(Target target, Violations violations) {
        this.target = target;
        this.violations = violations;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        for (URI port : target.s3Ports()) {
            replay(port, deadline);
        }
    }

    private void replay(URI port, Deadline deadline) throws IOException {
        SigV4 keys = target.credentials();
        String old = keys.head(
                "GET", "/public", "list-type=2", Map.of(), Instant.now().minus(AGE));
        String early = keys.head(
                "GET", "/public", "list-type=2", Map.of(), Instant.now().plus(AGE));
        String fresh = keys.head("GET", "/public", "list-type=2", Map.of());
        refused(port, old);
        refused(port, early);
        refused(port, fresh.replace("list-type=2", "list-type=2&prefix=x"));
        refused(port, fresh.replace("GET /public?", "GET /well-behaved?"));
        refused(port, fresh.replace("GET ", "DELETE "));
        String empty =
                keys.head("PUT", "/public/replayed", "", Map.of("content-length", "5", "x-amz-content-sha256", EMPTY));
        int status = exchange(port, empty + "other");
        if (status == 200) {
            throw new AssertionError("a body with another hash than was signed was accepted");
        }
        for (int i = 0; i < REPEATS && !deadline.hasPassed(); i++) {
            exchange(port, fresh);
            deadline.pause(PAUSE);
        }
    }

    private void refused(URI port, String request) throws IOException {
        int status = exchange(port, request);
        if (status != FORBIDDEN && status != 503 && status != 0) {
            throw new AssertionError("answered with " + status + " instead of " + FORBIDDEN + ": " + request);
        }
    }

    private int exchange(URI port, String request) throws IOException {
        try (RawConnection connection = new RawConnection(port)) {
            int status = connection.send(request).status(TIMEOUT);
            violations.check(status, request);
            return status;
        } catch (SocketException _) {
            return 0;
        }
    }
}
