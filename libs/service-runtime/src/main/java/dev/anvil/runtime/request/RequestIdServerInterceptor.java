package dev.anvil.runtime.request;

import dev.anvil.runtime.credential.ClientFacingGrpcServices;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Serves a call with the request id that it carries. Calls of clients get a new id, which is returned in the trailers;
 * internal calls without a request have none.
 */
public final class RequestIdServerInterceptor implements ServerInterceptor {
    private final ClientFacingGrpcServices publicServices;

    public RequestIdServerInterceptor(ClientFacingGrpcServices publicServices) {
        this.publicServices = publicServices;
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        boolean isClientCall =
                publicServices.containsMethod(call.getMethodDescriptor().getFullMethodName());
        @Nullable String id = isClientCall ? RequestIdContext.newId() : headers.get(RequestIdContext.HEADER);
        if (id == null || !RequestIdContext.isValid(id)) {
            return next.startCall(call, headers);
        }
        try (RequestIdContext.Scope _ = RequestIdContext.enter(id)) {
            return new ThreadContextCallListener<>(
                    next.startCall(isClientCall ? new IdReturningCall<>(call, id) : call, headers),
                    () -> RequestIdContext.enter(id));
        }
    }

    private static final class IdReturningCall<ReqT, RespT> extends SimpleForwardingServerCall<ReqT, RespT> {
        private final String id;

        IdReturningCall(ServerCall<ReqT, RespT> call, String id) {
            super(call);
            this.id = id;
        }

        @Override
        public void close(Status status, Metadata trailers) {
            trailers.put(RequestIdContext.HEADER, id);
            super.close(status, trailers);
        }
    }
}
