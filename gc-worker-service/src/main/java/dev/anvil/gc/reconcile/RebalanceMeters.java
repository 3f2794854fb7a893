package dev.anvil.gc.reconcile;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.stereotype.Component;

/** Counts the work of the rebalancing. */
@Component
final class RebalanceMeters {
    private final Counter movedBytes;
    private final Counter rewrittenBytes;
    private final Counter failures;

    RebalanceMeters(MeterRegistry registry) {
        this.movedBytes = written(registry, "move");
        this.rewrittenBytes = written(registry, "rewrite");
        this.failures = Counter.builder("anvil.rebalance.failures").register(registry);
    }

    private static Counter written(MeterRegistry registry, String kind) {
        return Counter.builder("anvil.rebalance.written")
                .baseUnit("bytes")
                .tag("kind", kind)
                .register(registry);
    }

    void countWritten(long bytes, boolean rewritten) {
        (rewritten ? rewrittenBytes : movedBytes).increment((double) bytes);
    }

    void countFailure() {
        failures.increment();
    }
}
