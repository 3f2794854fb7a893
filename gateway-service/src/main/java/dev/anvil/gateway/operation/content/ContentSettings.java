package dev.anvil.gateway.operation.content;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of reading and writing objects.
 *
 * @param coder the erasure coding implementation, set as {@code ANVIL_CODER}; by default the fastest one available
 */
@ConfigurationProperties("anvil")
record ContentSettings(@DefaultValue("AUTO") String coder) {}
