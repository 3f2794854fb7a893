package dev.anvil.gateway.protocol.http.server;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The threads that read and write the sockets of the gateway. Each port has its own, and the calls of the gateway to
 * other services use neither, so that the TLS of clients does not delay them. A thread starts with its first socket.
 */
record EventLoops(EventLoopGroup acceptor, EventLoopGroup s3Port, EventLoopGroup sharedPort) implements AutoCloseable {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    static EventLoops create() {
        int processors = Runtime.getRuntime().availableProcessors();
        return new EventLoops(group("acceptor", 1), group("s3-port", processors), group("shared-port", processors));
    }

    private static EventLoopGroup group(String name, int threads) {
        return new MultiThreadIoEventLoopGroup(
                threads, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
    }

    @Override
    public void close() {
        Stream.of(acceptor, s3Port, sharedPort)
                .map(group -> group.shutdownGracefully(0, STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
                .toList()
                .forEach(stopped -> stopped.awaitUninterruptibly(STOP_TIMEOUT.toMillis()));
    }
}
