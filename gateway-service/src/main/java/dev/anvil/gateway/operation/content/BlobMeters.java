package dev.anvil.gateway.operation.content;

import dev.anvil.blob.BlobIo;
import dev.anvil.blob.BlobIoStatistics;
import dev.anvil.blob.BlobIoStatistics.Event;
import dev.anvil.blob.ShardFailure;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Locale;
import org.springframework.stereotype.Component;

/** Metrics of reading and writing blobs. */
@Component
final class BlobMeters implements MeterBinder {
    private final BlobIoStatistics statistics;

    BlobMeters(BlobIo blobs) {
        this.statistics = blobs.statistics();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        count(registry, "anvil.blob.reads.degraded", Event.DEGRADED_READ);
        count(registry, "anvil.blob.reads.unreadable", Event.UNREADABLE_BLOB);
        count(registry, "anvil.blob.reads.hedged", Event.HEDGED_SHARD);
        count(registry, "anvil.blob.writes.repeated", Event.REPEATED_WRITE);
        count(registry, "anvil.blob.writes.missing", Event.MISSING_SHARD);
        for (ShardFailure failure : ShardFailure.values()) {
            FunctionCounter.builder("anvil.blob.damages", statistics, counters -> counters.damages(failure))
                    .tag("failure", failure.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }

    private void count(MeterRegistry registry, String name, Event event) {
        FunctionCounter.builder(name, statistics, counters -> counters.count(event))
                .register(registry);
    }
}
