package dev.anvil.gateway.security.admission;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Closes a call with the status of the parser if a message cannot be parsed. By default gRPC parses messages before it
 * calls interceptors, and if that fails it logs a stack trace for each message and returns UNKNOWN. Here the service's
 * handler parses them, so that this interceptor can handle the failure.
 */
public final class MalformedGrpcMessageInterceptor implements ServerInterceptor {
    private static final Marshaller<InputStream> UNPARSED = new Marshaller<>() {
        @Override
        public InputStream stream(InputStream message) {
            return message;
        }

        @Override
        public InputStream parse(InputStream message) {
            return message;
        }
    };

    private MalformedGrpcMessageInterceptor() {}

    public static ServerServiceDefinition wrap(ServerServiceDefinition service) {
        return ServerInterceptors.intercept(
                ServerInterceptors.useMarshalledMessages(service, UNPARSED), new MalformedGrpcMessageInterceptor());
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        CloseOnceCall<ReqT, RespT> closeOnceCall = new CloseOnceCall<>(call);
        return new SimpleForwardingServerCallListener<>(next.startCall(closeOnceCall, headers)) {
            private boolean rejected;

            @Override
            public void onMessage(ReqT message) {
                if (rejected) {
                    return;
                }
                try {
                    super.onMessage(message);
                } catch (StatusRuntimeException e) {
                    rejected = true;
                    closeOnceCall.close(e.getStatus(), new Metadata());
                    super.onCancel();
                }
            }

            @Override
            public void onHalfClose() {
                if (!rejected) {
                    super.onHalfClose();
                }
            }

            @Override
            public void onReady() {
                if (!rejected) {
                    super.onReady();
                }
            }

            @Override
            public void onCancel() {
                if (!rejected) {
                    super.onCancel();
                }
            }

            @Override
            public void onComplete() {
                if (!rejected) {
                    super.onComplete();
                }
            }
        };
    }

    /** The service may end a call on another thread at the same time. */
    private static final class CloseOnceCall<ReqT, RespT> extends SimpleForwardingServerCall<ReqT, RespT> {
        private final AtomicBoolean closed = new AtomicBoolean();

        CloseOnceCall(ServerCall<ReqT, RespT> call) {
            super(call);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (closed.compareAndSet(false, true)) {
                super.close(status, trailers);
            }
        }
    }
}
