package dev.anvil.gc.peer;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * @param coder the erasure coding implementation, set as {@code ANVIL_CODER}; by default the fastest that works here
 */
@ConfigurationProperties("anvil")
record ErasureCoderSettings(@DefaultValue("AUTO") String coder) {}
