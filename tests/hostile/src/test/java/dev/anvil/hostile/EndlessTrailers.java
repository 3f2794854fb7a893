package dev.anvil.hostile;

import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Forms with an empty content whose trailing headers do not end. No permission is needed to send them. */
final class EndlessTrailers implements Attack {
    private static final int CONNECTIONS = 8;
    private static final int BYTES_PER_STEP = 1 << 20;
    private static final int STEPS = 40;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final Target target;
    private final Violations violations;

    EndlessTrailers(Target target, Violations violations) {
        this.target = target;
        this.violations = violations;
    }

    @Override
    public void round(SplittableRandom random, Deadline deadline) throws IOException {
        String head = target.head(
                "POST /" + (random.nextBoolean() ? Target.PUBLIC_BUCKET : WellBehavedClient.BUCKET),
                "Content-Type: multipart/form-data; boundary=b",
                "x-amz-content-sha256: STREAMING-UNSIGNED-PAYLOAD-TRAILER",
                "x-amz-decoded-content-length: 0",
                "Content-Length: " + ((long) STEPS * BYTES_PER_STEP + 3));
        // The same name again and again, or different names.
        String name = random.nextBoolean() ? "a" : "a" + random.nextInt();
        String line = name + ":" + "x".repeat(1_000 - name.length()) + "\r\n";
        byte[] lines = line.repeat(BYTES_PER_STEP / line.length()).getBytes(StandardCharsets.US_ASCII);
        List<RawConnection> connections = new ArrayList<>();
        try {
            for (int i = 0; i < CONNECTIONS; i++) {
                connections.add(new RawConnection(target.s3Port(i)).send(head + "0\r\n"));
            }
            for (int step = 0; step < STEPS && !connections.isEmpty() && !deadline.hasPassed(); step++) {
                for (RawConnection connection : List.copyOf(connections)) {
                    sendOrRemove(connection, lines, connections, head);
                }
                deadline.pause(PAUSE);
            }
        } finally {
            for (RawConnection connection : connections) {
                connection.close();
            }
        }
    }

    private void sendOrRemove(RawConnection connection, byte[] lines, List<RawConnection> connections, String head)
            throws IOException {
        try {
            connection.send(lines);
        } catch (SocketException _) {
            connections.remove(connection);
            try (connection) {
                violations.check(connection.status(TIMEOUT), head);
            } catch (SocketException _) {
                // Closed with unread data, which discards the response.
            }
        }
    }
}
