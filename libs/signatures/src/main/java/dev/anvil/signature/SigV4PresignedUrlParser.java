package dev.anvil.signature;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Parses the signature and the expiry of a presigned URL. */
final class SigV4PresignedUrlParser {
    static final String ALGORITHM = "X-Amz-Algorithm";
    static final String ALGORITHM_NAME = "AWS4-HMAC-SHA256";
    static final String SIGNATURE = "X-Amz-Signature";
    private static final String CREDENTIAL = "X-Amz-Credential";
    private static final String DATE = "X-Amz-Date";
    private static final String EXPIRES = "X-Amz-Expires";
    private static final String SIGNED_HEADERS = "X-Amz-SignedHeaders";
    static final Duration MAX_EXPIRY = Duration.ofDays(7);

    private SigV4PresignedUrlParser() {}

    static UnverifiedSignature parse(QueryParameters parameters) {
        if (!ALGORITHM_NAME.equals(required(parameters, ALGORITHM))) {
            throw parameterError("X-Amz-Algorithm only supports \"AWS4-HMAC-SHA256 and AWS4-ECDSA-P256-SHA256\"");
        }
        String credential = required(parameters, CREDENTIAL);
        int slash = credential.indexOf('/');
        CredentialScope scope = CredentialScope.parse(credential.substring(slash + 1))
                .filter(_ -> slash > 0)
                .orElseThrow(() ->
                        parameterError("Error parsing the X-Amz-Credential parameter; the Credential is mal-formed; "
                                + "expecting \"<YOUR-AKID>/YYYYMMDD/REGION/SERVICE/aws4_request\"."));
        AmzDate date = AmzDate.parse(required(parameters, DATE))
                .orElseThrow(
                        () -> parameterError("X-Amz-Date must be in the ISO8601 Long Format \"yyyyMMdd'T'HHmmss'Z'\""));
        // Validates the expiry before the access key is looked up.
        expires(parameters);
        return new UnverifiedSignature(
                credential.substring(0, slash),
                scope,
                List.of(required(parameters, SIGNED_HEADERS)
                        .toLowerCase(Locale.ROOT)
                        .split(";", -1)),
                required(parameters, SIGNATURE),
                date,
                UnverifiedSignature.Kind.QUERY);
    }

    static Duration expires(QueryParameters parameters) {
        long seconds;
        try {
            seconds = Long.parseLong(required(parameters, EXPIRES));
        } catch (NumberFormatException _) {
            throw parameterError("X-Amz-Expires should be a number");
        }
        if (seconds < 0) {
            throw outOfRange("X-Amz-Expires must be non-negative");
        }
        if (seconds > MAX_EXPIRY.toSeconds()) {
            throw outOfRange(
                    "X-Amz-Expires must be less than a week (in seconds); that is, the given X-Amz-Expires must be less"
                            + " than 604800 seconds");
        }
        return Duration.ofSeconds(seconds);
    }

    static void checkTime(AmzDate date, Duration expires, Instant now, Duration skew) {
        if (date.instant().isAfter(now.plus(skew))) {
            throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED, "Request is not yet valid");
        }
        Instant end = date.instant().plus(expires);
        if (now.isAfter(end)) {
            throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED, "Request has expired")
                    .with(EXPIRES, String.valueOf(expires.toSeconds()))
                    .with("Expires", end.toString())
                    .with("ServerTime", now.toString());
        }
    }

    static S3ErrorException parameterError(String message) {
        return new S3ErrorException(S3ErrorCode.AUTHORIZATION_QUERY_PARAMETERS_ERROR, message);
    }

    /** For an expiry that is valid but outside of the permitted range. */
    private static S3ErrorException outOfRange(String message) {
        return new S3ErrorException(S3ErrorCode.ACCESS_DENIED, message);
    }

    private static String required(QueryParameters parameters, String name) {
        String value = parameters.get(name);
        if (value == null || value.isEmpty()) {
            throw parameterError("Query-string authentication version 4 requires the X-Amz-Algorithm, X-Amz-Credential,"
                    + " X-Amz-Signature, X-Amz-Date, X-Amz-SignedHeaders, and X-Amz-Expires parameters.");
        }
        return value;
    }
}
