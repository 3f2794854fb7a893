package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.protocol.http.server.Exchange;
import dev.anvil.gateway.protocol.http.server.HeaderEncoding;
import dev.anvil.gateway.protocol.http.server.ResponseHead;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the response of a request. Every body except the content of objects passes through a {@link ResponseBuffer}.
 * Until its first byte has left, a response can be replaced by an error.
 */
final class ResponseWriter {
    /** Bodies up to this size are copied, and leave after the end of their request. */
    static final int MAX_WHOLE_BYTES = 32 << 10;

    /** Responses return the stored headers of an upload. Leaves room for the status line and the common headers. */
    private static final int MAX_HEADER_BYTES = 63 << 10;

    private final Exchange exchange;
    private final HttpRequestState state;
    private final List<S3Response.Header> commonHeaders;
    private final BooleanSupplier stopping;

    private int status = 500;
    private List<S3Response.Header> headers = List.of();
    private long declaredLength;
    private @Nullable Long firstByteNanos;

    ResponseWriter(
            Exchange exchange,
            HttpRequestState state,
            List<S3Response.Header> commonHeaders,
            BooleanSupplier stopping) {
        this.exchange = exchange;
        this.state = state;
        this.commonHeaders = commonHeaders;
        this.stopping = stopping;
    }

    int status() {
        return status;
    }

    /** Returns when the response began, by {@link System#nanoTime}, or empty if it leaves as a whole. */
    OptionalLong firstByteNanos() {
        return firstByteNanos == null ? OptionalLong.empty() : OptionalLong.of(firstByteNanos);
    }

    void write(S3Response response) throws IOException {
        int headerBytes = size(response.headers());
        if (headerBytes > MAX_HEADER_BYTES) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "The headers of the response would have " + headerBytes + " bytes, but the limit is "
                            + MAX_HEADER_BYTES + ". Please use shorter response-* parameters or metadata.");
        }
        setHead(response, headerBytes);
        switch (response.body()) {
            case S3Response.Body.None _ -> respond(exchange.request().isHead() ? declaredLength : 0, null, List.of());
            case S3Response.Body.Text text ->
                writeDocument(out -> out.write(text.text().getBytes(StandardCharsets.UTF_8)), text.trailer());
            case S3Response.Body.Document document -> writeDocument(document.writer(), null);
            case S3Response.Body.Xml xml -> {
                headers.removeIf(header -> header.name().equalsIgnoreCase("content-type"));
                headers.add(new S3Response.Header("Content-Type", "application/xml"));
                writeDocument(out -> writeXml(xml, out), null);
            }
            case S3Response.Body.Stream stream
            when exchange.request().isHead() -> respond(stream.length(), null, List.of());
            case S3Response.Body.Stream stream -> {
                ResponseBodyOutputStream out = new ResponseBodyOutputStream(exchange, this, state, stream.length());
                stream.writer().writeTo(out);
                out.finish();
            }
        }
    }

    /** Never waits if the request has no permit. */
    void writeError(S3Response response) {
        try {
            write(response);
        } catch (IOException | S3ErrorException _) {
            // Only an error with a very long document waits for its client, or for memory.
            exchange.abort(true);
        }
    }

    private void setHead(S3Response response, int headerBytes) {
        status = response.status();
        declaredLength = 0;
        headers = new ArrayList<>(commonHeaders.size() + response.headers().size() + 1);
        headers.addAll(commonHeaders);
        response.headers().forEach(this::add);
        // The request may have changed something, so headers of CORS that do not fit must not turn it into an error.
        if (headerBytes + size(state.responseHeaders()) <= MAX_HEADER_BYTES) {
            state.responseHeaders().forEach(this::add);
        }
    }

    private static int size(List<S3Response.Header> headers) {
        int bytes = 0;
        for (S3Response.Header header : headers) {
            bytes += header.name().length()
                    + ": \r\n".length()
                    + HeaderEncoding.toWire(header.value()).length();
        }
        return bytes;
    }

    private void add(S3Response.Header header) {
        String name = header.name();
        if (name.equalsIgnoreCase("content-length")) {
            declaredLength = Long.parseLong(header.value());
            return;
        }
        // The ids of this gateway are replaced if another gateway has processed the request.
        if (name.equalsIgnoreCase("content-type")
                || name.equalsIgnoreCase("x-amz-request-id")
                || name.equalsIgnoreCase("x-amz-id-2")) {
            headers.removeIf(earlier -> earlier.name().equalsIgnoreCase(name));
        }
        headers.add(header);
    }

    private static void writeXml(S3Response.Body.Xml body, OutputStream out) {
        XmlWriter xml = new XmlWriter(out);
        body.document().accept(xml);
        xml.finish();
    }

    private void writeDocument(S3Response.Writer writer, S3Response.@Nullable Header trailer) throws IOException {
        ResponseBuffer document = new ResponseBuffer(state::reserveForResponse);
        writer.writeTo(document);
        if (document.size() <= MAX_WHOLE_BYTES
                || !state.hasPermit()
                || exchange.request().isHead()) {
            respond(document.size(), trailer, document.chunks());
            return;
        }
        // The request has its permits meanwhile, and waiting requests can end the transfer.
        begin(document.size());
        exchange.send(document.chunks().stream().map(ByteBuffer::wrap).toArray(ByteBuffer[]::new), state.transfer());
        exchange.end(state.transfer());
    }

    void respond(long length, S3Response.@Nullable Header trailer, List<byte[]> body) {
        exchange.respond(new ResponseHead(status, headers, length, trailer, stopping.getAsBoolean()), body);
    }

    void begin(long length) {
        firstByteNanos = System.nanoTime();
        exchange.begin(new ResponseHead(status, headers, length, null, stopping.getAsBoolean()), state.transfer());
    }
}
