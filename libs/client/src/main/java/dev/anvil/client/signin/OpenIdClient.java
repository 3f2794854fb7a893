package dev.anvil.client.signin;

import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.AuthorizationRequest;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.as.AuthorizationServerEndpointMetadata;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationGrantError;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationRequest;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationResponse;
import com.nimbusds.oauth2.sdk.device.DeviceCode;
import com.nimbusds.oauth2.sdk.device.DeviceCodeGrant;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import dev.anvil.model.CommandFailure;
import dev.anvil.model.io.LocalAddresses;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A client of an OpenID Connect provider. People sign in with a browser that is redirected back (authorization code),
 * or with a browser on another device (RFC 8628), both with PKCE (RFC 7636).
 */
public final class OpenIdClient implements AutoCloseable {
    private final SignInProvider provider;
    private final SignInHttpClient web;
    private final AuthorizationServerEndpointMetadata endpoints;

    private interface ResponseParser<T> {
        T parse(HTTPResponse response) throws ParseException;
    }

    /**
     * A sign-in that has begun.
     *
     * @param url the page of the provider to open in the browser
     * @param state must be equal to the parameter {@code state} of the redirected request
     * @param verifier proves that the same client redeems the code
     */
    public record BrowserSignIn(URI url, URI redirect, String state, String verifier) {
        public boolean hasState(String received) {
            return MessageDigest.isEqual(
                    state.getBytes(StandardCharsets.UTF_8), received.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** A sign-in for which the person enters a code in a browser on any device. */
    public record DeviceSignIn(
            String userCode, String page, String deviceCode, String verifier, Duration interval, Duration lifetime) {}

    /**
     * The answer to a question for tokens.
     *
     * @param tokens missing while the person has not confirmed the code
     * @param tooFast the provider wants to be asked less often
     */
    public record DevicePoll(Optional<SignInTokens> tokens, boolean tooFast) {}

    /** Reads the configuration of the provider. */
    public OpenIdClient(SignInProvider provider, SSLContext tls) {
        this.provider = provider;
        this.web = new SignInHttpClient(tls);
        String base = provider.issuer().endsWith("/") ? provider.issuer() : provider.issuer() + "/";
        URI discovery = webUrl(base + ".well-known/openid-configuration");
        this.endpoints = send(new HTTPRequest(HTTPRequest.Method.GET, discovery), response -> {
            response.ensureStatusCode(HTTPResponse.SC_OK);
            if (!provider.issuer().equals(response.getBodyAsJSONObject().get("issuer"))) {
                throw new ParseException("it names another issuer");
            }
            return AuthorizationServerEndpointMetadata.parse(response.getBodyAsJSONObject());
        });
    }

    public BrowserSignIn begin(URI redirect) {
        State state = new State();
        CodeVerifier verifier = new CodeVerifier();
        URI url = new AuthorizationRequest.Builder(ResponseType.CODE, clientId())
                .endpointURI(endpoint("authorization", endpoints.getAuthorizationEndpointURI()))
                .redirectionURI(redirect)
                .scope(Scope.parse(provider.scopes()))
                .state(state)
                .codeChallenge(verifier, CodeChallengeMethod.S256)
                .build()
                .toURI();
        return new BrowserSignIn(url, redirect, state.getValue(), verifier.getValue());
    }

    /** Redeems the code of the redirected request. */
    public SignInTokens redeem(BrowserSignIn signIn, String code) {
        AuthorizationGrant grant;
        try {
            grant = new AuthorizationCodeGrant(
                    new AuthorizationCode(code), signIn.redirect(), new CodeVerifier(signIn.verifier()));
        } catch (IllegalArgumentException e) {
            throw new CommandFailure("the browser has sent a malformed code or verifier", e);
        }
        return tokens(send(tokenRequest(grant)), "");
    }

    /** Returns new tokens without the person, as long as the provider permits it. */
    public SignInTokens refresh(String refreshToken) {
        return tokens(send(tokenRequest(new RefreshTokenGrant(new RefreshToken(refreshToken)))), refreshToken);
    }

    public boolean supportsDevices() {
        return endpoints.getDeviceAuthorizationEndpointURI() != null;
    }

    public DeviceSignIn beginDeviceSignIn() {
        CodeVerifier verifier = new CodeVerifier();
        CodeChallenge challenge = CodeChallenge.compute(CodeChallengeMethod.S256, verifier);
        DeviceAuthorizationRequest.Builder request = provider.clientSecret().isEmpty()
                ? new DeviceAuthorizationRequest.Builder(clientId())
                : new DeviceAuthorizationRequest.Builder(clientSecret());
        request.endpointURI(endpoint("device authorization", endpoints.getDeviceAuthorizationEndpointURI()))
                .scope(Scope.parse(provider.scopes()))
                .customParameter("code_challenge", challenge.getValue())
                .customParameter("code_challenge_method", CodeChallengeMethod.S256.getValue());
        var response = send(request.build().toHTTPRequest(), DeviceAuthorizationResponse::parse);
        if (!response.indicatesSuccess()) {
            throw refused(response.toErrorResponse().getErrorObject());
        }
        var codes = response.toSuccessResponse();
        URI page = Objects.requireNonNullElse(codes.getVerificationURIComplete(), codes.getVerificationURI());
        return new DeviceSignIn(
                codes.getUserCode().getValue(),
                page.toString(),
                codes.getDeviceCode().getValue(),
                verifier.getValue(),
                Duration.ofSeconds(codes.getInterval()),
                Duration.ofSeconds(codes.getLifetime()));
    }

    public DevicePoll poll(DeviceSignIn signIn) {
        TokenResponse response = send(tokenRequest(new DeviceCodeGrant(new DeviceCode(signIn.deviceCode())))
                .customParameter("code_verifier", signIn.verifier()));
        ErrorObject error =
                response.indicatesSuccess() ? null : response.toErrorResponse().getErrorObject();
        boolean tooFast = DeviceAuthorizationGrantError.SLOW_DOWN.equals(error);
        boolean pending = tooFast || DeviceAuthorizationGrantError.AUTHORIZATION_PENDING.equals(error);
        return new DevicePoll(pending ? Optional.empty() : Optional.of(tokens(response, "")), tooFast);
    }

    private TokenRequest.Builder tokenRequest(AuthorizationGrant grant) {
        URI url = endpoint("token", endpoints.getTokenEndpointURI());
        return provider.clientSecret().isEmpty()
                ? new TokenRequest.Builder(url, clientId(), grant)
                : new TokenRequest.Builder(url, clientSecret(), grant);
    }

    private ClientID clientId() {
        return new ClientID(provider.clientId());
    }

    private ClientSecretPost clientSecret() {
        return new ClientSecretPost(clientId(), new Secret(provider.clientSecret()));
    }

    private TokenResponse send(TokenRequest.Builder request) {
        return send(request.build().toHTTPRequest(), OIDCTokenResponseParser::parse);
    }

    private <T> T send(HTTPRequest request, ResponseParser<T> parser) {
        if (!LocalAddresses.mayFollow(webUrl(provider.issuer()), request.getURI())) {
            throw new CommandFailure(
                    provider.name() + " refers to a local address or one without TLS: " + request.getURI());
        }
        try {
            return parser.parse(web.send(request));
        } catch (ParseException e) {
            throw new CommandFailure(
                    request.getURI() + " does not answer as the OpenID Connect provider " + provider.issuer() + ": "
                            + e.getMessage(),
                    e);
        }
    }

    /** @param refreshToken stays valid if the provider sends no new one */
    private SignInTokens tokens(TokenResponse response, String refreshToken) {
        if (!response.indicatesSuccess()) {
            throw refused(response.toErrorResponse().getErrorObject());
        }
        OIDCTokens tokens = response.toSuccessResponse().getTokens().toOIDCTokens();
        if (tokens.getIDTokenString() == null) {
            throw new CommandFailure(provider.name() + " has sent no id token: the scopes must contain openid, not '"
                    + provider.scopes() + "'");
        }
        return new SignInTokens(tokens.getIDTokenString(), Objects.toString(tokens.getRefreshToken(), refreshToken));
    }

    private CommandFailure refused(ErrorObject error) {
        return new CommandFailure(provider.name() + " has refused the sign-in: "
                + Objects.toString(error.getCode(), "status " + error.getHTTPStatusCode())
                + (error.getDescription() == null ? "" : " (" + error.getDescription() + ")"));
    }

    private URI endpoint(String name, @Nullable URI url) {
        if (url == null) {
            throw new CommandFailure(provider.name() + " has no " + name + " endpoint");
        }
        return webUrl(url.toString());
    }

    private static URI webUrl(String url) {
        try {
            URI parsed = URI.create(url);
            if (parsed.getHost() != null && ("https".equals(parsed.getScheme()) || "http".equals(parsed.getScheme()))) {
                return parsed;
            }
        } catch (IllegalArgumentException e) {
            throw new CommandFailure("'" + url + "' is not a URL", e);
        }
        throw new CommandFailure("'" + url + "' is not a URL with https");
    }

    @Override
    public void close() {
        web.close();
    }
}
