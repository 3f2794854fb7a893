package dev.anvil.storage.rpc;

import dev.anvil.runtime.memory.MemoryAccount;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Registers the gRPC services of the storage node. */
@Configuration(proxyBeanMethods = false)
class ShardRpcConfiguration {
    /** Gateways in the same process keep the buffers until the data is sent to their clients. */
    @Bean
    ReadBufferPool readBuffers(MemoryAccount driveBuffers) {
        return new ReadBufferPool(driveBuffers);
    }
}
