package dev.anvil.hostile;

import java.io.IOException;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Sends complete requests at the same time, each on its own connection, and waits for their responses. */
final class RequestsAtOnce {
    private RequestsAtOnce() {}

    static void send(List<URI> ports, List<String> requests, int times, Duration timeout, Violations violations)
            throws IOException {
        List<RawConnection> connections = new ArrayList<>();
        try {
            for (int i = 0; i < times; i++) {
                int request = i % requests.size();
                // Each repetition of a request goes to the next port.
                URI port = ports.get((request + i / requests.size()) % ports.size());
                connections.add(new RawConnection(port).send(requests.get(request)));
            }
            Deadline end = Deadline.after(timeout);
            for (int i = 0; i < times && !end.hasPassed(); i++) {
                try {
                    violations.check(connections.get(i).status(timeout), requests.get(i % requests.size()));
                } catch (SocketException _) {
                    // Refused, or closed without a response.
                }
            }
        } finally {
            for (RawConnection connection : connections) {
                connection.close();
            }
        }
    }
}
