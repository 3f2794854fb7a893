package dev.anvil.metadata.rpc;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A network connection to a database that can be interrupted. While it is, existing connections break and new ones
 * fail.
 */
final class DatabaseRelay implements AutoCloseable {
    private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> ends = ConcurrentHashMap.newKeySet();
    private final URI target;
    private final AtomicInteger refused = new AtomicInteger();
    private volatile boolean interrupted;

    DatabaseRelay(String url) throws IOException {
        target = URI.create(url);
        Thread.ofVirtual().start(this::accept);
    }

    /** Returns the URL of the same database through this connection. */
    String url() {
        return target.toString()
                .replace(
                        target.getHost() + ":" + target.getPort(),
                        socket.getInetAddress().getHostAddress() + ":" + socket.getLocalPort());
    }

    synchronized void interrupt() {
        interrupted = true;
        ends.forEach(DatabaseRelay::drop);
        ends.clear();
    }

    /** Returns the number of connection attempts during the interruption. */
    int refused() {
        return refused.get();
    }

    void restore() {
        interrupted = false;
    }

    @Override
    public void close() throws IOException {
        socket.close();
        interrupt();
    }

    private void accept() {
        while (!socket.isClosed()) {
            try {
                connect(socket.accept());
            } catch (IOException _) {
                // The relay was closed or the server is down. The client notices it.
                continue;
            }
        }
    }

    /** Synchronized, so that a connection that is being opened does not survive an interruption. */
    private synchronized void connect(Socket near) throws IOException {
        if (interrupted) {
            refused.incrementAndGet();
            drop(near);
            return;
        }
        Socket far = new Socket(target.getHost(), target.getPort());
        ends.add(near);
        ends.add(far);
        Thread.ofVirtual().start(() -> pipe(near, far));
        Thread.ofVirtual().start(() -> pipe(far, near));
    }

    private static void pipe(Socket from, Socket to) {
        try (InputStream in = from.getInputStream()) {
            in.transferTo(to.getOutputStream());
        } catch (IOException _) {
            // The connection was interrupted.
        } finally {
            drop(from);
            drop(to);
        }
    }

    private static void drop(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
