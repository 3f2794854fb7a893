package dev.anvil.postgres.tunnel;

import dev.anvil.postgres.server.EmbeddedPostgres;
import dev.anvil.runtime.background.BackgroundTask;
import dev.anvil.runtime.database.InProcessSocketFactory;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts connections from this machine, and gives each a virtual thread. */
public final class LoopbackPort implements Closeable {
    static final InetAddress ADDRESS = InetAddress.ofLiteral(EmbeddedPostgres.LOCALHOST);

    private static final Logger LOG = LoggerFactory.getLogger(LoopbackPort.class);

    /** More than PostgreSQL accepts. */
    private static final int MAX_CONNECTIONS = 512;

    /** The connection is closed when this returns. */
    public interface Handler {
        void handle(Pipe connection) throws IOException;
    }

    private final ServerSocket server;
    private final Handler handler;
    private final Supplier<Socket> inProcess = this::connectInProcess;
    private final Semaphore permits = new Semaphore(MAX_CONNECTIONS);
    private final BackgroundTask acceptor = new BackgroundTask("catalogue-port", this::acceptAll).listening();

    /** @param port 0 for any */
    public LoopbackPort(int port, Handler handler) throws IOException {
        this.server = new ServerSocket(port, MAX_CONNECTIONS, ADDRESS);
        this.handler = handler;
        InProcessSocketFactory.register(port(), inProcess);
        acceptor.start();
    }

    public int port() {
        return server.getLocalPort();
    }

    private Duration acceptAll() throws InterruptedException {
        while (true) {
            permits.acquire();
            try {
                Socket socket = server.accept();
                Thread.startVirtualThread(() -> serve(socket));
            } catch (IOException e) {
                permits.release();
                if (server.isClosed()) {
                    return Duration.ZERO;
                }
                throw new UncheckedIOException(e);
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            handler.handle(new SocketPipe(socket));
        } catch (IOException e) {
            LOG.debug("A connection to the catalogue has failed", e);
        } finally {
            permits.release();
        }
    }

    /** The pools of this process limit the number of these connections. */
    private Socket connectInProcess() {
        InProcessSocket socket = new InProcessSocket();
        Thread.startVirtualThread(() -> {
            try (Pipe client = socket.otherEnd()) {
                handler.handle(client);
            } catch (IOException e) {
                LOG.debug("A connection to the catalogue has failed", e);
            }
        });
        return socket;
    }

    @Override
    public void close() throws IOException {
        InProcessSocketFactory.unregister(port(), inProcess);
        server.close();
        acceptor.stop();
    }
}
