package dev.anvil.runtime.trace;

import dev.anvil.runtime.credential.ClientFacingGrpcServices;
import dev.anvil.runtime.request.RequestIdContext;
import dev.anvil.runtime.request.ThreadContextCallListener;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.MDC;

/** Traces calls that carry a trace context, and starts traces for calls of clients. */
final class TraceServerInterceptor implements ServerInterceptor {
    private final RequestTracer traces;
    private final ClientFacingGrpcServices publicServices;

    TraceServerInterceptor(RequestTracer traces, ClientFacingGrpcServices publicServices) {
        this.traces = traces;
        this.publicServices = publicServices;
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        Context parent = RequestTracer.PROPAGATOR.extract(Context.root(), headers, GrpcTraceHeaderAccessor.INSTANCE);
        boolean isClientCall = publicServices.containsMethod(method);
        if (!isClientCall && !Span.fromContext(parent).getSpanContext().isValid()) {
            return next.startCall(call, headers);
        }
        Span span = traces.tracer()
                .spanBuilder(method)
                .setSpanKind(SpanKind.SERVER)
                .setParent(parent)
                .startSpan();
        RequestTracer.setRequestId(span, MDC.get(RequestIdContext.KEY));
        Context context = parent.with(span);
        AtomicBoolean ended = new AtomicBoolean();
        try (Scope _ = context.makeCurrent()) {
            ServerCall.Listener<ReqT> listener = next.startCall(new TracingCall<>(call, span, ended), headers);
            return new ThreadContextCallListener<>(listener, () -> enter(context)) {
                @Override
                public void onCancel() {
                    end(span, ended, Status.CANCELLED);
                    super.onCancel();
                }
            };
        }
    }

    @SuppressWarnings("MustBeClosedChecker") // The listener closes the returned scope.
    private static RequestIdContext.Scope enter(Context context) {
        return context.makeCurrent()::close;
    }

    private static void end(Span span, AtomicBoolean ended, Status status) {
        if (ended.compareAndSet(false, true)) {
            TraceClientInterceptor.end(span, status);
        }
    }

    private static final class TracingCall<ReqT, RespT> extends SimpleForwardingServerCall<ReqT, RespT> {
        private final Span span;
        private final AtomicBoolean ended;

        TracingCall(ServerCall<ReqT, RespT> call, Span span, AtomicBoolean ended) {
            super(call);
            this.span = span;
            this.ended = ended;
        }

        @Override
        public void close(Status status, Metadata trailers) {
            end(span, ended, status);
            super.close(status, trailers);
        }
    }
}
