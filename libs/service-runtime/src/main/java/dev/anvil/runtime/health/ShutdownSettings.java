package dev.anvil.runtime.health;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the shutdown, set as ANVIL_SHUTDOWN_DELAY.
 *
 * @param delay the time between reporting "not ready" and closing the ports, which load balancers need to react
 */
@ConfigurationProperties("anvil.shutdown")
public record ShutdownSettings(@DefaultValue("0s") Duration delay) {
    /** Spring waits 30 s for each phase of a shutdown, and other components need a part of that. */
    static final Duration MAX_DELAY = Duration.ofSeconds(20);

    public ShutdownSettings {
        throwIf(
                delay.isNegative() || delay.compareTo(MAX_DELAY) > 0,
                "ANVIL_SHUTDOWN_DELAY",
                delay,
                "give a duration from 0s to " + MAX_DELAY.toSeconds() + "s");
    }
}
