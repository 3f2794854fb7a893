package dev.anvil.console.limit;

import dev.anvil.runtime.http.SharedListener;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.apache.coyote.Processor;
import org.apache.coyote.Request;
import org.apache.coyote.http11.Http11NioProtocol;
import org.apache.coyote.http11.Http11Processor;
import org.apache.tomcat.util.net.AbstractEndpoint.Handler.SocketState;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.jspecify.annotations.Nullable;

/**
 * Tomcat's HTTP/1.1, which does not refuse new connections while others are idle or slow, see
 * {@link HttpConnectionLimiter}. Needs a {@link ConnectionActivityValve}. Public because Tomcat creates it by name.
 */
public final class EvictingHttp11Protocol extends Http11NioProtocol {
    /** Connections that are accepted above the limit while the replaced ones are being closed. */
    static final int SPARE_CONNECTIONS = 32;

    /**
     * The connection is closed after this number of requests in a row that were ready when the previous one had ended.
     * Its virtual thread does not wait between them, so a few clients that send requests ahead (pipelining) could
     * otherwise occupy all processors.
     */
    static final int MAX_REQUESTS_IN_A_ROW = 16;

    /**
     * The same limit for requests that were certainly sent ahead. The other one is higher, because a fast client
     * without pipelining can also have its next request ready.
     */
    static final int MAX_PIPELINED_REQUESTS = 3;

    private static final int MAX_CACHED_PROCESSORS = 256;
    private static final long FULL_CHECK_MILLIS = 5;

    /** The index of the note with the {@link ClientConnectionActivity}. Tomcat uses the first indexes itself. */
    private static final int CONNECTION_NOTE = 20;

    private static final int PROCESSOR_NOTE = 21;

    private final HttpConnectionLimiter connectionLimiter;
    private @Nullable ScheduledFuture<?> timeoutCheck;

    public EvictingHttp11Protocol() {
        this(new EvictingEndpoint());
    }

    private EvictingHttp11Protocol(EvictingEndpoint endpoint) {
        super(endpoint);
        this.connectionLimiter = endpoint.connectionLimiter;
    }

    /** Makes the server use {@link System#inheritedChannel} instead of opening its port. */
    public void useInheritedSocket(SharedListener listener) {
        EvictingEndpoint endpoint = (EvictingEndpoint) getEndpoint();
        endpoint.setUseInheritedChannel(true);
        endpoint.sharedListener = listener;
    }

    /** Returns the connection of a request. */
    static ClientConnectionActivity connection(Request request) {
        return (ClientConnectionActivity) request.getNote(CONNECTION_NOTE);
    }

    /** Called when the head of a request has been read. */
    static void limitPipelining(Request request) {
        ((FairProcessor) request.getNote(PROCESSOR_NOTE)).limitPipelining();
    }

    @Override
    public void start() throws Exception {
        setMaxKeepAliveRequests(MAX_REQUESTS_IN_A_ROW);
        int connections = getMaxConnections() - SPARE_CONNECTIONS;
        // Each unfinished connection occupies buffers in the heap.
        connectionLimiter.limitUnfinished(Math.min(connections / 4, MAX_CACHED_PROCESSORS));
        // Processors keep their buffers for request heads, which the memory of the connections has to cover.
        setProcessorCache(Math.clamp(connections / 4, 1, MAX_CACHED_PROCESSORS));
        super.start();
        timeoutCheck = getUtilityExecutor().scheduleWithFixedDelay(this::closeExpired, 1, 1, TimeUnit.SECONDS);
    }

    /** After an exception the executor would never run the check again, and would not log it. */
    private void closeExpired() {
        try {
            connectionLimiter.closeExpired(TimeUnit.MILLISECONDS.toNanos(getConnectionTimeout()));
        } catch (RuntimeException | Error e) {
            getLog().error("Connections with incomplete requests could not be closed", e);
        }
    }

    @Override
    public void stop() throws Exception {
        if (timeoutCheck != null) {
            timeoutCheck.cancel(false);
        }
        super.stop();
    }

    @Override
    protected Processor createProcessor() {
        return new FairProcessor();
    }

    /** Accepts connections, and makes room for them. */
    private static final class EvictingEndpoint extends NioEndpoint {
        private final HttpConnectionLimiter connectionLimiter = new HttpConnectionLimiter();
        private @Nullable SharedListener sharedListener;

        @Override
        protected SocketChannel serverSocketAccept() throws Exception {
            return sharedListener == null
                    ? super.serverSocketAccept()
                    : sharedListener.accept((ServerSocketChannel) getServerSocket());
        }

        @Override
        protected boolean setSocketOptions(SocketChannel socket) {
            if (getConnectionCount() > getMaxConnections() - SPARE_CONNECTIONS) {
                connectionLimiter.makeRoom();
            }
            var _ = connectionLimiter.get(socket);
            return super.setSocketOptions(socket);
        }

        // Connections can start to wait for their clients after the last one was accepted.
        @Override
        protected void countUpOrAwaitConnection() throws InterruptedException {
            while (isRunning() && !isPaused() && isFull()) {
                connectionLimiter.closeOldestStalled();
                Thread.sleep(FULL_CHECK_MILLIS);
            }
            super.countUpOrAwaitConnection();
        }

        private boolean isFull() {
            return getMaxConnections() > 0 && getConnectionCount() >= getMaxConnections();
        }
    }

    /** Records what each connection does. */
    private final class FairProcessor extends Http11Processor {
        private int pipelinedRequests;

        FairProcessor() {
            super(EvictingHttp11Protocol.this, EvictingHttp11Protocol.this.getAdapter());
            request.setNote(PROCESSOR_NOTE, this);
        }

        /** The end of a chunked body is not known yet, so all data after such a head counts as a further request. */
        private void limitPipelining() {
            ByteBuffer unread = getLeftoverInput();
            if (unread != null
                    && unread.remaining() > request.getContentLengthLong()
                    && ++pipelinedRequests == MAX_PIPELINED_REQUESTS - 1) {
                socketWrapper.setKeepAliveLeft(1);
            }
        }

        @Override
        public SocketState service(SocketWrapperBase<?> socket) throws IOException {
            ClientConnectionActivity connection =
                    connectionLimiter.get(((NioChannel) socket.getSocket()).getIOChannel());
            request.setNote(CONNECTION_NOTE, connection);
            connection.setSocketWrapper((NioEndpoint.NioSocketWrapper) socket);
            socket.setKeepAliveLeft(MAX_REQUESTS_IN_A_ROW);
            pipelinedRequests = 0;
            connection.setState(ClientConnectionActivity.State.READING_HEAD);
            SocketState socketState = super.service(socket);
            if (socketState == SocketState.OPEN) {
                connection.setState(ClientConnectionActivity.State.IDLE);
            }
            if (socketState == SocketState.LONG) {
                connection.markUnfinished();
            } else {
                connection.markFinished();
            }
            return socketState;
        }
    }
}
