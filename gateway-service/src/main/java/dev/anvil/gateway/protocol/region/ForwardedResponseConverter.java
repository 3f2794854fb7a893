package dev.anvil.gateway.protocol.region;

import dev.anvil.gateway.protocol.s3.S3Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;

/** Converts the other gateway's response to the response for the client. A truncated body remains truncated. */
final class ForwardedResponseConverter {
    /** Headers that refer to one connection or that every gateway sets itself, including those for CORS. */
    private static final Set<String> OMITTED_HEADERS = Set.of(
            "connection",
            "keep-alive",
            "transfer-encoding",
            "trailer",
            "upgrade",
            "date",
            "server",
            "content-length",
            "vary");

    private ForwardedResponseConverter() {}

    static S3Response of(ClassicHttpResponse response, Runnable cancel, boolean head) throws IOException {
        S3Response converted = S3Response.status(response.getCode());
        for (Header header : response.getHeaders()) {
            String name = header.getName().toLowerCase(Locale.ROOT);
            if (!OMITTED_HEADERS.contains(name) && !name.startsWith("access-control-")) {
                converted = converted.header(header.getName(), latin1AsUtf8(header.getValue()));
            }
        }
        HttpEntity body = response.getEntity();
        if (body != null) {
            return converted.stream(body.getContentLength(), out -> copy(response, cancel, body, out));
        }
        response.close();
        Header length = head ? response.getFirstHeader("Content-Length") : null;
        return length == null ? converted : converted.header("Content-Length", length.getValue());
    }

    /** If the client disconnects, the rest of the response is not read. */
    private static void copy(ClassicHttpResponse response, Runnable cancel, HttpEntity body, OutputStream out)
            throws IOException {
        boolean complete = false;
        try (response) {
            try {
                InputStream in = body.getContent();
                byte[] buffer = new byte[ForwardedRequestBody.BUFFER_BYTES];
                for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                    out.write(buffer, 0, count);
                }
                complete = true;
            } finally {
                if (!complete) {
                    cancel.run();
                }
            }
        }
    }

    /** The HTTP client decodes headers as Latin-1. */
    private static String latin1AsUtf8(String text) {
        return new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }
}
