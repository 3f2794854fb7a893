package dev.anvil.runtime.port;

import dev.anvil.runtime.credential.CredentialClientInterceptor;
import dev.anvil.runtime.credential.CredentialServerInterceptor;
import dev.anvil.runtime.credential.ServiceCredential;
import io.grpc.Status;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;

/**
 * Refuses calls without proof of the cluster secret as soon as their headers arrive. gRPC would first create a thread
 * and about 2 KiB of objects for each of them, and keep a part of these until the client ends its request, so that
 * clients without the secret could fill the heap.
 */
final class CredentialCheckingFrameListener extends Http2FrameListenerDecorator {
    private static final AsciiString PROOF = AsciiString.cached(CredentialClientInterceptor.HEADER.name());

    /** A response that consists of the status only. */
    private static final Http2Headers REFUSAL = refusal(CredentialServerInterceptor.REFUSAL);

    private final Http2ConnectionHandler http2;
    private final ServiceCredential credential;
    private final UnverifiedConnectionLimiter unverified;
    private boolean verified;

    CredentialCheckingFrameListener(
            Http2FrameListener grpc,
            Http2ConnectionHandler http2,
            ServiceCredential credential,
            UnverifiedConnectionLimiter unverified) {
        super(grpc);
        this.http2 = http2;
        this.credential = credential;
        this.unverified = unverified;
    }

    private static Http2Headers refusal(Status status) {
        return new DefaultHttp2Headers()
                .status("200")
                .add("content-type", "application/grpc")
                .add("grpc-status", String.valueOf(status.getCode().value()))
                .add("grpc-message", String.valueOf(status.getDescription()));
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int id,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean last)
            throws Http2Exception {
        CharSequence proof = headers.get(PROOF);
        if (!credential.accepts(proof == null ? null : proof.toString())) {
            refuse(context, id, last);
            return;
        }
        if (!verified) {
            verified = true;
            unverified.remove(context.channel());
        }
        super.onHeadersRead(context, id, headers, dependency, weight, exclusive, padding, last);
    }

    private void refuse(ChannelHandlerContext context, int id, boolean last) {
        if (!context.channel().isWritable()) {
            // The client does not read its responses.
            context.close();
            return;
        }
        http2.encoder().writeHeaders(context, id, REFUSAL, 0, true, context.newPromise());
        if (!last) {
            http2.resetStream(context, id, Http2Error.NO_ERROR.code(), context.newPromise());
        }
    }
}
