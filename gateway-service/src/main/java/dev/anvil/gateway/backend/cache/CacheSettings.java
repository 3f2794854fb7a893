package dev.anvil.gateway.backend.cache;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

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
        throwIf(fresh.isNegative(), "ANVIL_GATEWAY_CACHE_FRESH", fresh, "give a duration such as 1s");
        throwIf(
                outage.compareTo(fresh) < 0,
                "ANVIL_GATEWAY_CACHE_OUTAGE",
                outage,
                "give at least ANVIL_GATEWAY_CACHE_FRESH");
    }
}
