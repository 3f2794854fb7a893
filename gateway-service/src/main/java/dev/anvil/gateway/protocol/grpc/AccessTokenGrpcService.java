package dev.anvil.gateway.protocol.grpc;

import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.api.v1.AuthServiceGrpc.AuthServiceImplBase;
import dev.anvil.api.v1.GetAccessTokenRequest;
import dev.anvil.api.v1.GetAccessTokenResponse;
import dev.anvil.api.v1.GetIdentityRequest;
import dev.anvil.api.v1.GetIdentityResponse;
import dev.anvil.api.v1.ListAllowedActionsRequest;
import dev.anvil.api.v1.ListAllowedActionsResponse;
import dev.anvil.gateway.backend.cache.CredentialLookup;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.model.ShortPolicy;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.signature.AccessKey;
import io.grpc.stub.StreamObserver;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import org.springframework.grpc.server.service.GrpcService;

/** Issues access tokens for client ids and secrets, and tells callers what they may do. */
@GrpcService
final class AccessTokenGrpcService extends AuthServiceImplBase {
    private static final int MAX_SCOPES = 100;
    private static final int MAX_SCOPE_CHARACTERS = 1_250;
    private static final int MAX_ACTIONS = 200;

    private final AccessTokenCodec tokens;
    private final CredentialLookup credentials;
    private final AccessKeyResolver keys;

    AccessTokenGrpcService(AccessTokenCodec tokens, CredentialLookup credentials, AccessKeyResolver keys) {
        this.tokens = tokens;
        this.credentials = credentials;
        this.keys = keys;
    }

    @Override
    public void getAccessToken(GetAccessTokenRequest request, StreamObserver<GetAccessTokenResponse> observer) {
        GrpcResponses.respond(observer, () -> issueToken(request));
    }

    @Override
    public void listAllowedActions(
            ListAllowedActionsRequest request, StreamObserver<ListAllowedActionsResponse> observer) {
        GrpcResponses.respond(observer, () -> allowedActions(ApiCaller.current(), request));
    }

    @Override
    public void getIdentity(GetIdentityRequest request, StreamObserver<GetIdentityResponse> observer) {
        GrpcResponses.respond(
                observer,
                () -> GetIdentityResponse.newBuilder()
                        .setName(ApiCaller.current().user().name())
                        .setTenant(ApiCaller.current().user().tenant().name().toString())
                        .build());
    }

    private static ListAllowedActionsResponse allowedActions(ApiCaller caller, ListAllowedActionsRequest request) {
        if (request.getActionsCount() > MAX_ACTIONS) {
            throw ServiceFailure.invalid("a request has at most " + MAX_ACTIONS + " actions");
        }
        return ListAllowedActionsResponse.newBuilder()
                .addAllAllowed(request.getActionsList().stream()
                        .filter(action -> caller.allows(action, request.getResource()))
                        .toList())
                .build();
    }

    private GetAccessTokenResponse issueToken(GetAccessTokenRequest request) {
        List<String> scopes = request.getScopesList();
        if (scopes.size() > MAX_SCOPES || scopes.stream().anyMatch(scope -> scope.length() > MAX_SCOPE_CHARACTERS)) {
            throw ServiceFailure.invalid(
                    "a token has at most " + MAX_SCOPES + " scopes of at most " + MAX_SCOPE_CHARACTERS + " characters");
        }
        scopes.forEach(scope -> read(scope, ShortPolicy::parse));
        String session = request.getSessionToken();
        Optional<AccessKey<String>> key = find(request.getClientId(), session)
                .filter(found ->
                        found.secrets().stream().anyMatch(secret -> isSame(secret, request.getClientSecret())));
        if (key.isEmpty()) {
            // The response does not reveal which of the values is wrong.
            throw new ServiceFailure(
                    ServiceFailure.Kind.UNAUTHENTICATED,
                    "INVALID_CLIENT",
                    session.isEmpty()
                            ? "the client id or the client secret is wrong"
                            : "the temporary credentials are wrong or have expired");
        }
        return GetAccessTokenResponse.newBuilder()
                .setAccessToken(tokens.issue(
                        request.getClientId(),
                        key.get().owner(),
                        session.isEmpty() ? request.getClientSecret() : "",
                        scopes,
                        session))
                .setExpiresIn(AccessTokenCodec.LIFETIME.toSeconds())
                .build();
    }

    /** Returns the access key with the id of its user. */
    private Optional<AccessKey<String>> find(String clientId, String session) {
        if (session.isEmpty()) {
            return credentials
                    .find(clientId)
                    .filter(Credential::enabled)
                    .map(found -> new AccessKey<>(found.secrets(), found.user().toString()));
        }
        try {
            return Optional.of(new AccessKey<>(keys.find(clientId, session).secrets(), ""));
        } catch (S3ErrorException _) {
            return Optional.empty();
        }
    }

    private static boolean isSame(String expected, String actual) {
        return MessageDigest.isEqual(
                expected.getBytes(StandardCharsets.UTF_8), actual.getBytes(StandardCharsets.UTF_8));
    }
}
