package dev.anvil.signature;

import dev.anvil.model.RegionName;
import dev.anvil.model.crypto.Hashes;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.ReplicaHeaders;
import dev.anvil.s3.http.RequestHeaders;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Verifies signatures and determines the owner of the access key, of type {@code O}. A request with an invalid
 * signature is refused and never treated as anonymous.
 */
public final class Authenticator<O> {
    /** The header with the session token of temporary credentials, which presigned URLs contain as a parameter. */
    static final String SECURITY_TOKEN = "x-amz-security-token";

    private static final Duration MAX_SKEW = Duration.ofMinutes(15);

    private final AccessKeyLookup<O> keys;
    private final RegionName region;
    private final AnyRegionSetting anyRegion;
    private final SigV2Setting sigV2;
    private final InstantSource clock;

    public Authenticator(
            AccessKeyLookup<O> keys,
            RegionName region,
            AnyRegionSetting anyRegion,
            SigV2Setting sigV2,
            InstantSource clock) {
        this.keys = keys;
        this.region = region;
        this.anyRegion = anyRegion;
        this.sigV2 = sigV2;
        this.clock = clock;
    }

    public AuthenticatedRequest<O> authenticate(SignedRequest request) {
        return authenticate(request, region);
    }

    /** @param region the region that the signature is expected to name, which differs for forwarded requests */
    public AuthenticatedRequest<O> authenticate(SignedRequest request, RegionName region) {
        CredentialScopeCheck scopeCheck = new CredentialScopeCheck(region, anyRegion);
        return switch (AuthenticationMechanism.of(request)) {
            case NONE -> anonymous(request);
            case SIGV4_HEADER ->
                verifySigV4(
                        request,
                        SigV4AuthorizationHeaderParser.parse(authorization(request), request.headers()),
                        scopeCheck);
            case SIGV4_QUERY -> verifySigV4(request, SigV4PresignedUrlParser.parse(request.parameters()), scopeCheck);
            case SIGV2_HEADER -> verifySigV2Header(withHoistedHeaders(request));
            case SIGV2_QUERY -> verifySigV2Url(withHoistedHeaders(request));
        };
    }

    /**
     * Returns the service that a signature in the header names, or an empty string. Nothing is verified, and the header
     * may be invalid.
     */
    public static String signedService(RequestHeaders headers) {
        String authorization = headers.first("authorization").orElse("");
        int end = authorization.indexOf("/" + CredentialScope.TERMINAL);
        return end < 0 ? "" : authorization.substring(authorization.lastIndexOf('/', end - 1) + 1, end);
    }

    /** Returns whether a signature in the header names no region, as those for MinIO's administration API do. */
    public static boolean isSignedWithoutRegion(RequestHeaders headers) {
        return headers.first("authorization").orElse("").contains("//s3/" + CredentialScope.TERMINAL);
    }

    /**
     * Verifies a request to an API other than S3, whose signature covers the hash of the body.
     *
     * @return the access key, with only the secret that made the signature
     */
    public AccessKey<O> authenticateQuery(SignedRequest request, byte[] body) {
        if (AuthenticationMechanism.of(request) != AuthenticationMechanism.SIGV4_HEADER) {
            throw new S3ErrorException(S3ErrorCode.UNSUPPORTED_SIGNATURE);
        }
        UnverifiedSignature signature = SigV4AuthorizationHeaderParser.parse(authorization(request), request.headers());
        CredentialScopeCheck.checkForAnyService(signature);
        checkTime(request, signature);
        AccessKey<O> accessKey = findKey(signature.accessKeyId(), request);
        VerifiedKey key = verifySignature(request, signature, Hashes.sha256Hex(body), accessKey);
        requireSignedHeaders(signature, request);
        return new AccessKey<>(List.of(key.secret()), accessKey.signer().apply(key.secret()));
    }

    private AuthenticatedRequest<O> anonymous(SignedRequest request) {
        return new AuthenticatedRequest<>(
                null, payloadVerificationWithoutKey(request), HoistedHeaderMerger.mergeSigV4(request), false);
    }

    private static String authorization(SignedRequest request) {
        return request.headers().first("authorization").orElse("").strip();
    }

    private AuthenticatedRequest<O> verifySigV4(
            SignedRequest request, UnverifiedSignature signature, CredentialScopeCheck scopeCheck) {
        scopeCheck.check(signature);
        String payload = ContentSha256HeaderParser.of(signature, request);
        checkTime(request, signature);
        AccessKey<O> accessKey = findKey(signature.accessKeyId(), request);
        VerifiedKey key = verifySignature(request, signature, payload, accessKey);
        requireSignedHeaders(signature, request);
        return new AuthenticatedRequest<>(
                accessKey.signer().apply(key.secret()),
                ContentSha256HeaderParser.payloadVerification(
                        ContentSha256HeaderParser.expectedPayload(payload, request.headers()),
                        () -> new SigV4ChunkSignatureVerifier(key.signingKey(), signature)),
                HoistedHeaderMerger.mergeSigV4(request),
                false);
    }

    /** Signature version 2 covers headers and URL parameters alike, because it has no list of signed headers. */
    private SignedRequest withHoistedHeaders(SignedRequest request) {
        sigV2.requireAccepted();
        return request.withHeaders(HoistedHeaderMerger.mergeSigV2(request));
    }

    private AuthenticatedRequest<O> verifySigV2Url(SignedRequest request) {
        SigV2PresignedUrl url = SigV2PresignedUrl.parse(request.parameters());
        url.checkTime(clock.instant(), MAX_SKEW);
        O signer = verifySigV2(request, url.accessKeyId(), url.stringsToSign(request), url.signature());
        return new AuthenticatedRequest<>(signer, payloadVerificationWithoutKey(request), request.headers(), true);
    }

    private AuthenticatedRequest<O> verifySigV2Header(SignedRequest request) {
        SigV2AuthorizationHeader header = SigV2AuthorizationHeader.parse(authorization(request), request.headers());
        header.checkTime(clock.instant(), MAX_SKEW);
        O signer = verifySigV2(request, header.accessKeyId(), header.stringsToSign(request), header.signature());
        return new AuthenticatedRequest<>(signer, payloadVerificationWithoutKey(request), request.headers(), false);
    }

    private O verifySigV2(SignedRequest request, String accessKeyId, List<String> stringsToSign, String signature) {
        AccessKey<O> accessKey = findKey(accessKeyId, request);
        return accessKey.secrets().stream()
                .filter(secret ->
                        stringsToSign.stream().anyMatch(text -> SigV2Signature.isSignatureOf(text, secret, signature)))
                .findFirst()
                .map(accessKey.signer())
                .orElseThrow(() -> mismatch(accessKeyId, stringsToSign.getFirst(), signature));
    }

    /** For requests that have no signing key for chunks. */
    private static PayloadSigningMode payloadVerificationWithoutKey(SignedRequest request) {
        String payload =
                request.headers().first(ContentSha256HeaderParser.HEADER).orElse(ContentSha256HeaderParser.UNSIGNED);
        return ContentSha256HeaderParser.payloadVerification(payload, () -> {
            throw new S3ErrorException(
                    S3ErrorCode.ACCESS_DENIED, "A signed body requires a request with signature version 4.");
        });
    }

    private AccessKey<O> findKey(String accessKeyId, SignedRequest request) {
        String token = request.headers().get(SECURITY_TOKEN);
        for (int i = 0; token == null && i < request.parameters().all().size(); i++) {
            QueryParameters.Parameter parameter = request.parameters().all().get(i);
            if (parameter.name().equalsIgnoreCase(SECURITY_TOKEN)) {
                token = parameter.value();
            }
        }
        return keys.find(accessKeyId, token);
    }

    private void checkTime(SignedRequest request, UnverifiedSignature signature) {
        Instant now = clock.instant();
        if (signature.kind() == UnverifiedSignature.Kind.QUERY) {
            SigV4PresignedUrlParser.checkTime(
                    signature.date(), SigV4PresignedUrlParser.expires(request.parameters()), now, MAX_SKEW);
        } else if (Duration.between(signature.date().instant(), now).abs().compareTo(MAX_SKEW) > 0) {
            throw new S3ErrorException(S3ErrorCode.REQUEST_TIME_TOO_SKEWED)
                    .with("RequestTime", signature.date().toString())
                    .with("ServerTime", now.toString())
                    .with("MaxAllowedSkewMilliseconds", String.valueOf(MAX_SKEW.toMillis()));
        }
    }

    private record VerifiedKey(String secret, SigningKey signingKey) {
        @Override
        public String toString() {
            return "VerifiedKey[hidden]";
        }
    }

    /** Returns the key that made the signature. A user may have several valid secrets during a rotation. */
    private static VerifiedKey verifySignature(
            SignedRequest request, UnverifiedSignature signature, String payload, AccessKey<?> accessKey) {
        String canonical = CanonicalRequest.of(request, signature.signedHeaders(), payload);
        String stringToSign = signature.stringToSign(canonical);
        for (String secret : accessKey.secrets()) {
            SigningKey key = SigningKey.of(secret, signature.scope());
            if (key.isSignatureOf(stringToSign, signature.value())
                    || key.isSignatureOf(
                            signature.stringToSign(
                                    CanonicalRequest.withUnsortedValues(request, signature.signedHeaders(), payload)),
                            signature.value())) {
                return new VerifiedKey(secret, key);
            }
        }
        throw mismatch(signature.accessKeyId(), stringToSign, signature.value()).with("CanonicalRequest", canonical);
    }

    /**
     * Headers that can change the meaning of a request must be signed, either as headers or as parameters of the URL.
     */
    private static void requireSignedHeaders(UnverifiedSignature signature, SignedRequest request) {
        SortedSet<String> unsigned = new TreeSet<>();
        for (String name : request.headers().names()) {
            if (mustBeSigned(name)
                    && !signature.signedHeaders().contains(name)
                    && !HoistedHeaderMerger.isInUrl(request, name)) {
                unsigned.add(name);
            }
        }
        if (!unsigned.isEmpty()) {
            throw new S3ErrorException(
                            S3ErrorCode.ACCESS_DENIED,
                            "There were headers present in the request which were not signed")
                    .with("HeadersNotSigned", String.join(", ", unsigned));
        }
    }

    private static boolean mustBeSigned(String name) {
        return name.equals("host")
                || name.startsWith("x-amz-") && !name.equals(ContentSha256HeaderParser.HEADER)
                || name.startsWith("x-anvil-")
                || name.startsWith(ReplicaHeaders.PREFIX);
    }

    static S3ErrorException mismatch(String accessKeyId, String stringToSign, String signature) {
        return new S3ErrorException(S3ErrorCode.SIGNATURE_DOES_NOT_MATCH)
                .with("AWSAccessKeyId", accessKeyId)
                .with("StringToSign", stringToSign)
                .with("SignatureProvided", signature);
    }
}
