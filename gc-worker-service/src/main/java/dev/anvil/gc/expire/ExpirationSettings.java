package dev.anvil.gc.expire;

import dev.anvil.catalogue.lifecycle.LifecycleCalendar;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the lifecycle.
 *
 * @param every the interval between two scans of a bucket
 * @param pause the pause after each page, to limit the load
 * @param day the length of a day in lifecycle rules; tests use shorter ones
 */
@ConfigurationProperties("anvil.lifecycle")
record ExpirationSettings(
        @DefaultValue("6h") Duration every,
        @DefaultValue("100ms") Duration pause,
        @DefaultValue("24h") Duration day) {
    ExpirationSettings {
        if (!every.isPositive() || pause.isNegative() || !day.isPositive()) {
            throw new IllegalArgumentException(
                    "anvil.lifecycle.every and day must be positive, pause must not be negative");
        }
    }

    LifecycleCalendar calendar() {
        return new LifecycleCalendar(day);
    }
}
