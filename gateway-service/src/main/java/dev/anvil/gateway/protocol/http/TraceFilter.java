package dev.anvil.gateway.protocol.http;

import dev.anvil.runtime.trace.RequestTracer;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Starts the trace of an HTTP request. Registered only if tracing is enabled. */
final class TraceFilter extends HttpFilter {
    private final transient RequestTracer traces;

    TraceFilter(RequestTracer traces) {
        this.traces = traces;
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        traces.<IOException, ServletException>serve(
                "S3 " + request.getMethod(),
                request::getHeader,
                new TracedResponse(response),
                () -> chain.doFilter(request, response));
    }

    private record TracedResponse(HttpServletResponse response) implements RequestTracer.ResponseStatus {
        @Override
        public int status() {
            return response.getStatus();
        }

        @Override
        public @Nullable String requestId() {
            return response.getHeader("x-amz-request-id");
        }
    }
}
