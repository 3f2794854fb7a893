package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlWriter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes responses. Every body except the content of objects passes through a {@link ResponseBuffer}. After the first
 * byte, a failure can only be reported by closing the connection.
 */
final class ResponseWriter {
    /** Leaves room for the status line and the headers that all responses have. */
    private static final int MAX_HEADER_BYTES = TomcatCustomizer.MAX_RESPONSE_HEADER_BYTES - 1024;

    private final HttpServletRequest request;
    private final HttpServletResponse response;
    private final boolean headRequest;
    private final SlowTransferDetector transfer;
    private final HttpRequestState state;

    ResponseWriter(HttpServletRequest request, HttpServletResponse response, HttpRequestState state) {
        this.request = request;
        this.response = response;
        this.transfer = state.transfer();
        this.state = state;
        this.headRequest = request.getMethod().equals("HEAD");
    }

    void write(S3Response s3Response, List<S3Response.Header> additionalHeaders) throws IOException {
        int headerBytes = size(s3Response.headers());
        if (headerBytes > MAX_HEADER_BYTES) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "The headers of the response would have " + headerBytes + " bytes, but the limit is "
                            + MAX_HEADER_BYTES + ". Please use shorter response-* parameters or metadata.");
        }
        response.setStatus(s3Response.status());
        for (S3Response.Header header : s3Response.headers()) {
            writeHeader(header.name(), header.value());
        }
        // The request may have changed something, so headers of CORS that do not fit must not turn it into an error.
        if (headerBytes + size(additionalHeaders) <= MAX_HEADER_BYTES) {
            for (S3Response.Header header : additionalHeaders) {
                writeHeader(header.name(), header.value());
            }
        }
        switch (s3Response.body()) {
            case S3Response.Body.None _ -> {}
            case S3Response.Body.Text text ->
                writeDocument(out -> out.write(text.text().getBytes(StandardCharsets.UTF_8)), text.trailer());
            case S3Response.Body.Document document -> writeDocument(document.writer(), null);
            case S3Response.Body.Xml xml -> writeXml(xml);
            case S3Response.Body.Stream stream -> {
                response.setContentLengthLong(stream.length());
                if (!headRequest) {
                    stream.writer().writeTo(new ResponseBodyOutputStream(request, state));
                }
            }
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

    private void writeHeader(String name, String value) {
        if (name.equalsIgnoreCase("content-length")) {
            response.setContentLengthLong(Long.parseLong(value));
        } else if (name.equalsIgnoreCase("content-type")) {
            TomcatInternalsValve.setContentType(request, HeaderEncoding.toWire(value));
        } else if (name.equalsIgnoreCase("x-amz-request-id") || name.equalsIgnoreCase("x-amz-id-2")) {
            // Replaces the ids of this gateway if another gateway has processed the request.
            response.setHeader(name, value);
        } else {
            response.addHeader(name, HeaderEncoding.toWire(value));
        }
    }

    private void writeDocument(S3Response.Writer writer, S3Response.@Nullable Header trailer) throws IOException {
        ResponseBuffer document = new ResponseBuffer(state::reserveForResponse);
        writer.writeTo(document);
        if (trailer != null && !headRequest && request.getProtocol().equals("HTTP/1.1")) {
            response.setTrailerFields(() -> Map.of(trailer.name(), trailer.value()));
        } else {
            response.setContentLengthLong(document.size());
        }
        if (!headRequest) {
            send(document);
        }
    }

    private void writeXml(S3Response.Body.Xml body) throws IOException {
        response.setHeader("Content-Type", "application/xml");
        if (!headRequest) {
            ResponseBuffer document = new ResponseBuffer(state::reserveForResponse);
            XmlWriter xml = new XmlWriter(document);
            body.document().accept(xml);
            xml.finish();
            send(document);
        }
    }

    /** The request has its places meanwhile, and waiting requests can end the transfer. */
    private void send(ResponseBuffer document) throws IOException {
        transfer.responseStarted();
        for (byte[] chunk : document.chunks()) {
            response.getOutputStream().write(chunk);
        }
    }
}
