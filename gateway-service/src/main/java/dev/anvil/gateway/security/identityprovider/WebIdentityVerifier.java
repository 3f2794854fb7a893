package dev.anvil.gateway.security.identityprovider;

import static dev.anvil.gateway.security.identityprovider.InvalidWebIdentityException.Code.EXPIRED_TOKEN;
import static dev.anvil.gateway.security.identityprovider.InvalidWebIdentityException.Code.INVALID_TOKEN;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the tokens of OpenID Connect providers. The checks that need neither the catalogue nor the provider come
 * first, because callers have no credentials.
 */
public final class WebIdentityVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(WebIdentityVerifier.class);

    /** The limit of AWS. */
    static final int MAX_CHARACTERS = 20_000;

    /** The tolerated difference between the clocks of the provider and of this process. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /** Only asymmetric algorithms: otherwise an attacker could use a provider's public key as the secret of an HMAC. */
    static final Set<JWSAlgorithm> ALGORITHMS = Set.of(
            JWSAlgorithm.RS256,
            JWSAlgorithm.RS384,
            JWSAlgorithm.RS512,
            JWSAlgorithm.PS256,
            JWSAlgorithm.PS384,
            JWSAlgorithm.PS512,
            JWSAlgorithm.ES256,
            JWSAlgorithm.ES384,
            JWSAlgorithm.ES512);

    private final AccountOidcProviderSource providers;
    private final TokenSignatureVerifier signatureVerifier;
    private final boolean anyAudience;
    private final InstantSource clock;

    /** @param anyAudience whether providers without client ids accept tokens for any audience */
    WebIdentityVerifier(
            AccountOidcProviderSource providers,
            TokenSignatureVerifier signatureVerifier,
            boolean anyAudience,
            InstantSource clock) {
        this.providers = providers;
        this.signatureVerifier = signatureVerifier;
        this.anyAudience = anyAudience;
        this.clock = clock;
    }

    /**
     * Verifies a token and returns the identity in it.
     *
     * @param account the id of the account that owns the role
     * @throws InvalidWebIdentityException also if the account has no provider for the token's issuer
     */
    public WebIdentity verify(String account, String token) throws InvalidWebIdentityException {
        try {
            return verifyToken(account, token);
        } catch (InvalidWebIdentityException e) {
            LOG.info(
                    "Web identity refused for account {}: {}: {}",
                    account,
                    e.code().text(),
                    e.getMessage());
            throw e;
        }
    }

    private WebIdentity verifyToken(String account, String token) throws InvalidWebIdentityException {
        SignedJWT jwt = parse(token);
        JWTClaimsSet claims = claims(jwt);
        String issuer = claims.getIssuer();
        if (issuer == null || !IssuerUrlValidator.isValid(issuer)) {
            throw new InvalidWebIdentityException(INVALID_TOKEN, "The token has no valid issuer");
        }
        if (claims.getSubject() == null || claims.getSubject().isEmpty()) {
            throw new InvalidWebIdentityException(INVALID_TOKEN, "The token has no subject");
        }
        verifyTimes(claims);
        String arn = "arn:aws:iam::" + account + ":oidc-provider/" + WebIdentity.withoutScheme(issuer);
        AccountOidcProvider provider = providers
                .find(arn)
                .filter(found -> found.issuer().equals(issuer))
                .orElseThrow(() -> new InvalidWebIdentityException(
                        INVALID_TOKEN, "The account has no OpenID Connect provider for the issuer " + issuer));
        WebIdentity identity = TokenClaimsConverter.identity(provider, claims);
        verifyAudience(provider, identity);
        signatureVerifier.verifySignature(account, issuer, jwt);
        return identity;
    }

    private static SignedJWT parse(String token) throws InvalidWebIdentityException {
        if (token.length() > MAX_CHARACTERS) {
            throw new InvalidWebIdentityException(
                    INVALID_TOKEN, "The token is longer than " + MAX_CHARACTERS + " characters");
        }
        try {
            SignedJWT jwt = JoseParser.token(token);
            if (!ALGORITHMS.contains(jwt.getHeader().getAlgorithm())) {
                throw new InvalidWebIdentityException(
                        INVALID_TOKEN, "The token is not signed by RSA or ECDSA, the supported algorithms");
            }
            return jwt;
        } catch (ParseException _) {
            throw new InvalidWebIdentityException(INVALID_TOKEN, "The token is not a signed JSON Web Token");
        }
    }

    private static JWTClaimsSet claims(SignedJWT jwt) throws InvalidWebIdentityException {
        try {
            return JoseParser.claims(jwt);
        } catch (ParseException _) {
            throw new InvalidWebIdentityException(INVALID_TOKEN, "The token has invalid claims");
        }
    }

    private void verifyTimes(JWTClaimsSet claims) throws InvalidWebIdentityException {
        Instant now = clock.instant();
        Date expires = claims.getExpirationTime();
        if (expires == null) {
            throw new InvalidWebIdentityException(INVALID_TOKEN, "The token has no expiry time");
        }
        if (!now.minus(CLOCK_SKEW).isBefore(expires.toInstant())) {
            throw new InvalidWebIdentityException(EXPIRED_TOKEN, "The token expired at " + expires.toInstant());
        }
        if (isAfter(claims.getNotBeforeTime(), now) || isAfter(claims.getIssueTime(), now)) {
            throw new InvalidWebIdentityException(
                    INVALID_TOKEN, "The token is not valid yet: compare the clocks of its issuer and of this server");
        }
    }

    private static boolean isAfter(@Nullable Date time, Instant now) {
        return time != null && time.toInstant().isAfter(now.plus(CLOCK_SKEW));
    }

    /** As in AWS, the token must be issued either to a client of the provider, or for one. */
    private void verifyAudience(AccountOidcProvider provider, WebIdentity identity) throws InvalidWebIdentityException {
        List<String> accepted = provider.clientIds();
        if (anyAudience && accepted.isEmpty()) {
            return;
        }
        String authorizedParty = identity.authorizedParty();
        if (identity.audiences().stream().noneMatch(accepted::contains)
                && (authorizedParty == null || !accepted.contains(authorizedParty))) {
            throw new InvalidWebIdentityException(
                    INVALID_TOKEN, "The audience of the token is not among the client ids of " + provider.arn());
        }
    }
}
