package dev.anvil.hostile;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Keeps many connections busy with requests that never wait for a permit: health checks, and invalid signatures. Each
 * connection sends its next request as soon as it has the response.
 */
record CheapRequests(Target target) implements Attack {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE_BETWEEN_CONNECTIONS = Duration.ofMillis(1);

    @Override
    public void round(SplittableRandom random, Deadline deadline) {
        try (ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 2 * Many.CONNECTIONS && !deadline.hasPassed(); i++) {
                URI port = target.s3Port(i);
                String request = random.nextBoolean()
                        ? target.head("HEAD /ready")
                        : target.head("HEAD /public/small", "Authorization: AWS4-HMAC-SHA256 none");
                senders.execute(() -> repeat(port, request, deadline));
                deadline.pause(PAUSE_BETWEEN_CONNECTIONS);
            }
        }
    }

    private static void repeat(URI port, String request, Deadline deadline) {
        try (RawConnection connection = new RawConnection(port)) {
            while (!deadline.hasPassed()) {
                connection.send(request).skipResponseHead(TIMEOUT);
            }
        } catch (IOException _) {
            // The suite may close connections above its limit.
        }
    }
}
