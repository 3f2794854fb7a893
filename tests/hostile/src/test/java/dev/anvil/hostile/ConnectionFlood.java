package dev.anvil.hostile;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Opens connections without a key as fast as the suite accepts them. With TLS, each of them costs a handshake. */
final class ConnectionFlood implements Attack {
    private static final int SENDERS = 32;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofMillis(10);

    private final Target target;

    ConnectionFlood(Target target) {
        this.target = target;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) {
        try (ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < SENDERS; i++) {
                URI port = target.s3Port(i);
                senders.execute(() -> flood(port, deadline));
            }
        }
    }

    private void flood(URI port, Deadline deadline) {
        while (!deadline.hasPassed()) {
            try (RawConnection connection = new RawConnection(port)) {
                // Otherwise the closed connections would use up the ports of this machine.
                connection.resetAtClose();
                var _ = connection.send(target.head("GET /")).status(TIMEOUT);
            } catch (IOException _) {
                deadline.pause(PAUSE_AFTER_REFUSAL);
            }
        }
    }
}
