package dev.anvil.libp2p.multistream;

import dev.anvil.libp2p.wire.MalformedWireException;
import io.netty.channel.ChannelHandlerContext;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The side that accepted the stream. Accepts the first proposal that it supports. */
public final class ProtocolResponder extends NegotiationHandler {
    private static final Logger log = LoggerFactory.getLogger(ProtocolResponder.class);

    private static final int MAX_PROPOSALS = 32;

    private final Predicate<String> supported;
    private int rejected;

    public ProtocolResponder(Predicate<String> supported, Duration timeout, Consumer<String> installer) {
        super(timeout, installer);
        this.supported = supported;
    }

    @Override
    void sendProtocol(ChannelHandlerContext context) {
        // Sends nothing before the first proposal.
    }

    @Override
    void line(ChannelHandlerContext context, String line) {
        if (supported.test(line)) {
            writeLine(context, line);
            agreed(context, line);
            return;
        }
        rejected++;
        if (rejected == MAX_PROPOSALS) {
            throw new MalformedWireException("more than " + MAX_PROPOSALS + " proposals");
        }
        writeLine(context, NOT_AVAILABLE);
        context.flush();
    }

    @Override
    void failed(Throwable cause) {
        log.debug("Protocol negotiation failed: {}", cause.toString());
    }
}
