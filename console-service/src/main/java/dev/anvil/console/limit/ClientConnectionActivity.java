package dev.anvil.console.limit;

import dev.anvil.runtime.socket.BoundedConnectionSet;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.jspecify.annotations.Nullable;

/** The state of a client's connection. */
final class ClientConnectionActivity {
    enum State {
        /** No data has been received yet. */
        NEW,
        /** Waits for the next request. If it is closed, the client only has to connect again. */
        IDLE,
        /** The head of a request is incomplete, or the client still sends a body that the gateway does not read. */
        READING_HEAD,
        /** A request is being processed. */
        PROCESSING,
        /** A request is being processed that has passed a limit for requests. It is never replaced. */
        ADMITTED
    }

    private final SocketChannel socket;
    private final BoundedConnectionSet<ClientConnectionActivity> allUnfinished;
    private volatile boolean unfinished;
    private volatile State state = State.NEW;
    private volatile long sinceNanos = System.nanoTime();
    private volatile boolean inputShutDown;
    private volatile boolean outputShutDown;
    private volatile @Nullable NioSocketWrapper socketWrapper;

    ClientConnectionActivity(SocketChannel socket, BoundedConnectionSet<ClientConnectionActivity> allUnfinished) {
        this.socket = socket;
        this.allUnfinished = allUnfinished;
    }

    /**
     * Called before a wait for the rest of a handshake, of a head or of a body that is discarded. If too many
     * connections wait, the address with the most loses its oldest.
     */
    void markUnfinished() {
        if (!unfinished) {
            unfinished = true;
            allUnfinished
                    .add(this, socket.socket().getRemoteSocketAddress())
                    .ifPresent(ClientConnectionActivity::displace);
        }
    }

    void markFinished() {
        if (unfinished) {
            unfinished = false;
            allUnfinished.remove(this);
        }
    }

    /** Frees the memory at once if possible. The event of a shutdown is queued behind those of a flood. */
    private void displace() {
        shutdownInput();
        if (socketWrapper instanceof NioSocketWrapper wrapper
                && wrapper.getLock().tryLock()) {
            try {
                wrapper.close();
            } finally {
                wrapper.getLock().unlock();
            }
        }
    }

    void setState(State newState) {
        if (state != newState) {
            sinceNanos = System.nanoTime();
            state = newState;
        }
    }

    void setSocketWrapper(NioSocketWrapper wrapper) {
        socketWrapper = wrapper;
    }

    /** Returns whether a request that was not admitted waits for its client to read or to send. */
    boolean isStalled() {
        NioSocketWrapper wrapper = socketWrapper;
        return wrapper != null
                && (wrapper.interestOpsHas(SelectionKey.OP_WRITE)
                        || (state == State.PROCESSING && wrapper.interestOpsHas(SelectionKey.OP_READ)))
                && state != State.ADMITTED
                && !outputShutDown
                && socket.isOpen();
    }

    State state() {
        return state;
    }

    boolean isOpen() {
        return !inputShutDown && socket.isOpen();
    }

    long ageNanos(long now) {
        return now - sinceNanos;
    }

    /**
     * Ends the client's input, so that the thread that uses the connection closes it. The thread can still
     * send a response first, for example to a request with a truncated body.
     */
    void shutdownInput() {
        inputShutDown = true;
        try {
            socket.shutdownInput();
        } catch (IOException _) {
            // The connection is closed already.
        }
    }

    /** Ends the input and the output. */
    void shutdown() {
        shutdownInput();
        outputShutDown = true;
        try {
            socket.shutdownOutput();
        } catch (IOException _) {
            // The connection is closed already.
        }
    }
}
