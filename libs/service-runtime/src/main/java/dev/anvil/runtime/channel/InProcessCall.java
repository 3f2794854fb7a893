package dev.anvil.runtime.channel;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A unary call that executes the method on the calling thread as soon as the request is complete. A method that
 * responds from another thread has time until the deadline; one that blocks the thread must have limits of its own.
 * It is not interrupted at the deadline, because its thread may be executing a statement for other callers too.
 */
final class InProcessCall<ReqT, RespT> extends ClientCall<ReqT, RespT> {
    private final ServerMethodDefinition<ReqT, RespT> method;
    private final CallOptions options;
    private @Nullable Listener<RespT> listener;
    private Metadata headers = new Metadata();
    private @Nullable ReqT request;
    private boolean completed;

    InProcessCall(ServerMethodDefinition<ReqT, RespT> method, CallOptions options) {
        this.method = method;
        this.options = options;
    }

    @Override
    public void start(Listener<RespT> responseListener, Metadata requestHeaders) {
        listener = responseListener;
        headers = requestHeaders;
    }

    /** There is only one response, and it is delivered at once. */
    @Override
    public void request(int messages) {}

    @Override
    public void sendMessage(ReqT message) {
        request = message;
    }

    /** Has no effect after the request is complete. */
    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        if (!completed && listener != null) {
            completed = true;
            listener.onClose(Status.CANCELLED.withDescription(message).withCause(cause), new Metadata());
        }
    }

    @Override
    public void halfClose() {
        if (completed || listener == null || request == null) {
            throw new IllegalStateException("the call has no request or is already complete");
        }
        completed = true;
        Deadline deadline = options.getDeadline();
        if (deadline != null && deadline.isExpired()) {
            listener.onClose(
                    Status.DEADLINE_EXCEEDED.withDescription("the deadline had passed before the call"),
                    new Metadata());
            return;
        }
        Response response = new Response(Thread.currentThread());
        // The context of the caller belongs to the call that it serves.
        Context previous = Context.ROOT.attach();
        try {
            ServerCall.Listener<ReqT> serverListener =
                    method.getServerCallHandler().startCall(response, headers);
            serverListener.onMessage(request);
            serverListener.onHalfClose();
            if (response.awaitUntil(deadline)) {
                serverListener.onComplete();
            } else {
                serverListener.onCancel();
            }
        } catch (RuntimeException e) {
            response.close(Status.UNKNOWN.withDescription("the method failed").withCause(e), new Metadata());
        } finally {
            Context.ROOT.detach(previous);
        }
        response.deliver(listener);
    }

    private final class Response extends ServerCall<ReqT, RespT> {
        private record Result(Status status, Metadata trailers) {}

        private final Thread callerThread;
        private Metadata responseHeaders = new Metadata();
        private @Nullable RespT message;
        private volatile @Nullable Result result;

        Response(Thread callerThread) {
            this.callerThread = callerThread;
        }

        /** Waits for the response. If it does not arrive before the deadline, the call ends with a failure. */
        boolean awaitUntil(@Nullable Deadline deadline) {
            while (result == null) {
                long nanos = deadline == null ? Long.MAX_VALUE : deadline.timeRemaining(TimeUnit.NANOSECONDS);
                if (nanos <= 0 || callerThread.isInterrupted()) {
                    Status failure = nanos <= 0 ? Status.DEADLINE_EXCEEDED : Status.CANCELLED;
                    close(failure.withDescription("the method did not respond in time"), new Metadata());
                    return false;
                }
                LockSupport.parkNanos(this, nanos);
            }
            return true;
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata newHeaders) {
            responseHeaders = newHeaders;
        }

        @Override
        public void sendMessage(RespT response) {
            message = response;
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            if (result == null) {
                result = new Result(status, trailers);
                LockSupport.unpark(callerThread);
            }
        }

        void deliver(ClientCall.Listener<RespT> receiver) {
            Result current = result;
            if (current == null) {
                throw new IllegalStateException("there is no response");
            }
            if (message != null && current.status().isOk()) {
                receiver.onHeaders(responseHeaders);
                receiver.onMessage(message);
            }
            receiver.onClose(current.status(), current.trailers());
        }

        @Override
        public boolean isCancelled() {
            Result current = result;
            return current != null && !current.status().isOk();
        }

        @Override
        public MethodDescriptor<ReqT, RespT> getMethodDescriptor() {
            return method.getMethodDescriptor();
        }
    }
}
