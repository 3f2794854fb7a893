package dev.anvil.gc.peer;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * @param coder the erasure coding implementation, set as {@code ANVIL_CODER}; by default the fastest that works here
 * @param shardSockets whether long shards may use sockets instead of gRPC, set as {@code ANVIL_SHARD_SOCKETS}
 */
@ConfigurationProperties("anvil")
record ShardIoSettings(
        @DefaultValue("AUTO") String coder,
        @DefaultValue("true") boolean shardSockets) {}
