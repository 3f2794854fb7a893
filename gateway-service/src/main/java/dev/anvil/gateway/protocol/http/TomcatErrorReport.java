package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.protocol.s3.ErrorResponseXml;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ErrorReportValve;
import org.jspecify.annotations.Nullable;

/**
 * Reports errors that Tomcat detects before the servlet is called, such as an invalid request line, as S3 error
 * documents instead of HTML pages. Public because Tomcat creates it by name.
 */
public final class TomcatErrorReport extends ErrorReportValve {
    private static final int MIN_ERROR_STATUS = 400;

    private final transient RequestIdGenerator ids = new RequestIdGenerator();

    @Override
    protected void report(Request request, Response response, @Nullable Throwable failure) {
        if (response.getStatus() < MIN_ERROR_STATUS
                || response.getContentWritten() > 0
                || !response.setErrorReported()) {
            return;
        }
        String id = ids.next();
        response.setHeader("x-amz-request-id", id);
        response.setHeader("x-amz-id-2", ids.hostId());
        response.setHeader("Server", "Anvil");
        response.setContentType("application/xml");
        response.setCharacterEncoding(StandardCharsets.UTF_8.name());
        try {
            Writer writer = response.getReporter();
            if (writer != null) {
                String resource = Objects.requireNonNullElse(request.getRequestURI(), "");
                ErrorResponseXml body = new ErrorResponseXml(error(response.getStatus()), resource, id, ids.hostId());
                writer.write(XmlWriter.document(body::writeTo));
                response.finishResponse();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static S3ErrorException error(int status) {
        return switch (status) {
            case 405 -> new S3ErrorException(S3ErrorCode.METHOD_NOT_ALLOWED);
            case 500 -> new S3ErrorException(S3ErrorCode.INTERNAL_ERROR);
            case 501 -> new S3ErrorException(S3ErrorCode.NOT_IMPLEMENTED);
            case 503 -> new S3ErrorException(S3ErrorCode.SERVICE_UNAVAILABLE);
            default ->
                new S3ErrorException(S3ErrorCode.BAD_REQUEST, "An error occurred when parsing the HTTP request.");
        };
    }
}
