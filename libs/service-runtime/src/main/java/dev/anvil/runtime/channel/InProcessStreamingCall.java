package dev.anvil.runtime.channel;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A call with a stream of responses, which executes the method and the listener of the client on one new virtual
 * thread. gRPC's in-process transport costs more than the read of a small shard.
 *
 * <p>The method must respond from its callbacks, and only while the call is ready. The client learns of its own
 * cancellation when the current callback has returned. Deadlines, executors and the caller's {@code Context} have no
 * effect, so a client that stops reading must cancel the call.
 *
 * @param <ServerRespT> differs from {@code RespT} if the two sides have different marshallers
 */
final class InProcessStreamingCall<ReqT, RespT, ServerRespT> extends ClientCall<ReqT, RespT> {

    private static final ThreadFactory THREADS =
            Thread.ofVirtual().name("in-process-call").factory();

    private final MethodDescriptor<ReqT, RespT> clientMethod;
    private final ServerMethodDefinition<ReqT, ServerRespT> serverMethod;
    private final Thread thread = THREADS.newThread(this::serve);

    /** The responses that the client has requested and not received. */
    private final AtomicLong demand = new AtomicLong();

    private final AtomicBoolean newDemand = new AtomicBoolean();
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile @Nullable Status cancellation;
    private @Nullable Listener<RespT> listener;
    private Metadata headers = new Metadata();
    private @Nullable ReqT request;

    InProcessStreamingCall(
            MethodDescriptor<ReqT, RespT> clientMethod, ServerMethodDefinition<ReqT, ServerRespT> serverMethod) {
        this.clientMethod = clientMethod;
        this.serverMethod = serverMethod;
    }

    @Override
    public void start(Listener<RespT> responseListener, Metadata requestHeaders) {
        listener = responseListener;
        headers = requestHeaders;
    }

    @Override
    public void sendMessage(ReqT message) {
        request = message;
    }

    @Override
    public void halfClose() {
        if (started.compareAndSet(false, true)) {
            thread.start();
        }
    }

    @Override
    public void request(int messages) {
        demand.addAndGet(messages);
        newDemand.set(true);
        LockSupport.unpark(thread);
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        cancellation = Status.CANCELLED.withDescription(message).withCause(cause);
        if (listener != null) {
            // Only the thread of the call notifies the listener.
            halfClose();
            LockSupport.unpark(thread);
        }
    }

    private void serve() {
        Responses responses = new Responses(Objects.requireNonNull(listener, "the call was not started"));
        ServerCall.Listener<ReqT> serverListener = new ServerCall.Listener<>() {};
        try {
            if (cancellation == null) {
                serverListener = serverMethod.getServerCallHandler().startCall(responses, headers);
                serverListener.onMessage(Objects.requireNonNull(request, "the call has no request"));
                serverListener.onHalfClose();
            }
            while (!responses.closed && cancellation == null) {
                if (newDemand.getAndSet(false)) {
                    serverListener.onReady();
                } else {
                    LockSupport.park(this);
                }
            }
        } catch (RuntimeException | Error e) {
            responses.close(Status.UNKNOWN.withDescription("the method failed").withCause(e), new Metadata());
            serverListener.onCancel();
            // The thread's handler of uncaught exceptions reports it.
            throw e;
        }
        if (responses.closed) {
            serverListener.onComplete();
        } else {
            responses.close(Objects.requireNonNull(cancellation), new Metadata());
            serverListener.onCancel();
        }
    }

    /** The server's side of the call. Only the thread of the call uses it. */
    private final class Responses extends ServerCall<ReqT, ServerRespT> {

        private final ClientCall.Listener<RespT> client;
        private boolean closed;

        Responses(ClientCall.Listener<RespT> client) {
            this.client = client;
        }

        /** There is only one request, and it is delivered at once. */
        @Override
        public void request(int messages) {}

        @Override
        public boolean isReady() {
            return demand.get() > 0 && !isCancelled();
        }

        @Override
        public boolean isCancelled() {
            return cancellation != null;
        }

        @Override
        public void sendHeaders(Metadata responseHeaders) {
            client.onHeaders(responseHeaders);
        }

        /** Closing the stream releases the memory of the message, unless the client has taken it over. */
        @Override
        public void sendMessage(ServerRespT message) {
            try (InputStream stream = getMethodDescriptor().streamResponse(message)) {
                if (demand.getAndDecrement() <= 0) {
                    throw new IllegalStateException("the method responded although the call was not ready");
                }
                if (!isCancelled()) {
                    deliver(stream);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** A failure of the client must not reach the method, which would release memory that the client may hold. */
        private void deliver(InputStream message) {
            try {
                client.onMessage(clientMethod.parseResponse(message));
            } catch (RuntimeException e) {
                cancel("the client failed to read a response", e);
            }
        }

        /** After a cancellation, responses may have been dropped, so the call must not end with success. */
        @Override
        public void close(Status status, Metadata trailers) {
            if (!closed) {
                closed = true;
                client.onClose(Objects.requireNonNullElse(cancellation, status), trailers);
            }
        }

        @Override
        public MethodDescriptor<ReqT, ServerRespT> getMethodDescriptor() {
            return serverMethod.getMethodDescriptor();
        }
    }
}
