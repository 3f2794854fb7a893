package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.runtime.http.ClientConnectionActivity;
import dev.anvil.runtime.http.EvictingHttp11Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.SocketBufferHandler;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketProcessorBase;
import org.apache.tomcat.util.net.SocketWrapperBase;

/**
 * Charges the connections of a port to the {@link ClientMemory}: a few kilobytes while they are idle, and the buffers
 * of a request from its first byte on. If these are not free, the request waits in its socket.
 */
final class ClientEndpoint extends EvictingHttp11Protocol.EvictingEndpoint {
    /** It is checked every second, so a request waits for up to a second longer. */
    private static final Duration MAX_WAIT_FOR_PERMIT = Duration.ofMillis(500);

    private static final Duration FULL_CHECK = Duration.ofMillis(5);

    /** Then one request runs in any case, because the connections in the line may be what fills the memory. */
    private static final int MAX_FULL_CHECKS = 20;

    /** A connection is not closed for memory until it has been idle, or has not been admitted, for this time. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private record Candidate(ClientConnectionActivity connection, long bytes, long waitedNanos) {}

    private final ReentrantLock turn = new ReentrantLock(true);

    private ClientMemory memory = new ClientMemory(0, 0, 0);
    private int weight;
    private boolean relayed;

    void requireRelayHeaders() {
        relayed = true;
    }

    void chargeTo(ClientMemory shared, int connectionWeight) {
        memory = shared;
        weight = connectionWeight;
        socketProperties.setAppReadBufSize(256);
        socketProperties.setAppWriteBufSize(1);
        socketProperties.setBufferPool(0);
    }

    /** One byte makes a connection as costly as a request. Such connections get half of the memory. */
    @Override
    protected int maxUnfinished(int connections) {
        long requestBytes = ConcurrencyLimits.connectionBytes(true) + ConcurrencyLimits.OPEN_REQUEST_BYTES;
        return Math.clamp(memory.totalBytes() / 2 / requestBytes, 0, connections - connections / 4);
    }

    private long idleBytes() {
        return ConcurrencyLimits.connectionBytes(isSSLEnabled());
    }

    @Override
    protected NioChannel createChannel(SocketBufferHandler buffers) {
        NioChannel transport = isSSLEnabled() ? new TlsChannel(this) : new NioChannel(buffers);
        var channel = new ClientChannel(buffers, transport, memory, weight, Duration.ofMillis(getConnectionTimeout()));
        if (relayed) {
            channel.requireRelayHeader();
        }
        channel.charge(idleBytes());
        return channel;
    }

    @Override
    public boolean processSocket(SocketWrapperBase<NioChannel> socket, SocketEvent event, boolean dispatch) {
        return (socket.getSocket() instanceof ClientChannel channel && channel.wake(event))
                || super.processSocket(socket, event, dispatch);
    }

    @Override
    protected SocketProcessorBase<NioChannel> createSocketProcessor(
            SocketWrapperBase<NioChannel> first, SocketEvent firstEvent) {
        return new SocketProcessor(first, firstEvent) {
            @Override
            protected void doRun() {
                SocketWrapperBase<NioChannel> socket = socketWrapper;
                if (socket.getSocket() instanceof ClientChannel channel) {
                    ClientConnectionActivity connection = activityOf(channel);
                    connection.setSocketWrapper((NioSocketWrapper) socket);
                    if (event == SocketEvent.OPEN_READ && channel.chargedBytes() <= idleBytes()) {
                        connection.markReadable();
                        // New connections may be waiting for the end of this one.
                        if (connection.isOpen()) {
                            channel.readPermit().acquire();
                        }
                        chargeRequest(channel);
                    }
                    super.doRun();
                    channel.readPermit().release();
                    if (socket.isClosed() || (socket.getCurrentProcessor() == null && !channel.holdsBuffers())) {
                        connection.markFinished();
                        channel.charge(idleBytes());
                    } else {
                        connection.markUnfinished();
                    }
                }
            }
        };
    }

    private void endLongWaitsForPermits() {
        for (SocketWrapperBase<NioChannel> socket : getConnections()) {
            if (socket.getSocket() instanceof ClientChannel channel) {
                channel.readPermit().endWaitAfter(MAX_WAIT_FOR_PERMIT);
            }
        }
    }

    private void chargeRequest(ClientChannel channel) {
        long bytes = idleBytes() + ConcurrencyLimits.OPEN_REQUEST_BYTES;
        // A connection that is being closed frees memory.
        if ((memory.freeBytes() >= bytes && !turn.isLocked())
                || !activityOf(channel).isOpen()) {
            channel.charge(bytes);
            return;
        }
        turn.lock();
        try {
            for (int i = 0; i < MAX_FULL_CHECKS && memory.freeBytes() < bytes; i++) {
                LockSupport.parkNanos(FULL_CHECK.toNanos());
            }
            channel.charge(bytes);
        } finally {
            turn.unlock();
        }
    }

    /**
     * Closes stalled connections without an admitted request if they hold more than a quarter of the memory. If half of
     * the headroom is used, it closes further ones, and then idle connections.
     */
    @Override
    protected void closeExpired() {
        endLongWaitsForPermits();
        super.closeExpired();
        if (memory.freeBytes() > memory.totalBytes() * 3 / 4) {
            return;
        }
        List<Candidate> candidates = new ArrayList<>();
        long stalledBytes = 0;
        for (SocketWrapperBase<NioChannel> socket : getConnections()) {
            if (socket.getSocket() instanceof ClientChannel channel && ((NioSocketWrapper) socket).interestOps() != 0) {
                ClientConnectionActivity connection = activityOf(channel);
                Candidate candidate = new Candidate(connection, channel.chargedBytes(), connection.unadmittedNanos());
                if (candidate.waitedNanos() > GRACE.toNanos()) {
                    candidates.add(candidate);
                    stalledBytes += candidate.bytes() > idleBytes() ? candidate.bytes() : 0;
                }
            }
        }
        long missing =
                Math.max(stalledBytes - memory.totalBytes() / 4, memory.headroomBytes() / 2 - memory.freeBytes());
        if (missing > 0) {
            candidates.sort(Comparator.comparingLong(Candidate::bytes).thenComparingLong(Candidate::waitedNanos));
        }
        while (missing > 0 && !candidates.isEmpty()) {
            Candidate victim = candidates.removeLast();
            victim.connection().shutdown(true);
            missing -= victim.bytes();
        }
    }
}
