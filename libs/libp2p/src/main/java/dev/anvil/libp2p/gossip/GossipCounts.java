package dev.anvil.libp2p.gossip;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** Counters of {@link GossipMetric}s since the start. */
public final class GossipCounts {
    private final Map<GossipMetric, LongAdder> counts = new EnumMap<>(GossipMetric.class);

    GossipCounts() {
        for (GossipMetric metric : GossipMetric.values()) {
            counts.put(metric, new LongAdder());
        }
    }

    private LongAdder counter(GossipMetric metric) {
        return Objects.requireNonNull(counts.get(metric), "a metric has no counter");
    }

    void count(GossipMetric metric) {
        counter(metric).increment();
    }

    public long of(GossipMetric metric) {
        return counter(metric).sum();
    }

    @Override
    public String toString() {
        return counts.toString();
    }
}
