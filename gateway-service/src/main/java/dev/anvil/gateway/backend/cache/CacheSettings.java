package dev.anvil.gateway.backend.cache;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the cache for credentials and buckets.
 *
 * @param fresh how long an entry is used without asking the catalogue
 * @param outage how long an entry is used while the catalogue is not available
 */
@ConfigurationProperties("anvil.gateway.cache")
record CacheSettings(
        @DefaultValue("1s") Duration fresh,
        @DefaultValue("15m") Duration outage) {
    CacheSettings {
        if (fresh.isNegative() || outage.compareTo(fresh) < 0) {
            throw new IllegalArgumentException("anvil.gateway.cache: fresh (" + fresh
                    + ") must not be negative, outage (" + outage + ") must be at least fresh");
        }
    }
}
