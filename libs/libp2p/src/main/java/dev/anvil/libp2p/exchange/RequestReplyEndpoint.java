package dev.anvil.libp2p.exchange;

import dev.anvil.libp2p.host.Host;
import dev.anvil.libp2p.hostkey.PeerId;
import dev.anvil.libp2p.transport.Connection;
import dev.anvil.libp2p.wire.FrameDecoder;
import dev.anvil.libp2p.wire.FrameEncoder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A request-reply protocol between hosts. */
public final class RequestReplyEndpoint {
    /** Limits the concurrent requests of one connection. */
    private static final int MAX_STREAMS = 8;

    private final Host host;
    private final String protocol;
    private final int maxRequestBytes;
    private final int maxReplyBytes;

    /** @param maxBytes the maximum size of a request and of a reply */
    public RequestReplyEndpoint(Host host, String protocol, int maxBytes) {
        this(host, protocol, maxBytes, maxBytes);
    }

    public RequestReplyEndpoint(Host host, String protocol, int maxRequestBytes, int maxReplyBytes) {
        this.host = host;
        this.protocol = protocol;
        this.maxRequestBytes = maxRequestBytes;
        this.maxReplyBytes = maxReplyBytes;
    }

    /** Registers the handler for requests of other hosts. */
    public void serve(ExchangeHandler handler) {
        host.addStreamHandler(
                protocol,
                MAX_STREAMS,
                (connection, _, stream) -> stream.pipeline()
                        .addLast(
                                new FrameDecoder(maxRequestBytes),
                                new ExchangeResponder(connection.peer(), handler, maxReplyBytes)));
    }

    /** Sends a request to a connected peer and waits for the reply. */
    public byte[] request(PeerId peer, byte[] request, Duration timeout)
            throws ExchangeException, InterruptedException {
        if (request.length > maxRequestBytes) {
            throw new IllegalArgumentException(
                    "The request has " + request.length + " bytes; the limit is " + maxRequestBytes);
        }
        Connection connection =
                host.connectionTo(peer).orElseThrow(() -> new ExchangeException(peer + " is not connected", null));
        ExchangeReplyReader reader = new ExchangeReplyReader();
        connection
                .openStream(List.of(protocol), (_, _, stream) -> {
                    stream.pipeline().addLast(new FrameDecoder(maxReplyBytes), reader);
                    stream.eventLoop()
                            .execute(() -> stream.writeAndFlush(FrameEncoder.of(stream.alloc(), request))
                                    .addListener(_ -> stream.shutdownOutput()));
                })
                .whenComplete((stream, failure) -> {
                    if (failure != null) {
                        reader.reply().completeExceptionally(failure);
                    } else {
                        reader.reply().whenComplete((_, _) -> stream.close());
                    }
                });
        try {
            return reader.reply()
                    .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .get();
        } catch (ExecutionException e) {
            String problem = e.getCause() instanceof TimeoutException ? "No reply in time" : "No reply";
            throw new ExchangeException(problem + " from " + peer + " to " + protocol, e.getCause());
        }
    }
}
