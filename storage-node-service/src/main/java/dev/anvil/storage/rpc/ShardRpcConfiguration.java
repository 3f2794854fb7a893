package dev.anvil.storage.rpc;

import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.socket.SocketAcceptor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Registers the gRPC services of the storage node. */
@Configuration(proxyBeanMethods = false)
class ShardRpcConfiguration {
    /** Gateways in the same process keep the buffers until the data is sent to their clients. */
    @Bean
    DirectBufferPool readBuffers(MemoryAccount driveBuffers) {
        return new DirectBufferPool(driveBuffers);
    }

    /** With this bean, the port of the service accepts sockets. */
    @Bean
    SocketAcceptor socketAcceptor(ShardSocketServer server) {
        return server.acceptor();
    }
}
