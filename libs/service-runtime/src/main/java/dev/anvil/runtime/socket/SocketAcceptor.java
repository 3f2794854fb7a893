package dev.anvil.runtime.socket;

import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.runtime.tls.ClusterTls;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies the clients of detached sockets, and serves each on a virtual thread. */
public final class SocketAcceptor {
    /** Services prove themselves at once, so only strangers keep such connections open. Each occupies 300 KiB. */
    static final int MAX_UNVERIFIED = 32;

    private static final Logger LOG = LoggerFactory.getLogger(SocketAcceptor.class);
    private static final ThreadFactory THREADS =
            Thread.ofVirtual().name("socket-", 0).factory();

    public interface Service {
        /** Serves a verified client until the connection ends. */
        void serve(ClusterSocket socket) throws IOException;
    }

    private final ServiceCredential credential;
    private final DirectBufferPool buffers;
    private final Service service;
    private final Semaphore permits;
    private final BoundedConnectionSet<SocketChannel> unverified = new BoundedConnectionSet<>(MAX_UNVERIFIED);

    /** The handshakes of strangers can occupy one processor at most. */
    private final Semaphore handshakes = new Semaphore(1, true);

    private volatile boolean stopped;

    public SocketAcceptor(ServiceCredential credential, DirectBufferPool buffers, int maxConnections, Service service) {
        this.credential = credential;
        this.buffers = buffers;
        this.service = service;
        this.permits = new Semaphore(maxConnections);
    }

    /** Refuses further clients. */
    public void stop() {
        stopped = true;
    }

    /** @param tls that of the port; empty only if its gRPC calls need none either */
    void accept(SocketChannel channel, Optional<ClusterTls> tls) {
        unverified.add(channel, channel.socket().getRemoteSocketAddress()).ifPresent(ClusterSocket::abort);
        THREADS.newThread(() -> {
                    try (channel) {
                        if (channel.isOpen()) {
                            serve(channel, tls);
                        }
                    } catch (IOException e) {
                        // Every connection ends in this way, and strangers must not be able to fill the log.
                        LOG.trace("A socket has ended", e);
                    } finally {
                        unverified.remove(channel);
                    }
                })
                .start();
    }

    private void serve(SocketChannel channel, Optional<ClusterTls> tls) throws IOException {
        try (ClusterSocket socket = new ClusterSocket(channel, tls.map(ClusterTls::newServerEngine), buffers)) {
            if (!credential.accepts(socket.receiveProof(handshakes))) {
                return;
            }
            if (stopped || !permits.tryAcquire()) {
                socket.sendVerdict(false);
                return;
            }
            try {
                unverified.remove(channel);
                socket.sendVerdict(true);
                socket.receiveTrial(buffers);
                socket.sendTrial(buffers);
                service.serve(socket);
            } finally {
                permits.release();
            }
        }
    }
}
