package dev.anvil.runtime.request;

import dev.anvil.model.RequestDurationHistogram;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Measures gRPC calls by method and status, with the metric names of Micrometer's own interceptor. That one creates an
 * observation for every call and looks up meters at each event, which took a twentieth of the CPU time for small reads.
 */
public final class GrpcCallMetricsInterceptor implements ServerInterceptor {
    /** Kept few, because there is one time series per bucket, method and status. */
    private static final Duration[] BUCKETS = Stream.of(2, 10, 50, 250, 1_000, 5_000)
            .map(millis -> Duration.ofMillis(millis))
            .toArray(Duration[]::new);

    /** Calls of clients have the buckets of S3 requests, so that both can be added. */
    private static final String PUBLIC_API = "anvil.v1.";

    private record Outcome(String method, Status.Code code) {}

    private final MeterRegistry meters;

    /** Contains only existing methods, because gRPC rejects others before the interceptors. */
    private final Map<Outcome, Timer> timers = new ConcurrentHashMap<>();

    public GrpcCallMetricsInterceptor(MeterRegistry meters) {
        this.meters = meters;
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        TimedCall<ReqT, RespT> timed = new TimedCall<>(call);
        return new SimpleForwardingServerCallListener<>(next.startCall(timed, headers)) {
            @Override
            public void onCancel() {
                timed.recordOnce(Status.Code.CANCELLED);
                super.onCancel();
            }
        };
    }

    private Timer timer(MethodDescriptor<?, ?> method, Status.Code code) {
        return timers.computeIfAbsent(
                new Outcome(method.getFullMethodName(), code),
                _ -> Timer.builder("grpc.server")
                        .description("Duration of gRPC calls, from the start to the status")
                        .tag("rpc.service", String.valueOf(method.getServiceName()))
                        .tag("rpc.method", String.valueOf(method.getBareMethodName()))
                        .tag("grpc.status_code", code.name())
                        .serviceLevelObjectives(
                                method.getFullMethodName().startsWith(PUBLIC_API)
                                        ? RequestDurationHistogram.limits()
                                        : BUCKETS)
                        .register(meters));
    }

    private final class TimedCall<ReqT, RespT> extends SimpleForwardingServerCall<ReqT, RespT> {
        private final long startNanos = System.nanoTime();
        private final AtomicBoolean recorded = new AtomicBoolean();

        TimedCall(ServerCall<ReqT, RespT> call) {
            super(call);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            // Any client can cause SlowDown, so it must not look like an outage in the status and the alerts.
            boolean slowDown = !status.isOk()
                    && GrpcStatusConverter.reason(trailers)
                            .filter("SLOW_DOWN"::equals)
                            .isPresent();
            recordOnce(slowDown ? Status.Code.RESOURCE_EXHAUSTED : status.getCode());
            super.close(status, trailers);
        }

        /** Called once per call, although a client that disconnects during the response causes two events. */
        private void recordOnce(Status.Code code) {
            if (recorded.compareAndSet(false, true)) {
                timer(getMethodDescriptor(), code).record(System.nanoTime() - startNanos, TimeUnit.NANOSECONDS);
            }
        }
    }
}
