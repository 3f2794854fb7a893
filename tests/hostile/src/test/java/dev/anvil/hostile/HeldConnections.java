package dev.anvil.hostile;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * Connections that send the start of a request and then single bytes slowly, or that never read a response. Closed ones
 * are replaced.
 */
final class HeldConnections implements Attack {
    private static final Duration STEP = Duration.ofMillis(500);

    /** Thousands of TLS handshakes take minutes on a busy machine. */
    private static final Duration MAX_OPENING = Duration.ofSeconds(10);

    private final List<URI> ports;
    private final int connections;
    private final Function<SplittableRandom, String> beginning;
    private final String drip;

    /** Each connection sends the beginning, then the drip every half second; an empty drip only waits. */
    HeldConnections(List<URI> ports, int connections, Function<SplittableRandom, String> beginning, String drip) {
        this.ports = ports;
        this.connections = connections;
        this.beginning = beginning;
        this.drip = drip;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        List<RawConnection> held = new ArrayList<>();
        try {
            while (!deadline.hasPassed()) {
                held.removeIf(connection -> !isServed(connection));
                open(held, random);
                deadline.pause(STEP);
            }
        } finally {
            for (RawConnection connection : held) {
                connection.close();
            }
        }
    }

    private void open(List<RawConnection> held, SplittableRandom random) {
        Deadline end = Deadline.after(MAX_OPENING);
        for (int i = held.size(); i < connections && !end.hasPassed(); i++) {
            try {
                held.add(new RawConnection(ports.get(random.nextInt(ports.size()))).send(beginning.apply(random)));
            } catch (IOException _) {
                // The port refuses connections at the moment. The next step tries again.
                return;
            }
        }
    }

    private boolean isServed(RawConnection connection) {
        try {
            connection.send(drip);
            return true;
        } catch (IOException _) {
            try {
                connection.close();
            } catch (IOException _) {
                // The connection is closed in any case.
            }
            return false;
        }
    }
}
