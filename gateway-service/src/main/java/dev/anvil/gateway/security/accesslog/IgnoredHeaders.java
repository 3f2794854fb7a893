package dev.anvil.gateway.security.accesslog;

import dev.anvil.s3.http.RequestHeaders;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Finds and counts the headers that asked a store for something, and had no effect on a successful request. */
public final class IgnoredHeaders {
    /** Clients choose the names, so their number and length are limited. */
    static final int MAX_LABELS = 100;

    static final int MAX_PER_REQUEST = 16;
    static final int MAX_NAME_LENGTH = 80;
    static final String OTHER = "other";

    /** These belong to the signature and the encoding of the body, or describe the client. */
    private static final Set<String> WITHOUT_A_REQUEST = Set.of(
            "x-amz-content-sha256",
            "x-amz-date",
            "x-amz-security-token",
            "x-amz-decoded-content-length",
            "x-amz-user-agent");

    private final MeterRegistry meters;
    private final Map<String, Counter> counters = new ConcurrentHashMap<>();
    private final Counter other;

    public IgnoredHeaders(MeterRegistry meters) {
        this.meters = meters;
        this.other = register(OTHER);
    }

    /** Returns their names in alphabetical order. The handler of the request must have finished. */
    public static List<String> of(RequestHeaders headers, boolean isRead) {
        List<String> ignored = new ArrayList<>(0);
        for (String name : headers.unread()) {
            if (ignored.size() < MAX_PER_REQUEST && asksForSomething(name, isRead)) {
                ignored.add(name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)));
            }
        }
        ignored.sort(null);
        return ignored;
    }

    /** In a read, HTTP lets one condition override another. */
    private static boolean asksForSomething(String name, boolean isRead) {
        return name.startsWith("x-amz-")
                ? !WITHOUT_A_REQUEST.contains(name)
                : name.startsWith("x-minio-") || !isRead && name.startsWith("if-");
    }

    /** @param signed whether the request had a valid signature; other requests cannot use up the labels */
    public void count(List<String> names, boolean signed) {
        for (String name : names) {
            Counter counter = counters.get(name);
            if (counter == null) {
                counter = signed && counters.size() < MAX_LABELS ? add(name) : other;
            }
            counter.increment();
        }
    }

    private synchronized Counter add(String name) {
        return counters.size() < MAX_LABELS ? counters.computeIfAbsent(name, this::register) : other;
    }

    private Counter register(String name) {
        return Counter.builder("anvil.s3.ignored.headers").tag("header", name).register(meters);
    }
}
