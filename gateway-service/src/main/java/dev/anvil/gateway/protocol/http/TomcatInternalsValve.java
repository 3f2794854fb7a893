package dev.anvil.gateway.protocol.http;

import dev.anvil.runtime.http.ClientConnectionActivity;
import dev.anvil.runtime.http.ConnectionActivityValve;
import dev.anvil.runtime.http.EvictingHttp11Protocol;
import dev.anvil.s3.http.RequestHeaders;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.OptionalLong;
import org.apache.catalina.connector.CoyoteAdapter;
import org.apache.catalina.connector.InputBuffer;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.coyote.ActionCode;
import org.apache.coyote.http11.Http11InputBuffer;
import org.apache.tomcat.util.http.MimeHeaders;

/**
 * Accesses functions of Tomcat that the servlet API lacks: sending a content type unchanged, closing a connection
 * during a response, counting sent bytes, and bypassing buffers for large bodies.
 */
final class TomcatInternalsValve extends ConnectionActivityValve {
    private static final String RESPONSE_ATTRIBUTE = TomcatInternalsValve.class.getName();
    private static final String DIRECT_BYTES_ATTRIBUTE = RESPONSE_ATTRIBUTE + ".directBytes";

    /** Tomcat has a buffer of 16 KiB in every request for reading it as text, which the gateway never does. */
    private static final VarHandle INPUT = field(Request.class, "inputBuffer", InputBuffer.class);

    private static final VarHandle CHARACTERS = field(InputBuffer.class, "cb", CharBuffer.class);

    private static VarHandle field(Class<?> owner, String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, name, type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Tomcat is not supported: it lacks the field " + name, e);
        }
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        CHARACTERS.set((InputBuffer) INPUT.get(request), CharBuffer.allocate(0));
        request.setAttribute(RESPONSE_ATTRIBUTE, response.getCoyoteResponse());
        super.invoke(request, response);
    }

    static ClientConnectionActivity connection(HttpServletRequest request) {
        return EvictingHttp11Protocol.connection(coyoteResponse(request).getRequest());
    }

    static ClientChannel channel(HttpServletRequest request) throws IOException {
        return S3HttpOutputBuffer.channelOf(coyoteResponse(request));
    }

    /** Returns the size of the head, as long as the body has not been read. */
    static int headBytes(HttpServletRequest request) {
        return ((Http11InputBuffer) coyoteResponse(request).getRequest().getInputBuffer())
                .getByteBuffer()
                .position();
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

    /** Bypasses the buffer of the servlet API, which must be empty. */
    static void write(HttpServletRequest request, ByteBuffer bytes) throws IOException {
        int length = bytes.remaining();
        coyoteResponse(request).doWrite(bytes);
        countSent(request, length);
    }

    /** Passes the head of the response to the channel, which sends it with the next bytes. */
    static void commit(HttpServletRequest request) {
        coyoteResponse(request).action(ActionCode.COMMIT, null);
    }

    static void countSent(HttpServletRequest request, long bytes) {
        request.setAttribute(DIRECT_BYTES_ATTRIBUTE, directBytes(request) + bytes);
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
