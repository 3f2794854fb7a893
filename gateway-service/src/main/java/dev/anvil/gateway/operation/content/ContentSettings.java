package dev.anvil.gateway.operation.content;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Settings of reading and writing objects.
 *
 * @param coder the erasure coding implementation, set as {@code ANVIL_CODER}; by default the fastest one available
 * @param keptBuffers the size of the buffers that are kept for later requests
 */
@ConfigurationProperties("anvil")
record ContentSettings(
        @DefaultValue("AUTO") String coder,
        @DefaultValue("64MB") DataSize keptBuffers) {}
