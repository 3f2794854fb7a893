package dev.anvil.gateway.security.accesslog;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the bytes that are received and sent, by operation. */
public final class TrafficMeters {
    private record Counters(Counter received, Counter sent) {}

    private final MeterRegistry meters;
    private final String received;
    private final String sent;

    /** The meters by operation, because looking one up in the registry costs more than updating it. */
    private final Map<String, Counters> countersByOperation = new ConcurrentHashMap<>();

    /**
     * @param received the name of the metric for received bytes
     * @param sent the name of the metric for sent bytes
     */
    public TrafficMeters(MeterRegistry meters, String received, String sent) {
        this.meters = meters;
        this.received = received;
        this.sent = sent;
    }

    public void count(String operation, long receivedBytes, long sentBytes) {
        Counters counters = countersByOperation.computeIfAbsent(
                operation, name -> new Counters(counter(received, name), counter(sent, name)));
        counters.received().increment(receivedBytes);
        counters.sent().increment(sentBytes);
    }

    private Counter counter(String name, String operation) {
        return Counter.builder(name)
                .baseUnit("bytes")
                .tag("operation", operation)
                .register(meters);
    }
}
