package dev.anvil.runtime.socket;

import dev.anvil.runtime.tls.ClusterTls;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An accepted connection that Netty can give up: for Netty and gRPC it is closed, while its socket stays open. */
public final class DetachableChannel extends NioSocketChannel {
    /** The listening socket of a port whose connections can be detached. */
    public static final class Listener extends NioServerSocketChannel {
        @Override
        protected int doReadMessages(List<Object> accepted) throws IOException {
            SocketChannel socket = javaChannel().accept();
            if (socket == null) {
                return 0;
            }
            try {
                accepted.add(new DetachableChannel(this, socket));
                return 1;
            } catch (RuntimeException e) {
                socket.close();
                throw e;
            }
        }
    }

    private @Nullable Consumer<SocketChannel> newOwner;
    private volatile boolean detached;

    private DetachableChannel(Channel listener, SocketChannel socket) {
        super(listener, socket);
    }

    /** Returns whether the first bytes of a connection, at least four, are those of a {@link ClusterSocket}. */
    public static boolean asksForDetaching(ByteBuf received) {
        return received.getInt(received.readerIndex()) == ClusterSocket.PREFIX;
    }

    /** Gives the socket to the acceptor. Runs on the event loop, while no handler has written anything. */
    public void detach(SocketAcceptor acceptor, Optional<ClusterTls> tls) {
        if (isActive()) {
            newOwner = socket -> acceptor.accept(socket, tls);
            var _ = pipeline().firstContext().close();
        }
    }

    @Override
    protected void doClose() throws Exception {
        detached = newOwner != null;
        if (!detached) {
            super.doClose();
        }
    }

    /** A socket can block only after its selector has let go of it. */
    @Override
    protected void doDeregister() throws Exception {
        super.doDeregister();
        if (newOwner != null) {
            newOwner.accept(javaChannel());
        }
    }

    @Override
    public boolean isOpen() {
        return !detached && super.isOpen();
    }

    @Override
    public boolean isActive() {
        return !detached && super.isActive();
    }
}
