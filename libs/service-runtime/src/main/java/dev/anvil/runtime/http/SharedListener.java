package dev.anvil.runtime.http;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;

/**
 * Accepts connections from a socket that outlives this process. The process can end without losing any: a connection
 * has either been accepted, and prevents {@link #retireIfUnused}, or it stays in the backlog for the next process.
 */
public final class SharedListener {
    /** The server limits their number. */
    private final List<SocketChannel> connections = new ArrayList<>();

    private long accepted;
    private boolean retired;

    /** Waits for the next connection. After the retirement it only ends with an interruption. */
    public SocketChannel accept(ServerSocketChannel socket) throws IOException, InterruptedException {
        socket.configureBlocking(false);
        while (true) {
            synchronized (this) {
                while (retired) {
                    wait();
                }
                SocketChannel connection = socket.accept();
                if (connection != null) {
                    forgetClosed();
                    connections.add(connection);
                    accepted++;
                    return connection;
                }
            }
            try (Selector selector = Selector.open()) {
                socket.register(selector, SelectionKey.OP_ACCEPT);
                selector.select();
            }
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    /** Returns the number of connections since the start. */
    public synchronized long accepted() {
        return accepted;
    }

    public synchronized boolean hasConnections() {
        forgetClosed();
        return !connections.isEmpty();
    }

    /** Stops accepting for good unless a connection is open, and returns whether it has. */
    public synchronized boolean retireIfUnused() {
        retired = !hasConnections();
        return retired;
    }

    private void forgetClosed() {
        connections.removeIf(connection -> !connection.isOpen());
    }
}
