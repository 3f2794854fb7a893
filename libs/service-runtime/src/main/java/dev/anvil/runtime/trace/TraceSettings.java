package dev.anvil.runtime.trace;

import static dev.anvil.runtime.setting.InvalidSettingException.throwIf;

import dev.anvil.runtime.setting.UrlValidator;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of tracing, set as ANVIL_TRACING_ENDPOINT and ANVIL_TRACING_SAMPLE.
 *
 * @param endpoint a collector for OTLP over HTTP, such as {@code http://collector:4318/v1/traces}
 * @param sample the share of requests that are traced, from 0 to 1, unless the request carries a decision
 */
@ConfigurationProperties("anvil.tracing")
record TraceSettings(
        @DefaultValue("") String endpoint,
        @DefaultValue("0.01") double sample) {
    TraceSettings {
        throwIf(!(sample >= 0 && sample <= 1), "ANVIL_TRACING_SAMPLE", sample, "give a number from 0 to 1");
        throwIf(
                !endpoint.isBlank() && !UrlValidator.isValid(endpoint, "http", "https"),
                "ANVIL_TRACING_ENDPOINT",
                endpoint,
                "give the URL of a collector, for example http://collector:4318/v1/traces");
    }
}
