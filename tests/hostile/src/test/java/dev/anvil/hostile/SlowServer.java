package dev.anvil.hostile;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A server of the operator or of a partner that fails in the worst way: half of the requests get no response, the
 * others one without an end. It serves as identity provider, LDAP directory, webhook, broker and replica.
 */
final class SlowServer implements AutoCloseable {
    private static final int MAX_HEAD = 16 << 10;
    private static final long PAUSE_NANOS = 10_000_000;
    private static final byte[] BLOCK = "a".repeat(16 << 10).getBytes(StandardCharsets.US_ASCII);

    private final ServerSocket socket;
    private final AtomicInteger requests = new AtomicInteger();

    SlowServer() throws IOException {
        socket = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + socket.getLocalPort());
    }

    private void accept() {
        while (!socket.isClosed()) {
            try {
                Socket connection = socket.accept();
                Thread.ofVirtual().start(() -> respond(connection));
            } catch (IOException e) {
                if (!socket.isClosed()) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    private void respond(Socket connection) {
        try (connection) {
            String request = readHead(connection.getInputStream());
            OutputStream out = connection.getOutputStream();
            if (isCheckOfReplica(request)) {
                String body = "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>";
                out.write(("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n\r\n"
                                + (request.startsWith("HEAD") ? "" : body))
                        .getBytes(StandardCharsets.US_ASCII));
                return;
            }
            if (requests.getAndIncrement() % 2 == 0) {
                // Returns when the other side closes the connection.
                connection.getInputStream().transferTo(OutputStream.nullOutputStream());
                return;
            }
            out.write("HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\r\n{\"keys\":\""
                    .getBytes(StandardCharsets.US_ASCII));
            while (!socket.isClosed()) {
                out.write(BLOCK);
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        } catch (IOException _) {
            // The other side has closed the connection.
        }
    }

    /** The suite verifies a replica when it is configured. */
    private static boolean isCheckOfReplica(String request) {
        return request.startsWith("HEAD /" + Target.REPLICATED_BUCKET + " ")
                || request.startsWith("GET /" + Target.REPLICATED_BUCKET + "?versioning")
                || request.startsWith("GET /minio/health/live");
    }

    private static String readHead(InputStream in) throws IOException {
        byte[] head = new byte[MAX_HEAD];
        int length = Math.max(0, in.read(head));
        return new String(Arrays.copyOf(head, length), StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
