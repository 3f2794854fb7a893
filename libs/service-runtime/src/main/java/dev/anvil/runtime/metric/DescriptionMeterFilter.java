package dev.anvil.runtime.metric;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;

/** Gives each of Anvil's meters its description from {@link KnownMetric}. */
public final class DescriptionMeterFilter implements MeterFilter {
    @Override
    public Meter.Id map(Meter.Id id) {
        return KnownMetric.ofMeter(id.getName())
                .map(metric -> new Meter.Id(
                        id.getName(), Tags.of(id.getTagsAsIterable()), id.getBaseUnit(), metric.help(), id.getType()))
                .orElse(id);
    }
}
