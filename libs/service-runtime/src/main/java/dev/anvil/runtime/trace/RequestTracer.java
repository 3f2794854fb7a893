package dev.anvil.runtime.trace;

import dev.anvil.runtime.credential.ClientFacingGrpcServices;
import dev.anvil.runtime.request.RequestIdContext;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.micrometer.common.KeyValue;
import io.micrometer.core.instrument.binder.grpc.ObservationGrpcClientInterceptor;
import io.micrometer.core.instrument.binder.grpc.ObservationGrpcServerInterceptor;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.tracing.Tracer;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingSenderTracingObservationHandler;
import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelPropagator;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.micrometer.tracing.propagation.Propagator;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * Traces requests with Micrometer, and exports the spans by OTLP in the background. The queue is limited; if it is
 * full, spans are dropped.
 *
 * <p>The registry of observations is not Spring's, which would add a timer to every call. Only requests of clients
 * begin a trace, so the polls and long-lived streams between services create no spans.
 */
public final class RequestTracer implements AutoCloseable {
    private static final String REQUEST_ID = "anvil.request_id";
    private static final Metadata.Key<String> TRACE_PARENT =
            Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER);
    private static final int MAX_QUEUED_SPANS = 4_096;
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int FIRST_SERVER_ERROR = 500;

    private final SdkTracerProvider provider;
    private final ObservationRegistry observations = ObservationRegistry.create();

    private RequestTracer(SdkTracerProvider provider) {
        this.provider = provider;
        var openTelemetry = provider.get("dev.anvil");
        Tracer tracer = new OtelTracer(openTelemetry, new OtelCurrentTraceContext(), _ -> {});
        Propagator headers =
                new OtelPropagator(ContextPropagators.create(W3CTraceContextPropagator.getInstance()), openTelemetry);
        observations
                .observationConfig()
                .observationHandler(new RequestIdTagger())
                .observationHandler(new PropagatingReceiverTracingObservationHandler<>(tracer, headers))
                .observationHandler(new PropagatingSenderTracingObservationHandler<>(tracer, headers));
    }

    static RequestTracer create(TraceSettings settings, String service) {
        OtlpHttpSpanExporter exporter = OtlpHttpSpanExporter.builder()
                .setEndpoint(settings.endpoint())
                .setTimeout(TIMEOUT)
                .build();
        return new RequestTracer(SdkTracerProvider.builder()
                .setResource(Resource.getDefault()
                        .merge(Resource.create(Attributes.of(AttributeKey.stringKey("service.name"), service))))
                .setSampler(Sampler.parentBased(Sampler.traceIdRatioBased(settings.sample())))
                .addSpanProcessor(BatchSpanProcessor.builder(exporter)
                        .setMaxQueueSize(MAX_QUEUED_SPANS)
                        .setExporterTimeout(TIMEOUT)
                        .build())
                .build());
    }

    /** Returns whether this thread serves a request whose spans are exported. */
    public static boolean isTracing() {
        return Span.current().getSpanContext().isSampled();
    }

    /** Traces the calls that belong to a request. */
    public ClientInterceptor client() {
        ClientInterceptor traced = new ObservationGrpcClientInterceptor(observations);
        return new ClientInterceptor() {
            @Override
            public <ReqT, RespT> ClientCall<ReqT, RespT> interceptCall(
                    MethodDescriptor<ReqT, RespT> method, CallOptions options, Channel next) {
                return Span.current().getSpanContext().isValid()
                                && method.getType().clientSendsOneMessage()
                        ? traced.interceptCall(method, options, next)
                        : next.newCall(method, options);
            }
        };
    }

    /** Traces the calls of clients, and those that continue a trace. */
    ServerInterceptor server(ClientFacingGrpcServices publicServices) {
        ServerInterceptor traced = new ObservationGrpcServerInterceptor(observations);
        return new ServerInterceptor() {
            @Override
            public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
                    ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
                return headers.containsKey(TRACE_PARENT)
                                || publicServices.containsMethod(
                                        call.getMethodDescriptor().getFullMethodName())
                        ? traced.interceptCall(call, headers, next)
                        : next.startCall(call, headers);
            }
        };
    }

    /**
     * Serves an HTTP request on this thread within a span. Its headers may contain a trace context.
     *
     * @param status is asked after the request was served
     */
    public void serve(
            String name,
            String requestId,
            UnaryOperator<@Nullable String> headers,
            IntSupplier status,
            Runnable handler) {
        ReceiverContext<UnaryOperator<@Nullable String>> request =
                new ReceiverContext<>((carrier, key) -> carrier.apply(key), Kind.SERVER);
        request.setCarrier(headers);
        Observation observation = Observation.createNotStarted("s3.request", () -> request, observations)
                .contextualName(name)
                .highCardinalityKeyValue(REQUEST_ID, requestId);
        observation.observe(() -> {
            handler.run();
            observation.lowCardinalityKeyValue("http.response.status_code", String.valueOf(status.getAsInt()));
            if (status.getAsInt() >= FIRST_SERVER_ERROR) {
                Span.current().setStatus(StatusCode.ERROR);
            }
        });
    }

    @Override
    public void close() {
        var _ = provider.shutdown().join(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static final class RequestIdTagger implements ObservationHandler<Observation.Context> {
        @Override
        public boolean supportsContext(Observation.Context context) {
            return true;
        }

        @Override
        public void onStart(Observation.Context context) {
            String requestId = MDC.get(RequestIdContext.KEY);
            if (requestId != null && context.getHighCardinalityKeyValue(REQUEST_ID) == null) {
                context.addHighCardinalityKeyValue(KeyValue.of(REQUEST_ID, requestId));
            }
        }
    }
}
