package dev.anvil.gateway.protocol.grpc;

import static dev.anvil.runtime.failure.RequestArguments.read;

import dev.anvil.api.v1.AuthServiceGrpc;
import dev.anvil.gateway.backend.cache.CredentialLookup;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.protocol.http.ClientAddressResolver;
import dev.anvil.gateway.security.admission.GrpcCallMemoryLimiter;
import dev.anvil.gateway.security.admission.UserRateLimiter;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.model.AdminRole;
import dev.anvil.model.ShortPolicy;
import dev.anvil.policy.ConditionContext;
import dev.anvil.runtime.failure.GrpcStatusConverter;
import dev.anvil.runtime.failure.ServiceFailure;
import dev.anvil.s3.error.S3ErrorException;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusException;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;
import org.springframework.grpc.server.GlobalServerInterceptor;
import org.springframework.stereotype.Component;

/** Verifies the access token of every public call, except for the one that requests a token. */
@Component
@GlobalServerInterceptor
@Order(10)
final class BearerInterceptor implements ServerInterceptor {
    static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
    private static final String SCHEME = "Bearer ";
    private static final String GET_TOKEN =
            AuthServiceGrpc.getGetAccessTokenMethod().getFullMethodName();

    private final AccessTokenCodec tokens;
    private final CredentialLookup credentials;
    private final AccessKeyResolver keys;
    private final UserRateLimiter rateLimiter;
    private final ClientAddressResolver clients;
    private final InstantSource clock;

    BearerInterceptor(
            AccessTokenCodec tokens,
            CredentialLookup credentials,
            AccessKeyResolver keys,
            UserRateLimiter rateLimiter,
            ClientAddressResolver clients,
            InstantSource clock) {
        this.tokens = tokens;
        this.credentials = credentials;
        this.keys = keys;
        this.rateLimiter = rateLimiter;
        this.clients = clients;
        this.clock = clock;
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        if (!needsToken(call.getMethodDescriptor())) {
            return next.startCall(call, headers);
        }
        try {
            String authorization = headers.get(AUTHORIZATION);
            GrpcCallConditionKeys conditionKeys = GrpcCallConditionKeys.of(call, headers, clients, clock.instant());
            Supplier<ApiCaller> lookUp = authenticate(authorization, conditionKeys);
            ApiCaller caller = lookUp.get();
            if (!rateLimiter.admits(caller.user().id())) {
                throw slowDown("too many requests from this user: try again later");
            }
            if (!GrpcCallMemoryLimiter.tokenVerified()) {
                throw slowDown("too many open calls: try again later");
            }
            AccessLoggingServerCall.setCaller(call, caller);
            if (PublicGrpcServices.isLargeAdminCall(call.getMethodDescriptor())) {
                caller.requireRole(AdminRole.SUPER_ADMIN);
            }
            Supplier<ApiCaller> again = () -> authenticate(authorization, conditionKeys.at(clock.instant()))
                    .get();
            Context context = Context.current()
                    .withValues(ApiCaller.KEY, caller, ApiCaller.LOOK_UP, lookUp, ApiCaller.AGAIN, again);
            return Contexts.interceptCall(context, call, headers, next);
        } catch (ServiceFailure e) {
            StatusException status = GrpcStatusConverter.toStatus(e);
            Metadata trailers = status.getTrailers();
            call.close(status.getStatus(), trailers == null ? new Metadata() : trailers);
            return new ServerCall.Listener<>() {};
        }
    }

    private static boolean needsToken(MethodDescriptor<?, ?> method) {
        String name = method.getFullMethodName();
        return !name.equals(GET_TOKEN) && PublicGrpcServices.PREFIXES.stream().anyMatch(name::startsWith);
    }

    /** Verifies the token. The result looks up its owner, and fails if that was deleted or disabled. */
    private Supplier<ApiCaller> authenticate(@Nullable String authorization, ConditionContext conditionKeys) {
        if (authorization == null || !authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
            throw invalidToken("send the access token as 'authorization: Bearer <token>'");
        }
        AccessTokenCodec.Claims claims =
                tokens.verify(authorization.substring(SCHEME.length()).strip());
        List<ShortPolicy> scopes = claims.scopes().stream()
                .map(scope -> read(scope, ShortPolicy::parse))
                .toList();
        return () -> claims.session().isEmpty()
                ? userCaller(claims, scopes, conditionKeys)
                : sessionCaller(claims, scopes, conditionKeys);
    }

    private ApiCaller userCaller(
            AccessTokenCodec.Claims claims, List<ShortPolicy> scopes, ConditionContext conditionKeys) {
        return credentials
                .find(claims.sub())
                .filter(Credential::enabled)
                .filter(credential -> claims.user().equals(credential.user().toString()))
                .flatMap(credential -> credential.secrets().stream()
                        .filter(secret -> tokens.matchesSecret(claims, secret))
                        .findFirst()
                        .map(secret -> new ApiCaller(credential, secret, scopes, keys, conditionKeys)))
                .orElseThrow(() -> invalidToken(
                        "the user of this access token was deleted or disabled, or its secret was replaced"));
    }

    private ApiCaller sessionCaller(
            AccessTokenCodec.Claims claims, List<ShortPolicy> scopes, ConditionContext conditionKeys) {
        try {
            return ApiCaller.ofSession(
                    keys.find(claims.sub(), claims.session()).owner(), claims.sub(), scopes, keys, conditionKeys);
        } catch (S3ErrorException e) {
            throw invalidToken("the session has ended: " + e.text());
        }
    }

    private static ServiceFailure slowDown(String message) {
        return new ServiceFailure(ServiceFailure.Kind.EXHAUSTED, "SLOW_DOWN", message);
    }

    private static ServiceFailure invalidToken(String message) {
        return new ServiceFailure(ServiceFailure.Kind.UNAUTHENTICATED, "INVALID_TOKEN", message);
    }
}
