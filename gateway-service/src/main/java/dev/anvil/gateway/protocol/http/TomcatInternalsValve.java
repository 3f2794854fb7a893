package dev.anvil.gateway.protocol.http;

import dev.anvil.runtime.http.ClientConnectionActivity;
import dev.anvil.runtime.http.ConnectionActivityValve;
import dev.anvil.runtime.http.EvictingHttp11Protocol;
import dev.anvil.s3.http.RequestHeaders;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.apache.catalina.connector.ClientAbortException;
import org.apache.catalina.connector.CoyoteAdapter;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.coyote.ActionCode;
import org.apache.tomcat.util.http.MimeHeaders;

/**
 * Accesses functions of Tomcat that the servlet API lacks: sending a content type unchanged, closing a connection
 * during a response, counting sent bytes, and bypassing buffers for large bodies.
 */
final class TomcatInternalsValve extends ConnectionActivityValve {
    private static final String RESPONSE_ATTRIBUTE = TomcatInternalsValve.class.getName();
    private static final String DIRECT_BYTES_ATTRIBUTE = RESPONSE_ATTRIBUTE + ".directBytes";

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        request.setAttribute(RESPONSE_ATTRIBUTE, response.getCoyoteResponse());
        super.invoke(request, response);
    }

    static ClientConnectionActivity connection(HttpServletRequest request) {
        return EvictingHttp11Protocol.connection(coyoteResponse(request).getRequest());
    }

    /** The servlet API would search all headers once for each of them. */
    static RequestHeaders headers(HttpServletRequest request) {
        MimeHeaders fields = coyoteResponse(request).getRequest().getMimeHeaders();
        return RequestHeaders.of(
                fields.size(),
                index -> fields.getName(index).toString(),
                index -> HeaderEncoding.fromWire(fields.getValue(index).toString()));
    }

    static void setContentType(HttpServletRequest request, String value) {
        coyoteResponse(request).getMimeHeaders().setValue("Content-Type").setString(value);
    }

    /**
     * Allows the servlet to respond to a request whose body could not be read. Without this call, Tomcat responds with
     * status 400 and ignores what the servlet writes.
     */
    static void allowResponseAfterFailedRead(HttpServletRequest request) {
        Response response = servletResponse(request);
        if (response.isSuspended() && !response.isCommitted()) {
            response.setSuspended(false);
            response.resetError();
            request.removeAttribute(RequestDispatcher.ERROR_EXCEPTION);
        }
    }

    static void closeConnection(HttpServletRequest request) {
        coyoteResponse(request).action(ActionCode.CLOSE_NOW, null);
    }

    /** Writes directly to the socket. Tomcat's buffers must be empty. */
    static void write(HttpServletRequest request, ByteBuffer bytes) throws IOException {
        int length = bytes.remaining();
        try {
            coyoteResponse(request).doWrite(bytes);
            request.setAttribute(DIRECT_BYTES_ATTRIBUTE, directBytes(request) + length);
            coyoteResponse(request).action(ActionCode.CLIENT_FLUSH, null);
        } catch (IOException e) {
            throw new ClientAbortException(e);
        }
    }

    /** Returns the number of bytes of the body, including those that are still in a buffer. */
    static long sentBytes(HttpServletRequest request) {
        return "HEAD".equals(request.getMethod())
                ? 0
                : servletResponse(request).getContentWritten() + directBytes(request);
    }

    private static long directBytes(HttpServletRequest request) {
        return request.getAttribute(DIRECT_BYTES_ATTRIBUTE) instanceof Long bytes ? bytes : 0;
    }

    private static Response servletResponse(HttpServletRequest request) {
        return ((Request) coyoteResponse(request).getRequest().getNote(CoyoteAdapter.ADAPTER_NOTES)).getResponse();
    }

    /** Returns when the head of the response was sent, by {@link System#nanoTime}, or empty if it is still buffered. */
    static OptionalLong committedNanos(HttpServletRequest request) {
        org.apache.coyote.Response response = coyoteResponse(request);
        return response.isCommitted() ? OptionalLong.of(response.getCommitTimeNanos()) : OptionalLong.empty();
    }

    private static org.apache.coyote.Response coyoteResponse(HttpServletRequest request) {
        return (org.apache.coyote.Response) request.getAttribute(RESPONSE_ATTRIBUTE);
    }
}
