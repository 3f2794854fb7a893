package dev.anvil.gateway.protocol.http.server;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.AbstractSniHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the server name (SNI) that a client requests, and replaces itself with the TLS handler for that name. */
final class TlsSelector extends AbstractSniHandler<String> {
    private static final int MAX_CLIENT_HELLO_BYTES = 16 << 10;

    /** {@link ProtocolDetector} limits the time. */
    private static final long NO_TIMEOUT = 0;

    private final Function<String, SslHandler> handlers;

    /** @param handlers receives an empty name if the client has sent none */
    TlsSelector(Function<String, SslHandler> handlers) {
        super(MAX_CLIENT_HELLO_BYTES, NO_TIMEOUT);
        this.handlers = handlers;
    }

    @Override
    protected Future<String> lookup(ChannelHandlerContext context, @Nullable String name) {
        return context.executor().newSucceededFuture(Objects.requireNonNullElse(name, ""));
    }

    @Override
    protected void onLookupComplete(ChannelHandlerContext context, @Nullable String name, Future<String> lookup) {
        context.pipeline().replace(this, "tls", handlers.apply(lookup.getNow()));
    }
}
