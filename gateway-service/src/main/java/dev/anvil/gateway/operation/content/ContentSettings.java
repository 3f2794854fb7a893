package dev.anvil.gateway.operation.content;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of reading and writing objects.
 *
 * @param coder the erasure coding implementation, set as {@code ANVIL_CODER}; by default the fastest one available
 * @param shardSockets whether long shards may use sockets instead of gRPC, set as {@code ANVIL_SHARD_SOCKETS}
 * @param zone the zone whose drives a read prefers, set as {@code ANVIL_ZONE}
 */
@ConfigurationProperties("anvil")
record ContentSettings(
        @DefaultValue("AUTO") String coder,
        @DefaultValue("true") boolean shardSockets,
        @DefaultValue("") String zone) {}
