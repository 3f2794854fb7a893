package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.protocol.http.server.Exchange;
import dev.anvil.gateway.protocol.http.server.RequestHead;
import dev.anvil.gateway.protocol.s3.logging.AccessLogCollector;
import dev.anvil.gateway.security.accesslog.ConsoleRequestFilter;
import dev.anvil.gateway.security.accesslog.GatewayAccessLogEntry;
import dev.anvil.gateway.security.accesslog.IgnoredHeaders;
import dev.anvil.gateway.security.accesslog.RecentRequestRecorder;
import dev.anvil.gateway.security.accesslog.TrafficMeters;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.RequestDurationHistogram;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.springframework.stereotype.Component;

/**
 * Writes the access log of the gateway, the access logs of buckets, and metrics. Query parameters are omitted in the
 * former, because they may contain valid signatures.
 */
@Component
final class RequestRecorder {
    private record Outcome(String operation, int status, String errorCode) {}

    private final MeterRegistry meters;
    private final TrafficMeters traffic;
    private final IgnoredHeaders ignoredHeaders;
    private final AccessLogCollector bucketLogs;
    private final RecentRequestRecorder recent;

    /** Contains one entry per time series, because looking up a meter in the registry costs more than updating it. */
    private final Map<Outcome, Timer> timers = new ConcurrentHashMap<>();

    private final Map<String, Timer> firstByteTimers = new ConcurrentHashMap<>();

    RequestRecorder(MeterRegistry meters, AccessLogCollector bucketLogs, RecentRequestRecorder recent) {
        this.recent = recent;
        this.bucketLogs = bucketLogs;
        this.meters = meters;
        this.traffic = new TrafficMeters(meters, "anvil.s3.received", "anvil.s3.sent");
        this.ignoredHeaders = new IgnoredHeaders(meters);
    }

    void record(HttpRequestState state, Exchange exchange, ResponseWriter response) {
        if (state.isHealthCheck()) {
            return;
        }
        RequestHead request = exchange.request();
        int status = state.loggedStatus(response.status());
        long now = System.nanoTime();
        long nanos = now - state.startNanos();
        String operation = state.operation().orElse(GatewayAccessLogEntry.UNKNOWN);
        String errorCode = state.errorCode().orElse(GatewayAccessLogEntry.UNKNOWN);
        long receivedBytes = exchange.receivedBytes();
        long sentBytes = exchange.sentBytes();
        timers.computeIfAbsent(new Outcome(operation, status, errorCode), this::timer)
                .record(nanos - state.suspendedNanos(), TimeUnit.NANOSECONDS);
        long nanosToFirstByte = response.firstByteNanos().orElse(now) - state.startNanos();
        if (!state.bodyWasRead()) {
            firstByteTimers
                    .computeIfAbsent(operation, this::firstByteTimer)
                    .record(Math.max(0, nanosToFirstByte - state.suspendedNanos()), TimeUnit.NANOSECONDS);
        }
        traffic.count(operation, receivedBytes, sentBytes);
        ignoredHeaders.count(state.ignoredHeaders(status), state.caller().orElse(null) instanceof Caller.User);
        GatewayAccessLogEntry entry = new GatewayAccessLogEntry(
                state.id(),
                state.client(),
                state.caller().map(GatewayAccessLogEntry::callerName).orElse(GatewayAccessLogEntry.UNKNOWN),
                request.method(),
                request.path(),
                operation,
                status,
                errorCode,
                receivedBytes,
                sentBytes,
                nanos,
                state.denial());
        entry.write();
        // Every page of the console calls IAM, and changes are in the audit log.
        if ((status >= 400 || state.isForS3())
                && recent.accepts(status, state.caller().orElse(null), state.client())
                && !ConsoleRequestFilter.omits(request.fields().get("User-Agent"), operation, status)) {
            recent.add(state.describe(entry));
        }
        if (state.request().isPresent() && state.response().isPresent()) {
            bucketLogs.add(
                    state.request().get(),
                    state.response().get(),
                    new AccessLogCollector.Outcome(
                            status, errorCode, sentBytes, nanos, nanosToFirstByte, request.protocol()));
        }
    }

    private Timer timer(Outcome outcome) {
        return Timer.builder("anvil.s3.requests")
                .tag("operation", outcome.operation())
                .tag("status", Integer.toString(outcome.status()))
                .tag("code", outcome.errorCode())
                .serviceLevelObjectives(RequestDurationHistogram.limits())
                .register(meters);
    }

    /** This time does not depend on how fast the client reads or how much data it requests. */
    private Timer firstByteTimer(String operation) {
        return Timer.builder("anvil.s3.first.byte")
                .tag("operation", operation)
                .serviceLevelObjectives(RequestDurationHistogram.limits())
                .register(meters);
    }
}
