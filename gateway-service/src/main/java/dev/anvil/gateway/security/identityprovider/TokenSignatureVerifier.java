package dev.anvil.gateway.security.identityprovider;

import static dev.anvil.gateway.security.identityprovider.InvalidWebIdentityException.Code.INVALID_TOKEN;
import static dev.anvil.gateway.security.identityprovider.InvalidWebIdentityException.Code.PROVIDER_UNAVAILABLE;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetBasedJWKSource;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.BadJWSException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Verifies signatures with the current keys of providers. Concurrent requests share one fetch of a provider's keys. A
 * token with an unknown key id or an invalid signature causes another fetch, because the provider may have replaced the
 * key, but at most two within {@code minRefreshInterval}, because the callers have no credentials.
 */
final class TokenSignatureVerifier {
    /**
     * The number of requests that may wait for the providers of an account. Each occupies a permit in
     * {@code Admission}, and any account can have providers that do not
     * answer.
     */
    static final int MAX_PER_ACCOUNT = Math.max(32, 2 * Runtime.getRuntime().availableProcessors());

    private static final int MAX_PROVIDERS = 50;
    private static final Duration KEY_CACHE_DURATION = Duration.ofMinutes(15);
    /** How long cached keys are used while the provider is unavailable. */
    private static final Duration MAX_OUTAGE = Duration.ofHours(1);

    private final IdentityProviderHttpClient http;
    private final Duration minRefreshInterval;
    private final Cache<String, Provider> providers =
            Caffeine.newBuilder().maximumSize(MAX_PROVIDERS).build();

    /** The number of requests that are being verified, by account. */
    private final Map<String, Integer> running = new ConcurrentHashMap<>();

    private record Provider(OidcDiscoveryKeySource keys, DefaultJWTProcessor<SecurityContext> processor) {
        void verify(SignedJWT jwt) throws BadJOSEException, JOSEException {
            Verification verification = new Verification();
            try {
                processor.process(jwt, verification);
            } catch (BadJWSException _) {
                // The provider may have replaced the key and kept its id.
                verification.outdatedKeys = verification.keys;
                processor.process(jwt, verification);
            }
        }
    }

    /** The keys that are used for one token. */
    private static final class Verification implements SecurityContext {
        private @Nullable JWKSet keys;
        private @Nullable JWKSet outdatedKeys;
    }

    /** Reads the keys again if those in the cache are outdated. Concurrent requests share this as well. */
    private record RefreshingKeySource(JWKSetSource<SecurityContext> cache) implements JWKSetSource<SecurityContext> {
        @Override
        public JWKSet getJWKSet(JWKSetCacheRefreshEvaluator refresh, long now, SecurityContext context)
                throws KeySourceException {
            Verification verification = (Verification) context;
            JWKSet outdated = verification.outdatedKeys;
            JWKSet keys = cache.getJWKSet(
                    outdated == null ? refresh : JWKSetCacheRefreshEvaluator.referenceComparison(outdated),
                    now,
                    context);
            verification.keys = keys;
            return keys;
        }

        @Override
        public void close() throws IOException {
            cache.close();
        }
    }

    TokenSignatureVerifier(IdentityProviderHttpClient http, Duration minRefreshInterval) {
        this.http = http;
        this.minRefreshInterval = minRefreshInterval;
    }

    void verifySignature(String account, String issuer, SignedJWT jwt) throws InvalidWebIdentityException {
        try {
            if (running.merge(account, 1, Integer::sum) > MAX_PER_ACCOUNT) {
                throw new InvalidWebIdentityException(
                        PROVIDER_UNAVAILABLE,
                        "Too many requests are waiting for OpenID Connect providers of account " + account
                                + ": try again");
            }
            verifySignature(issuer, jwt);
        } finally {
            running.computeIfPresent(account, (_, count) -> count == 1 ? null : count - 1);
        }
    }

    private void verifySignature(String issuer, SignedJWT jwt) throws InvalidWebIdentityException {
        Provider provider = providers.get(issuer, this::createProvider);
        try {
            provider.verify(jwt);
        } catch (RateLimitReachedException _) {
            throw provider.keys.isAvailable()
                    ? new InvalidWebIdentityException(
                            INVALID_TOKEN, "The token is signed by a key that is not one of " + issuer)
                    : unavailable(issuer);
        } catch (KeySourceException _) {
            throw unavailable(issuer);
        } catch (BadJOSEException | JOSEException _) {
            throw new InvalidWebIdentityException(INVALID_TOKEN, "The token has no valid signature of " + issuer);
        }
    }

    private static InvalidWebIdentityException unavailable(String issuer) {
        return new InvalidWebIdentityException(PROVIDER_UNAVAILABLE, "The keys of " + issuer + " cannot be read");
    }

    private Provider createProvider(String issuer) {
        OidcDiscoveryKeySource keys = new OidcDiscoveryKeySource(issuer, http);
        JWKSetBasedJWKSource<SecurityContext> cachedKeys =
                (JWKSetBasedJWKSource<SecurityContext>) JWKSourceBuilder.create(keys)
                        .cache(
                                KEY_CACHE_DURATION.toMillis(),
                                IdentityProviderHttpClient.TIMEOUT
                                        .multipliedBy(3)
                                        .toMillis())
                        .refreshAheadCache(false)
                        .rateLimited(minRefreshInterval.toMillis())
                        .outageTolerant(MAX_OUTAGE.toMillis())
                        .build();
        DefaultJWTProcessor<SecurityContext> processor = new DefaultJWTProcessor<>();
        processor.setJWSKeySelector(new JWSVerificationKeySelector<>(
                WebIdentityVerifier.ALGORITHMS,
                new JWKSetBasedJWKSource<>(new RefreshingKeySource(cachedKeys.getJWKSetSource()))));
        // WebIdentityVerifier has verified the claims.
        processor.setJWTClaimsSetVerifier(null);
        return new Provider(keys, processor);
    }
}
