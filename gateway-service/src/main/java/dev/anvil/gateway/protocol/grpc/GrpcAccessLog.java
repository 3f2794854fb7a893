package dev.anvil.gateway.protocol.grpc;

import dev.anvil.gateway.security.accesslog.RecentRequestRecorder;
import dev.anvil.gateway.security.accesslog.TrafficMeters;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.core.annotation.Order;
import org.springframework.grpc.server.GlobalServerInterceptor;
import org.springframework.stereotype.Component;

/**
 * Writes the access log for gRPC calls and counts the transferred bytes. Durations are measured by an interceptor that
 * all services share.
 */
@Component
@GlobalServerInterceptor
@Order(9)
final class GrpcAccessLog implements ServerInterceptor {
    private static final Metadata.Key<String> USER_AGENT =
            Metadata.Key.of("user-agent", Metadata.ASCII_STRING_MARSHALLER);

    private final TrafficMeters traffic;
    private final RecentRequestRecorder recent;

    GrpcAccessLog(MeterRegistry meters, RecentRequestRecorder recent) {
        this.recent = recent;
        this.traffic = new TrafficMeters(meters, "anvil.grpc.received", "anvil.grpc.sent");
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        if (PublicGrpcServices.PREFIXES.stream()
                .noneMatch(call.getMethodDescriptor().getFullMethodName()::startsWith)) {
            return next.startCall(call, headers);
        }
        AccessLoggingServerCall<ReqT, RespT> loggingCall =
                new AccessLoggingServerCall<>(call, headers.get(USER_AGENT), traffic, recent);
        return new SimpleForwardingServerCallListener<>(next.startCall(loggingCall, headers)) {
            @Override
            public void onMessage(ReqT message) {
                loggingCall.received(message);
                super.onMessage(message);
            }

            @Override
            public void onCancel() {
                loggingCall.writeEntry(Status.CANCELLED, new Metadata());
                super.onCancel();
            }
        };
    }
}
