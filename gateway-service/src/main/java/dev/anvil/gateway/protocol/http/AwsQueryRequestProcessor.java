package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.backend.cache.CredentialLookup;
import dev.anvil.gateway.operation.body.HttpRequestBody;
import dev.anvil.gateway.protocol.http.server.ListenAddresses;
import dev.anvil.gateway.protocol.iam.AdministratorIamExecutor;
import dev.anvil.gateway.protocol.query.AwsQueryApi;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.xml.XmlWriter;
import dev.anvil.signature.Authenticator;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/** Processes requests to AWS APIs with the query protocol, such as IAM and STS, on the port of S3. */
@Component
final class AwsQueryRequestProcessor {
    private static final int MAX_PARAMETERS = 500;
    private static final String FORM_TYPE = "application/x-www-form-urlencoded";

    private final List<AwsQueryApi> apis;
    private final ApiAuthenticator authenticator;
    private final TargetResolver targets;
    private final ListenAddresses addresses;
    private final CredentialLookup credentials;
    private final InstantSource clock;
    private final BooleanSupplier stopping;

    AwsQueryRequestProcessor(
            List<AwsQueryApi> apis,
            ApiAuthenticator authenticator,
            TargetResolver targets,
            ListenAddresses addresses,
            CredentialLookup credentials,
            InstantSource clock,
            BooleanSupplier stopping) {
        this.apis = List.copyOf(apis);
        this.authenticator = authenticator;
        this.targets = targets;
        this.addresses = addresses;
        this.credentials = credentials;
        this.clock = clock;
        this.stopping = stopping;
    }

    /**
     * Returns whether the request is for a query API. A signed request names the service in its signature; S3 has no
     * unsigned request of this form.
     */
    boolean accepts(IncomingRequest incoming) {
        if (!incoming.method().equals("POST") || !incoming.rawPath().equals("/")) {
            return false;
        }
        return incoming.isSigned()
                ? signedApi(incoming).isPresent()
                : incoming.parameters().all().isEmpty()
                        && incoming.headers().first("content-type").orElse("").startsWith(FORM_TYPE)
                        && !targets.hasBucket(incoming.origin().host());
    }

    S3Response process(IncomingRequest incoming, int port, HttpRequestState state, HttpRequestBody.Source source) {
        String namespace = signedApi(incoming).map(AwsQueryApi::namespace).orElse("");
        try {
            AwsQueryRequest request = readRequest(incoming, state, source);
            AwsQueryApi api = signedApi(incoming)
                    .or(() -> apis.stream()
                            .filter(candidate -> candidate.unsignedActions().contains(request.action()))
                            .findFirst())
                    .orElseThrow(() -> new AwsQueryException(
                            403, "MissingAuthenticationToken", "The request must contain a valid signature."));
            namespace = api.namespace();
            if (!api.actions().contains(request.action())) {
                throw new AwsQueryException(
                        400, "InvalidAction", "Could not find operation " + request.action() + " of " + api.service());
            }
            state.setOperation(request.action());
            if (!addresses.offersAdministrationOn(port) && isAdministration(api, request)) {
                throw AwsQueryException.accessDenied("This port does not offer administration. A super-admin can call "
                        + request.action() + " only at ANVIL_ADMIN_BIND_ADDR.");
            }
            Consumer<XmlWriter> result = api.execute(request);
            return S3Response.ok().xml(xml -> writeResult(xml, request, api.namespace(), result));
        } catch (AwsQueryException e) {
            return errorResponse(e, namespace, state);
        } catch (RuntimeException e) {
            S3ErrorException error = ExceptionConverter.toS3(e, state.id(), stopping.getAsBoolean());
            return errorResponse(AwsQueryException.of(error), namespace, state);
        }
    }

    /** Tenants manage their own users on every port, but a super-admin can also change other administrators. */
    private boolean isAdministration(AwsQueryApi api, AwsQueryRequest request) {
        return api.service().equals("iam")
                && AdministratorIamExecutor.isChange(request.action())
                && request.caller() instanceof Caller.User user
                && user.isSuperAdmin(credentials);
    }

    private AwsQueryRequest readRequest(
            IncomingRequest incoming, HttpRequestState state, HttpRequestBody.Source source) {
        ApiAuthenticator.SignedBody form = authenticator.read(incoming, state, source);
        Map<String, String> parameters = parseForm(form.content());
        parameters.remove("Version");
        String action = parameters.remove("Action");
        if (action == null) {
            throw new AwsQueryException(400, "MissingAction", "The request must contain the parameter Action.");
        }
        return new AwsQueryRequest(state.id(), clock.instant(), incoming.origin(), form.caller(), action, parameters);
    }

    private static Map<String, String> parseForm(byte[] form) {
        int pairs = 1;
        for (byte b : form) {
            pairs += b == '&' ? 1 : 0;
        }
        if (pairs > MAX_PARAMETERS) {
            throw AwsQueryException.validation("The request has more than " + MAX_PARAMETERS + " parameters.");
        }
        Map<String, String> parameters = new HashMap<>();
        for (QueryParameters.Parameter pair :
                QueryParameters.parse(new String(form, StandardCharsets.UTF_8)).all()) {
            if (parameters.put(pair.name(), pair.value()) != null) {
                throw AwsQueryException.validation("The request has more than one parameter " + pair.name() + ".");
            }
        }
        return parameters;
    }

    private Optional<AwsQueryApi> signedApi(IncomingRequest incoming) {
        String service = Authenticator.signedService(incoming.headers());
        return apis.stream().filter(api -> api.service().equals(service)).findFirst();
    }

    private static void writeResult(
            XmlWriter xml, AwsQueryRequest request, String namespace, Consumer<XmlWriter> result) {
        xml.openWith(request.action() + "Response", "xmlns", namespace);
        xml.open(request.action() + "Result");
        result.accept(xml);
        xml.close();
        xml.open("ResponseMetadata").element("RequestId", request.requestId()).close();
        xml.close();
    }

    private static S3Response errorResponse(AwsQueryException error, String namespace, HttpRequestState state) {
        state.setError(error.code(), error);
        return S3Response.status(error.status())
                .xml(xml -> xml.openWith("ErrorResponse", "xmlns", namespace)
                        .open("Error")
                        .element("Type", error.type())
                        .element("Code", error.code())
                        .element("Message", error.text())
                        .close()
                        .element("RequestId", state.id())
                        .close());
    }
}
