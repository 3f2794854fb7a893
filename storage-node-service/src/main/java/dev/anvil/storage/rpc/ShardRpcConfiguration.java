package dev.anvil.storage.rpc;

import dev.anvil.runtime.memory.DirectBufferPool;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.socket.SocketAcceptor;
import dev.anvil.storage.engine.UnitData;
import io.grpc.netty.NettyServerBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.grpc.server.ServerBuilderCustomizer;

/** Registers the gRPC services of the storage node. */
@Configuration(proxyBeanMethods = false)
class ShardRpcConfiguration {
    /** Gateways in the same process keep the buffers until the data is sent to their clients. */
    @Bean
    DirectBufferPool readBuffers(MemoryAccount driveBuffers) {
        return new DirectBufferPool(driveBuffers);
    }

    /** No request is much larger than a unit. A parsed message can need many times its size. */
    @Bean
    ServerBuilderCustomizer<NettyServerBuilder> unitSizedMessages() {
        return builder -> builder.maxInboundMessageSize(UnitData.MAX_BYTES + (64 << 10));
    }

    /** With this bean, the port of the service accepts sockets. */
    @Bean
    SocketAcceptor socketAcceptor(ShardSocketServer server) {
        return server.acceptor();
    }
}
