package dev.anvil.gateway.protocol.http.server;

import dev.anvil.gateway.protocol.s3.S3Response;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status and the headers of a response. The server adds the date and the headers of the connection.
 *
 * @param length of the body, or {@link S3Response#UNKNOWN_LENGTH}; for a HEAD request, of the body that is left out
 * @param trailer a field that follows the body in HTTP/1.1
 * @param last whether the client must use another connection for its next request
 */
public record ResponseHead(
        int status, List<S3Response.Header> headers, long length, S3Response.@Nullable Header trailer, boolean last) {
    /** A response with these statuses has neither a body nor a length. */
    boolean isWithoutContent() {
        return status == 204 || status == 304;
    }
}
