package dev.anvil.gateway.security.identityprovider;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.jwk.source.JWKSetUnavailableException;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.JSONObjectUtils;
import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the keys of a provider as OpenID Connect Discovery 1.0 describes it. */
final class OidcDiscoveryKeySource implements JWKSetSource<SecurityContext> {
    private static final Logger LOG = LoggerFactory.getLogger(OidcDiscoveryKeySource.class);

    private final String issuer;
    private final IdentityProviderHttpClient http;
    private volatile boolean available;

    OidcDiscoveryKeySource(String issuer, IdentityProviderHttpClient http) {
        this.issuer = issuer;
        this.http = http;
    }

    /** Whether the last attempt to read the keys succeeded. */
    boolean isAvailable() {
        return available;
    }

    @Override
    public JWKSet getJWKSet(JWKSetCacheRefreshEvaluator evaluator, long now, SecurityContext context)
            throws JWKSetUnavailableException {
        try {
            JWKSet keys = read();
            available = true;
            return keys;
        } catch (IOException | ParseException | IllegalArgumentException e) {
            available = false;
            LOG.warn("Keys of the OpenID Connect provider {} cannot be read: {}", issuer, e.getMessage());
            throw new JWKSetUnavailableException("no keys of " + issuer, e);
        }
    }

    JWKSet read() throws IOException, ParseException {
        return JoseParser.keys(http.get(issuer, keysUrl()));
    }

    private URI keysUrl() throws IOException, ParseException {
        String base = issuer.endsWith("/") ? issuer : issuer + "/";
        URI discovery = URI.create(base + ".well-known/openid-configuration");
        Map<String, Object> configuration = JSONObjectUtils.parse(http.get(issuer, discovery));
        if (!issuer.equals(configuration.get("issuer"))) {
            throw new IOException(discovery + " belongs to the issuer " + configuration.get("issuer"));
        }
        URI keys = URI.create(String.valueOf(configuration.get("jwks_uri")));
        // Otherwise a provider could make this process send requests to unprotected local services.
        if (!"https".equals(keys.getScheme()) && !IssuerUrlValidator.haveSameOrigin(keys, discovery)) {
            throw new IOException("its jwks_uri " + keys + " is not an https URL");
        }
        return keys;
    }

    @Override
    public void close() {}
}
