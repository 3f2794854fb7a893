package dev.anvil.runtime.trace;

import io.grpc.ClientInterceptor;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Creates spans and exports them in the background. The queue is limited; if it is full, spans are dropped. */
public final class RequestTracer implements AutoCloseable {
    /** The format of the trace context: the W3C header, for HTTP and gRPC. */
    static final TextMapPropagator PROPAGATOR = W3CTraceContextPropagator.getInstance();

    private static final AttributeKey<String> REQUEST_ID = AttributeKey.stringKey("anvil.request_id");
    private static final AttributeKey<Long> STATUS = AttributeKey.longKey("http.response.status_code");
    private static final int MAX_QUEUED_SPANS = 4_096;
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int FIRST_SERVER_ERROR = 500;

    private final SdkTracerProvider provider;
    private final Tracer tracer;

    private RequestTracer(SdkTracerProvider provider) {
        this.provider = provider;
        this.tracer = provider.get("dev.anvil");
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

    Tracer tracer() {
        return tracer;
    }

    public ClientInterceptor client() {
        return new TraceClientInterceptor(this);
    }

    /** The code that serves a request. */
    @FunctionalInterface
    public interface RequestHandler<X extends Exception, Y extends Exception> {
        void run() throws X, Y;
    }

    /** Provides the status, which is known after the request was served. */
    public interface ResponseStatus {
        int status();

        @Nullable
        String requestId();
    }

    /** Serves an HTTP request on this thread within a span. Its headers may contain a trace context. */
    public <X extends Exception, Y extends Exception> void serve(
            String name, UnaryOperator<@Nullable String> headers, ResponseStatus response, RequestHandler<X, Y> handler)
            throws X, Y {
        Context parent = PROPAGATOR.extract(Context.root(), headers, HeaderGetter.INSTANCE);
        Span span = tracer.spanBuilder(name)
                .setSpanKind(SpanKind.SERVER)
                .setParent(parent)
                .startSpan();
        try (Scope _ = parent.with(span).makeCurrent()) {
            handler.run();
        } finally {
            span.setAttribute(STATUS, response.status());
            setRequestId(span, response.requestId());
            if (response.status() >= FIRST_SERVER_ERROR) {
                span.setStatus(StatusCode.ERROR);
            }
            span.end();
        }
    }

    static void setRequestId(Span span, @Nullable String requestId) {
        if (requestId != null) {
            span.setAttribute(REQUEST_ID, requestId);
        }
    }

    @Override
    public void close() {
        var _ = provider.shutdown().join(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private enum HeaderGetter implements TextMapGetter<UnaryOperator<@Nullable String>> {
        INSTANCE;

        @Override
        public Iterable<String> keys(UnaryOperator<@Nullable String> headers) {
            return List.copyOf(PROPAGATOR.fields());
        }

        @Override
        public @Nullable String get(@Nullable UnaryOperator<@Nullable String> headers, String name) {
            return headers == null ? null : headers.apply(name);
        }
    }
}
