package dev.anvil.gateway.protocol.minio;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.anvil.gateway.backend.cache.CredentialLookup;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.identityprovider.JoseParser;
import dev.anvil.model.AdminRole;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.text.ParseException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Serves the metrics of this process at MinIO's paths. The bearer token is the one that {@code mc admin prometheus}
 * creates: a JSON Web Token that names an access key and is signed with its secret. The metrics name tenants and
 * buckets of the whole installation, so the key needs an admin role; a policy of an account cannot grant this.
 */
public final class MinioMetricsEndpoint {
    public static final String SCHEME = "Bearer ";

    private static final Pattern PATHS = Pattern.compile(
            "/minio/(v2/metrics/(cluster|node|bucket|resource)|metrics/v3(/bucket/\\w+/(?<bucket>[^/]+)|/.*)?)");

    private static final String ALGORITHM = "HmacSHA512";
    private static final int MAX_TOKEN_CHARACTERS = 1024;

    private final CredentialLookup credentials;
    private final Supplier<String> metrics;
    private final InstantSource clock;

    /** @param metrics returns all metrics in the text format of Prometheus */
    MinioMetricsEndpoint(CredentialLookup credentials, Supplier<String> metrics, InstantSource clock) {
        this.credentials = credentials;
        this.metrics = metrics;
        this.clock = clock;
    }

    public static boolean hasPath(String path) {
        return PATHS.matcher(path).matches();
    }

    /**
     * Returns the access key of the token in this header.
     *
     * @throws MinioAdminException if it may not read the metrics
     */
    public Credential authorize(String authorization) {
        Credential credential = Optional.of(authorization)
                .filter(header -> header.startsWith(SCHEME) && header.length() <= MAX_TOKEN_CHARACTERS)
                .flatMap(header -> verify(header.substring(SCHEME.length())))
                .orElseThrow(() -> new MinioAdminException(
                        401, "AccessDenied", "Metrics require a valid token of `mc admin prometheus generate`."));
        if (credential.adminRole() == AdminRole.NONE) {
            throw new MinioAdminException(
                    403, "AccessDenied", "Metrics require the admin role read-only-viewer or super-admin.");
        }
        return credential;
    }

    private Optional<Credential> verify(String token) {
        try {
            SignedJWT jwt = JoseParser.token(token);
            JWTClaimsSet claims = JoseParser.claims(jwt);
            if (!"prometheus".equals(claims.getIssuer())
                    || claims.getExpirationTime() == null
                    || !claims.getExpirationTime().toInstant().isAfter(clock.instant())) {
                return Optional.empty();
            }
            return Optional.ofNullable(claims.getSubject())
                    .flatMap(credentials::find)
                    .filter(Credential::enabled)
                    .filter(credential -> credential.secrets().stream().anyMatch(secret -> isSignedWith(secret, jwt)));
        } catch (ParseException _) {
            return Optional.empty();
        }
    }

    /** The verifier of Nimbus refuses secrets of fewer than 64 bytes. */
    private static boolean isSignedWith(String secret, SignedJWT jwt) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            return MessageDigest.isEqual(
                    mac.doFinal(jwt.getSigningInput()), jwt.getSignature().decode());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(ALGORITHM + " is not available", e);
        }
    }

    /** Anvil's metrics are not divided into MinIO's groups, so each path has all of them, or all of one bucket. */
    public S3Response scrape(String path) {
        String text = metrics.get();
        Matcher matcher = PATHS.matcher(path);
        if (matcher.matches() && matcher.group("bucket") != null) {
            String label = "bucket=\"" + matcher.group("bucket") + "\"";
            text = text.lines()
                    .filter(line -> line.contains(label))
                    .map(line -> line + "\n")
                    .collect(Collectors.joining());
        }
        return S3Response.ok()
                .header("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
                .text(text);
    }
}
