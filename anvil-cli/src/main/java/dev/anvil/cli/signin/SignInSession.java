package dev.anvil.cli.signin;

import dev.anvil.client.CaFile;
import dev.anvil.client.signin.OpenIdClient;
import dev.anvil.client.signin.SignInProvider;
import dev.anvil.client.signin.SignInTokens;
import dev.anvil.client.signin.StsClient;
import dev.anvil.client.signin.TemporaryCredentials;
import dev.anvil.datafolder.EnvFile;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.model.CommandFailure;
import java.net.URI;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The session of a person in a profile: credentials that expire, and what is needed to renew them.
 *
 * @param endpoint the gateway for the commands of {@code anvil}
 * @param sts the URL of STS, which is that of S3
 * @param role the requested role; empty if the gateway chooses it
 */
public record SignInSession(
        String endpoint,
        URI sts,
        @Nullable Path caFile,
        SignInProvider provider,
        String role,
        Duration duration,
        String refreshToken,
        TemporaryCredentials credentials) {
    private static final String EXPIRES = "ANVIL_SESSION_EXPIRES";
    private static final String ARN = "ANVIL_SESSION_ARN";
    private static final String DURATION = "ANVIL_SESSION_DURATION";
    private static final String PROVIDER = "ANVIL_SIGN_IN_PROVIDER";
    private static final String ISSUER = "ANVIL_SIGN_IN_ISSUER";
    private static final String CLIENT_ID = "ANVIL_SIGN_IN_CLIENT_ID";
    private static final String CLIENT_SECRET = "ANVIL_SIGN_IN_CLIENT_SECRET";
    private static final String SCOPES = "ANVIL_SIGN_IN_SCOPES";
    private static final String ROLE = "ANVIL_SIGN_IN_ROLE";
    private static final String REFRESH_TOKEN = "ANVIL_SIGN_IN_REFRESH_TOKEN";

    /** Sessions are renewed before they expire, because clients continue to use the credentials for a while. */
    private static final Duration RENEWAL_MARGIN = Duration.ofMinutes(5);

    /** Returns the session of a profile, or nothing if its credentials are permanent. */
    public static Optional<SignInSession> of(EnvFile profile) {
        if (profile.get(EXPIRES).isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new SignInSession(
                    value(profile, InstanceVariables.ENDPOINT),
                    URI.create(value(profile, InstanceVariables.S3_ENDPOINT)),
                    profile.get(InstanceVariables.CA_FILE).map(Path::of).orElse(null),
                    new SignInProvider(
                            value(profile, PROVIDER),
                            value(profile, ISSUER),
                            value(profile, CLIENT_ID),
                            value(profile, CLIENT_SECRET),
                            value(profile, SCOPES)),
                    value(profile, ROLE),
                    Duration.parse(value(profile, DURATION)),
                    value(profile, REFRESH_TOKEN),
                    new TemporaryCredentials(
                            value(profile, InstanceVariables.ACCESS_KEY_ID),
                            value(profile, InstanceVariables.SECRET_ACCESS_KEY),
                            value(profile, InstanceVariables.SESSION_TOKEN),
                            Instant.parse(value(profile, EXPIRES)),
                            value(profile, ARN))));
        } catch (DateTimeException | IllegalArgumentException e) {
            throw new CommandFailure("the profile is damaged: sign in again with `anvil login`", e);
        }
    }

    private static String value(EnvFile profile, String name) {
        return profile.get(name).orElse("");
    }

    public EnvFile toProfile() {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put(InstanceVariables.ENDPOINT, endpoint);
        lines.put(InstanceVariables.S3_ENDPOINT, sts.toString());
        if (caFile != null) {
            lines.put(InstanceVariables.CA_FILE, caFile.toString());
        }
        lines.put(InstanceVariables.ACCESS_KEY_ID, credentials.accessKeyId());
        lines.put(InstanceVariables.SECRET_ACCESS_KEY, credentials.secretAccessKey());
        lines.put(InstanceVariables.SESSION_TOKEN, credentials.sessionToken());
        lines.put(EXPIRES, credentials.expires().toString());
        lines.put(ARN, credentials.sessionArn());
        lines.put(DURATION, duration.toString());
        lines.put(PROVIDER, provider.name());
        lines.put(ISSUER, provider.issuer());
        lines.put(CLIENT_ID, provider.clientId());
        lines.put(CLIENT_SECRET, provider.clientSecret());
        lines.put(SCOPES, provider.scopes());
        lines.put(ROLE, role);
        lines.put(REFRESH_TOKEN, refreshToken);
        return new EnvFile(lines);
    }

    public boolean expiresSoon(Instant now) {
        return !credentials.expires().isAfter(now.plus(RENEWAL_MARGIN));
    }

    /** Returns a session with new credentials. Uses the refresh token, so the person need not sign in again. */
    public SignInSession renew() {
        if (refreshToken.isEmpty()) {
            throw new CommandFailure("the session has expired: sign in again with `anvil login`");
        }
        SignInTokens tokens;
        try (OpenIdClient client = new OpenIdClient(provider, CaFile.context(null))) {
            tokens = client.refresh(refreshToken);
        } catch (CommandFailure e) {
            throw new CommandFailure(
                    "the session cannot be renewed: " + e.getMessage() + ". Sign in again with `anvil login`", e);
        }
        return open(endpoint, sts, caFile, provider, role, duration, tokens);
    }

    /** Exchanges the tokens for credentials. */
    public static SignInSession open(
            String endpoint,
            URI sts,
            @Nullable Path caFile,
            SignInProvider provider,
            String role,
            Duration duration,
            SignInTokens tokens) {
        CaFile trusted = caFile == null ? null : new CaFile(caFile);
        try (StsClient client = new StsClient(sts, CaFile.context(trusted))) {
            TemporaryCredentials credentials = client.assumeRole(tokens, role, duration);
            return new SignInSession(
                    endpoint, sts, caFile, provider, role, duration, tokens.refreshToken(), credentials);
        }
    }

    /** Contains no secret. */
    @Override
    public String toString() {
        return provider + ": " + credentials;
    }
}
