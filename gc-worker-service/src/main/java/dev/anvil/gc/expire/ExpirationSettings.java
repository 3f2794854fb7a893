package dev.anvil.gc.expire;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.catalogue.lifecycle.LifecycleCalendar;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the lifecycle.
 *
 * @param every the interval between two runs for a bucket
 * @param pause the pause after each page, to limit the load
 * @param day the length of a day in lifecycle rules; tests use shorter ones
 * @param largeBucket from this many versions on, following the change feed costs less than scans
 */
@ConfigurationProperties("anvil.lifecycle")
record ExpirationSettings(
        @DefaultValue("24h") Duration every,
        @DefaultValue("100ms") Duration pause,
        @DefaultValue("24h") Duration day,
        @DefaultValue("100000") int largeBucket) {
    ExpirationSettings {
        throwIf(!every.isPositive(), "ANVIL_LIFECYCLE_EVERY", every, "give a positive duration such as 24h");
        throwIf(pause.isNegative(), "anvil.lifecycle.pause", pause, "give a duration such as 100ms");
        throwIf(!day.isPositive(), "ANVIL_LIFECYCLE_DAY", day, "give a positive duration such as 24h");
    }

    LifecycleCalendar calendar() {
        return new LifecycleCalendar(day);
    }
}
