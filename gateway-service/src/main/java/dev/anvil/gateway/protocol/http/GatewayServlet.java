package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.operation.body.HttpRequestBody;
import dev.anvil.gateway.protocol.s3.ErrorResponseXml;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.SlowTransferDetector;
import dev.anvil.runtime.http.ConnectionActivityValve;
import dev.anvil.runtime.request.RequestIdContext;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.springframework.stereotype.Component;

/**
 * The entry point for all HTTP requests: websites, health checks, S3, the AWS query APIs and MinIO's
 * administration API. Exceptions result in S3's error document.
 */
@Component
final class GatewayServlet extends HttpServlet {
    /**
     * The size up to which Tomcat reads and discards an unused body in order to keep the connection. For larger bodies
     * it closes the connection.
     */
    static final int MAX_SWALLOWED_BYTES = 2 << 20;

    private final transient S3RequestProcessor s3Processor;
    private final transient AwsQueryRequestProcessor queryProcessor;
    private final transient MinioAdminRequestProcessor minioAdminProcessor;
    private final transient WebsiteRequestProcessor websiteProcessor;
    private final transient HealthCheckHandler healthPage;
    private final transient RequestIdGenerator ids;
    private final transient RequestRecorder recorder;
    private final transient ClientAddressResolver clients;
    private final transient BooleanSupplier stopping;
    private final transient Admission admission;

    GatewayServlet(
            S3RequestProcessor s3Processor,
            AwsQueryRequestProcessor queryProcessor,
            MinioAdminRequestProcessor minioAdminProcessor,
            WebsiteRequestProcessor websiteProcessor,
            HealthCheckHandler healthPage,
            RequestIdGenerator ids,
            RequestRecorder recorder,
            ClientAddressResolver clients,
            BooleanSupplier stopping,
            Admission admission) {
        this.s3Processor = s3Processor;
        this.queryProcessor = queryProcessor;
        this.minioAdminProcessor = minioAdminProcessor;
        this.websiteProcessor = websiteProcessor;
        this.healthPage = healthPage;
        this.ids = ids;
        this.recorder = recorder;
        this.clients = clients;
        this.stopping = stopping;
        this.admission = admission;
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        ClientChannel channel = TomcatInternalsValve.channel(request);
        String client = clients.addressOf(request);
        SlowTransferDetector transfer = channel.begin(
                admission, TomcatInternalsValve.connection(request), TomcatInternalsValve.headBytes(request));
        HttpRequestState state = new HttpRequestState(
                ids.next(),
                client,
                System.nanoTime(),
                transfer,
                channel.readPermit(),
                () -> ConnectionActivityValve.markAdmitted(request));
        setCommonHeaders(response, state);
        try (RequestIdContext.Scope _ = RequestIdContext.enter(state.id())) {
            try {
                handle(request, response, state);
            } finally {
                channel.end();
                state.close();
                recorder.record(state, request, state.loggedStatus(response.getStatus()));
            }
        }
    }

    private void setCommonHeaders(HttpServletResponse response, HttpRequestState state) {
        response.setHeader("x-amz-request-id", state.id());
        response.setHeader("x-amz-id-2", ids.hostId());
        response.setHeader("Server", "Anvil");
        if (stopping.getAsBoolean()) {
            // The gateway is stopping, so the next request must use another connection.
            response.setHeader("Connection", "close");
        }
    }

    private void handle(HttpServletRequest request, HttpServletResponse response, HttpRequestState state)
            throws IOException {
        ResponseWriter writer = new ResponseWriter(request, response, state);
        try {
            IncomingRequest incoming =
                    IncomingRequest.of(request, clients.schemeOf(request), state.client(), s3Processor.region());
            HttpRequestBody.Source body = new RequestBodyInputStream(request, state);
            S3Response s3Response;
            if (websiteProcessor.accepts(incoming)) {
                s3Response = websiteProcessor.process(incoming, state, body);
            } else if (healthPage.accepts(incoming)) {
                state.markHealthCheck();
                s3Response = healthPage.respond(incoming);
            } else if (queryProcessor.accepts(incoming)) {
                s3Response = queryProcessor.process(incoming, clients.serverPortOf(request), state, body);
            } else if (minioAdminProcessor.accepts(incoming)) {
                s3Response = minioAdminProcessor.process(incoming, clients.serverPortOf(request), state, body);
            } else {
                s3Response = s3Processor.process(incoming, state, body);
            }
            closeIfBodyIsUnread(request, response, state);
            state.setResponse(s3Response);

            writer.write(s3Response, state.responseHeaders());
        } catch (IOException | RuntimeException e) {
            S3ErrorException error = ExceptionConverter.toS3(e, state.id(), stopping.getAsBoolean());
            state.setError(error.code().code(), error);
            if (state.transfer().isEvicted() || error.code() == S3ErrorCode.BAD_REQUEST) {
                TomcatInternalsValve.allowResponseAfterFailedRead(request);
            }
            if (response.isCommitted()) {
                if (error.code() == S3ErrorCode.REQUEST_TIMEOUT) {
                    state.markClientDisconnected();
                } else if (error.code().status() < 500 || error.code() == S3ErrorCode.SLOW_DOWN) {
                    state.keepStatusOfWatcher(response.getStatus());
                }
                // A part of the response has been sent. The client can only detect the truncation if the connection is
                // closed.
                TomcatInternalsValve.closeConnection(request);
            } else {
                // Removes the headers of the intended response, such as its length.
                response.reset();
                setCommonHeaders(response, state);
                closeIfBodyIsUnread(request, response, state);
                S3Response errorResponse = errorResponse(error, request, state);
                state.setResponse(errorResponse);
                writer.write(errorResponse, state.responseHeaders());
            }
        }
    }

    private S3Response errorResponse(S3ErrorException error, HttpServletRequest request, HttpRequestState state) {
        S3Response response = S3Response.status(error.code().status());
        for (var header : error.headers().entrySet()) {
            response = response.header(header.getKey(), header.getValue());
        }
        if (error.code() == S3ErrorCode.NOT_MODIFIED) {
            return response;
        }
        ErrorResponseXml document = new ErrorResponseXml(error, request.getRequestURI(), state.id(), ids.hostId());
        return response.xml(state.isOfS3Control() ? document::writeForS3ControlTo : document::writeTo);
    }

    /**
     * Closes the connection after the response if a large body was not read, or if the client may not have sent it,
     * because the start of the next request could not be found.
     */
    private static void closeIfBodyIsUnread(
            HttpServletRequest request, HttpServletResponse response, HttpRequestState state) {
        boolean bodyMayFollow =
                request.getHeader("Expect") != null || request.getContentLengthLong() > MAX_SWALLOWED_BYTES;
        if (bodyMayFollow && !state.bodyWasRead()) {
            response.setHeader("Connection", "close");
        }
    }
}
