package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.operation.body.HttpRequestBody;
import dev.anvil.gateway.protocol.http.server.ClientDisconnectedException;
import dev.anvil.gateway.protocol.http.server.Exchange;
import dev.anvil.gateway.protocol.http.server.RequestHandler;
import dev.anvil.gateway.protocol.s3.ErrorResponseXml;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.admission.Admission;
import dev.anvil.gateway.security.admission.ClientIdentity;
import dev.anvil.runtime.request.RequestIdContext;
import dev.anvil.runtime.trace.RequestTracer;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * The entry point for all HTTP requests: websites, health checks, S3, the AWS query APIs and MinIO's
 * administration API. Exceptions result in S3's error document.
 */
@Component
final class GatewayHandler implements RequestHandler {
    private final S3RequestProcessor s3Processor;
    private final AwsQueryRequestProcessor queryProcessor;
    private final MinioAdminRequestProcessor minioAdminProcessor;
    private final WebsiteRequestProcessor websiteProcessor;
    private final HealthCheckHandler healthPage;
    private final RequestIdGenerator ids;
    private final RequestRecorder recorder;
    private final ClientAddressResolver clients;
    private final BooleanSupplier stopping;
    private final Admission admission;
    private final BrowserRules browsers;
    private final @Nullable RequestTracer traces;

    GatewayHandler(
            S3RequestProcessor s3Processor,
            AwsQueryRequestProcessor queryProcessor,
            MinioAdminRequestProcessor minioAdminProcessor,
            WebsiteRequestProcessor websiteProcessor,
            HealthCheckHandler healthPage,
            RequestIdGenerator ids,
            RequestRecorder recorder,
            ClientAddressResolver clients,
            BooleanSupplier stopping,
            Admission admission,
            ObjectProvider<BrowserRules> browsers,
            ObjectProvider<RequestTracer> traces) {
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
        this.browsers = browsers.getIfAvailable(() -> BrowserRules.NONE);
        this.traces = traces.getIfAvailable();
    }

    @Override
    public void handle(Exchange exchange) {
        HttpRequestState state = newState(exchange);
        ResponseWriter writer = newWriter(exchange, state);
        if (traces == null) {
            serve(exchange, state, writer);
        } else {
            traces.serve(
                    "S3 " + exchange.request().method(),
                    state.id(),
                    exchange.request().fields()::get,
                    writer::status,
                    () -> serve(exchange, state, writer));
        }
    }

    /** These requests are not logged, because they need no key and cost their sender nothing. */
    @Override
    public void refuse(Exchange exchange, S3ErrorException error) {
        HttpRequestState state = newState(exchange);
        newWriter(exchange, state).writeError(errorResponse(error, exchange, state));
    }

    @Override
    public boolean isTrustedProxy(String address) {
        return clients.isTrustedProxy(address);
    }

    @Override
    public String networkOf(Exchange exchange) {
        return ClientIdentity.networkOf(addressOf(exchange));
    }

    private String addressOf(Exchange exchange) {
        return clients.addressOf(exchange.peer().address(), exchange.request().fields()::getAll);
    }

    private HttpRequestState newState(Exchange exchange) {
        return new HttpRequestState(
                ids.next(),
                addressOf(exchange),
                System.nanoTime(),
                admission.transfer(exchange::abort, exchange.cost()),
                exchange);
    }

    private ResponseWriter newWriter(Exchange exchange, HttpRequestState state) {
        List<S3Response.Header> common = new ArrayList<>(4);
        common.add(new S3Response.Header("x-amz-request-id", state.id()));
        common.add(new S3Response.Header("x-amz-id-2", ids.hostId()));
        common.add(new S3Response.Header("Server", "Anvil"));
        if (exchange.peer().secure() && browsers.hsts().isPresent()) {
            common.add(new S3Response.Header(
                    "Strict-Transport-Security", browsers.hsts().get()));
        }
        return new ResponseWriter(exchange, state, common, stopping);
    }

    private void serve(Exchange exchange, HttpRequestState state, ResponseWriter writer) {
        try (RequestIdContext.Scope _ = RequestIdContext.enter(state.id())) {
            try {
                S3Response response = process(exchange, state);
                state.setResponse(response);
                writer.write(response);
            } catch (IOException | RuntimeException e) {
                fail(exchange, state, writer, e);
            } finally {
                state.close();
                recorder.record(state, exchange, writer);
            }
        }
    }

    private S3Response process(Exchange exchange, HttpRequestState state) throws IOException {
        Optional<String> refusal =
                browsers.refusalOfHost().apply(exchange.request().hostName());
        if (refusal.isPresent()) {
            throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED, refusal.get());
        }
        Exchange.Peer peer = exchange.peer();
        String scheme = clients.schemeOf(
                peer.address(),
                peer.secure() ? "https" : "http",
                exchange.request().fields()::getAll);
        IncomingRequest incoming = IncomingRequest.of(exchange.request(), scheme, state.client(), s3Processor.region());
        HttpRequestBody.Source body = new RequestBodyInputStream(exchange, state);
        if (websiteProcessor.accepts(incoming)) {
            return websiteProcessor.process(incoming, state, body);
        }
        if (healthPage.accepts(incoming)) {
            state.markHealthCheck();
            return healthPage.respond(incoming);
        }
        if (queryProcessor.accepts(incoming)) {
            return queryProcessor.process(incoming, peer.serverPort(), state, body);
        }
        if (minioAdminProcessor.accepts(incoming)) {
            return minioAdminProcessor.process(incoming, peer.serverPort(), state, body);
        }
        return s3Processor.process(incoming, state, body);
    }

    private void fail(Exchange exchange, HttpRequestState state, ResponseWriter writer, Exception failure) {
        S3ErrorException error = ExceptionConverter.toS3(failure, state.id(), stopping.getAsBoolean());
        state.setError(error.code().code(), error);
        if (error.getCause() instanceof ClientDisconnectedException) {
            state.markClientDisconnected();
        } else if (exchange.hasBegun()) {
            state.markAborted(error.code());
        }
        if (exchange.hasBegun()) {
            // A part of the response has been sent. The client can only detect the truncation by an abort.
            exchange.abort(true);
        } else {
            S3Response response = errorResponse(error, exchange, state);
            state.setResponse(response);
            writer.writeError(response);
        }
    }

    private S3Response errorResponse(S3ErrorException error, Exchange exchange, HttpRequestState state) {
        S3Response response = S3Response.status(error.code().status());
        for (var header : error.headers().entrySet()) {
            response = response.header(header.getKey(), header.getValue());
        }
        if (error.code() == S3ErrorCode.NOT_MODIFIED) {
            return response;
        }
        ErrorResponseXml document =
                new ErrorResponseXml(error, exchange.request().path(), state.id(), ids.hostId());
        return response.xml(state.isOfS3Control() ? document::writeForS3ControlTo : document::writeTo);
    }
}
