package dev.anvil.storage.rpc;

import dev.anvil.runtime.credential.ServiceCredential;
import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.socket.ClusterSocket;
import dev.anvil.runtime.socket.SocketAcceptor;
import dev.anvil.storage.drive.LocalDrives;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.grpc.server.autoconfigure.GrpcServerProperties;
import org.springframework.context.ApplicationListener;
import org.springframework.grpc.server.lifecycle.GrpcServerShutdownEvent;
import org.springframework.stereotype.Component;

/** Serves reads and writes of long shards over sockets (ADR 78). A stopping node completes those in progress. */
@Component
final class ShardSocketServer implements ApplicationListener<GrpcServerShutdownEvent>, AutoCloseable {
    /** The buffers of a socket and its unit leave half of the account to other reads. */
    private static final int SOCKET_BYTES = 1280 << 10;

    /** Clients close their idle sockets earlier. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(5);

    private final LocalDrives drives;
    private final DirectBufferPool buffers;
    private final ServiceCredential credential;
    private final SocketAcceptor acceptor;
    private final Duration gracePeriod;

    /** Guarded by this, like the next fields. */
    private final Set<ClusterSocket> idle = new HashSet<>();

    private final Set<ClusterSocket> busy = new HashSet<>();
    private boolean stopping;
    private long stopDeadline;

    ShardSocketServer(
            LocalDrives drives,
            DirectBufferPool buffers,
            MemoryAccount driveBuffers,
            ServiceCredential credential,
            GrpcServerProperties grpc) {
        this.drives = drives;
        this.buffers = buffers;
        this.credential = credential;
        this.gracePeriod = grpc.getShutdown().getGracePeriod();
        this.acceptor = new SocketAcceptor(credential, buffers, driveBuffers.maxItems(SOCKET_BYTES), this::serve);
    }

    SocketAcceptor acceptor() {
        return acceptor;
    }

    private void serve(ClusterSocket socket) throws IOException {
        SocketTransfers transfers = new SocketTransfers(socket, drives, buffers);
        try {
            while (move(socket, busy, idle) && socket.expireAfter(IDLE_TIMEOUT)) {
                SocketTransfers.Request first = transfers.receiveFirstRequest();
                // Checked for each transfer, so that a connection does not outlive a secret that was withdrawn.
                if (!credential.accepts(first.message().getProof()) || !move(socket, idle, busy)) {
                    return;
                }
                transfers.serve(first);
            }
        } finally {
            remove(socket);
        }
    }

    /** Returns false if the node is stopping. */
    private synchronized boolean move(ClusterSocket socket, Set<ClusterSocket> from, Set<ClusterSocket> to) {
        from.remove(socket);
        to.add(socket);
        return !stopping;
    }

    private synchronized void remove(ClusterSocket socket) {
        idle.remove(socket);
        busy.remove(socket);
        notifyAll();
    }

    /** Called shortly before the port closes. */
    @Override
    public void onApplicationEvent(GrpcServerShutdownEvent event) {
        stop();
    }

    private synchronized void stop() {
        if (!stopping) {
            stopping = true;
            stopDeadline = System.nanoTime() + gracePeriod.toNanos();
            acceptor.stop();
            idle.forEach(ClusterSocket::abort);
        }
    }

    /** Called before the drives are closed. */
    @Override
    public synchronized void close() throws InterruptedException {
        stop();
        try {
            while (!busy.isEmpty() && stopDeadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, stopDeadline - System.nanoTime());
            }
        } finally {
            busy.forEach(ClusterSocket::abort);
        }
    }
}
