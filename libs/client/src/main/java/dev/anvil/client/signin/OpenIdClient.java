package dev.anvil.client.signin;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.anvil.client.ClientFailure;
import dev.anvil.model.crypto.Hashes;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * A client of an OpenID Connect provider. People sign in with a browser that is redirected back (authorization code),
 * or with a browser on another device (RFC 8628), both with PKCE (RFC 7636).
 */
public final class OpenIdClient implements AutoCloseable {
    private static final int RANDOM_BYTES = 32;
    private static final String DEVICE_GRANT = "urn:ietf:params:oauth:grant-type:device_code";

    private final SignInProvider provider;
    private final SignInHttpClient web;
    private final SecureRandom random = new SecureRandom();
    private final JsonObject configuration;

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
        URI discovery = parseUrl(base + ".well-known/openid-configuration");
        SignInHttpClient.Response response = web.get(discovery);
        this.configuration = response.json();
        if (response.status() != 200 || !provider.issuer().equals(text(configuration, "issuer"))) {
            throw new ClientFailure(discovery + " does not describe the OpenID Connect provider " + provider.issuer()
                    + " (status " + response.status() + ")");
        }
    }

    public BrowserSignIn begin(URI redirect) {
        String state = random();
        String verifier = random();
        Map<String, String> query = new LinkedHashMap<>();
        query.put("response_type", "code");
        query.put("client_id", provider.clientId());
        query.put("redirect_uri", redirect.toString());
        query.put("scope", provider.scopes());
        query.put("state", state);
        addChallenge(query, verifier);
        String page = endpoint("authorization_endpoint").toString();
        URI url = URI.create(page + (page.contains("?") ? "&" : "?") + SignInHttpClient.encode(query));
        return new BrowserSignIn(url, redirect, state, verifier);
    }

    /** Redeems the code of the redirected request. */
    public SignInTokens redeem(BrowserSignIn signIn, String code) {
        return tokens(requestTokens(Map.of(
                "grant_type",
                "authorization_code",
                "code",
                code,
                "redirect_uri",
                signIn.redirect().toString(),
                "code_verifier",
                signIn.verifier())));
    }

    /** Returns new tokens without the person, as long as the provider permits it. */
    public SignInTokens refresh(String refreshToken) {
        SignInTokens renewed =
                tokens(requestTokens(Map.of("grant_type", "refresh_token", "refresh_token", refreshToken)));
        // The provider may keep the refresh token.
        return renewed.refreshToken().isEmpty() ? new SignInTokens(renewed.idToken(), refreshToken) : renewed;
    }

    public boolean supportsDevices() {
        return configuration.has("device_authorization_endpoint");
    }

    public DeviceSignIn beginDeviceSignIn() {
        String verifier = random();
        Map<String, String> form = new LinkedHashMap<>(clientParameters());
        form.put("scope", provider.scopes());
        addChallenge(form, verifier);
        SignInHttpClient.Response response = web.post(endpoint("device_authorization_endpoint"), form);
        if (response.status() != 200) {
            throw refused(response.json());
        }
        JsonObject body = response.json();
        String page = text(body, "verification_uri_complete");
        return new DeviceSignIn(
                text(body, "user_code"),
                page.isEmpty() ? text(body, "verification_uri") : page,
                text(body, "device_code"),
                verifier,
                seconds(body, "interval", 5),
                seconds(body, "expires_in", 600));
    }

    public DevicePoll poll(DeviceSignIn signIn) {
        SignInHttpClient.Response response = requestTokens(Map.of(
                "grant_type", DEVICE_GRANT, "device_code", signIn.deviceCode(), "code_verifier", signIn.verifier()));
        return switch (text(response.json(), "error")) {
            case "authorization_pending" -> new DevicePoll(Optional.empty(), false);
            case "slow_down" -> new DevicePoll(Optional.empty(), true);
            default -> new DevicePoll(Optional.of(tokens(response)), false);
        };
    }

    private SignInHttpClient.Response requestTokens(Map<String, String> grant) {
        Map<String, String> form = new LinkedHashMap<>(clientParameters());
        form.putAll(grant);
        return web.post(endpoint("token_endpoint"), form);
    }

    private Map<String, String> clientParameters() {
        return provider.clientSecret().isEmpty()
                ? Map.of("client_id", provider.clientId())
                : Map.of("client_id", provider.clientId(), "client_secret", provider.clientSecret());
    }

    private SignInTokens tokens(SignInHttpClient.Response response) {
        JsonObject body = response.json();
        if (response.status() != 200) {
            throw refused(body);
        }
        String idToken = text(body, "id_token");
        if (idToken.isEmpty()) {
            throw new ClientFailure(provider.name() + " has sent no id token: the scopes must contain openid, not '"
                    + provider.scopes() + "'");
        }
        return new SignInTokens(idToken, text(body, "refresh_token"));
    }

    private ClientFailure refused(JsonObject error) {
        String description = text(error, "error_description");
        return new ClientFailure(provider.name() + " has refused the sign-in: " + text(error, "error")
                + (description.isEmpty() ? "" : " (" + description + ")"));
    }

    private URI endpoint(String name) {
        String url = text(configuration, name);
        if (url.isEmpty()) {
            throw new ClientFailure(provider.name() + " has no " + name.replace('_', ' '));
        }
        return parseUrl(url);
    }

    private static URI parseUrl(String url) {
        try {
            URI parsed = URI.create(url);
            if (parsed.getHost() != null && ("https".equals(parsed.getScheme()) || "http".equals(parsed.getScheme()))) {
                return parsed;
            }
        } catch (IllegalArgumentException e) {
            throw new ClientFailure("'" + url + "' is not a URL", e);
        }
        throw new ClientFailure("'" + url + "' is not a URL with https");
    }

    private static String text(JsonObject object, String name) {
        JsonElement value = object.get(name);
        return value != null && value.isJsonPrimitive() ? value.getAsString() : "";
    }

    private static Duration seconds(JsonObject object, String name, int fallback) {
        String value = text(object, name);
        return Duration.ofSeconds(value.matches("[0-9]{1,5}") ? Integer.parseInt(value) : fallback);
    }

    private String random() {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static void addChallenge(Map<String, String> parameters, String verifier) {
        parameters.put("code_challenge", challenge(verifier));
        parameters.put("code_challenge_method", "S256");
    }

    public static String challenge(String verifier) {
        byte[] hash = Hashes.digest("SHA-256").digest(verifier.getBytes(StandardCharsets.US_ASCII));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
    }

    @Override
    public void close() {
        web.close();
    }
}
