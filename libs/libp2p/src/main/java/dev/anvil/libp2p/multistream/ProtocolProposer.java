package dev.anvil.libp2p.multistream;

import io.netty.channel.ChannelHandlerContext;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** The side that opened the stream. Proposes its protocols one after the other. */
public final class ProtocolProposer extends NegotiationHandler {
    private final List<String> protocols;
    private final Consumer<Throwable> failureHandler;
    private int proposed;

    public ProtocolProposer(
            List<String> protocols, Duration timeout, Consumer<String> installer, Consumer<Throwable> failureHandler) {
        super(timeout, installer);
        this.protocols = List.copyOf(protocols);
        this.failureHandler = failureHandler;
    }

    @Override
    void sendProtocol(ChannelHandlerContext context) {
        writeLine(context, protocols.getFirst());
    }

    @Override
    void line(ChannelHandlerContext context, String line) throws NoCommonProtocolException {
        if (line.equals(protocols.get(proposed))) {
            agreed(context, line);
            return;
        }
        proposed++;
        if (!line.equals(NOT_AVAILABLE) || proposed == protocols.size()) {
            throw new NoCommonProtocolException(
                    "The peer supports none of " + protocols + ", it answered '" + line + "'");
        }
        writeLine(context, protocols.get(proposed));
        context.flush();
    }

    @Override
    void failed(Throwable cause) {
        failureHandler.accept(cause);
    }
}
