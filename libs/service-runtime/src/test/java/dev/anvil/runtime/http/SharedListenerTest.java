package dev.anvil.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class SharedListenerTest {
    @Test
    void connectionEitherPreventsTheRetirementOrWaitsForTheSuccessor() throws Exception {
        SharedListener listener = new SharedListener();
        try (ServerSocketChannel socket = ServerSocketChannel.open()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            try (var _ = SocketChannel.open(socket.getLocalAddress());
                    var _ = listener.accept(socket)) {
                assertThat(listener.retireIfUnused()).isFalse();
            }
            assertThat(listener.retireIfUnused()).isTrue();

            try (SocketChannel late = SocketChannel.open(socket.getLocalAddress())) {
                Thread acceptor = Thread.ofPlatform().daemon().start(new FutureTask<>(() -> listener.accept(socket)));
                await().until(() -> acceptor.getState() == Thread.State.WAITING);
                acceptor.interrupt();
                try (SocketChannel served = new SharedListener().accept(socket)) {
                    assertThat(served.getRemoteAddress()).isEqualTo(late.getLocalAddress());
                }
            }
        }
    }
}
