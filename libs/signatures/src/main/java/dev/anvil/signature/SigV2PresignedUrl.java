package dev.anvil.signature;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A URL presigned with signature version 2, which the AWS CLI and boto3 create by default in the region
 * {@code us-east-1}.
 */
record SigV2PresignedUrl(String accessKeyId, String signature, long expires) {
    static final String ACCESS_KEY_ID = "AWSAccessKeyId";
    static final String SIGNATURE = "Signature";
    static final String EXPIRES = "Expires";

    static boolean isIn(QueryParameters parameters) {
        return parameters.contains(SIGNATURE) && parameters.contains(ACCESS_KEY_ID);
    }

    static SigV2PresignedUrl parse(QueryParameters parameters) {
        long expires;
        try {
            expires = Long.parseLong(parameters.first(EXPIRES).orElse(""));
        } catch (NumberFormatException _) {
            throw new S3ErrorException(
                    S3ErrorCode.ACCESS_DENIED,
                    "Query-string authentication requires the Signature, Expires and AWSAccessKeyId parameters;"
                            + " Expires is a Unix time in seconds.");
        }
        SigV2StringToSign.rejectUnsignedParameters(parameters);
        return new SigV2PresignedUrl(
                parameters.first(ACCESS_KEY_ID).orElse(""),
                parameters.first(SIGNATURE).orElse(""),
                expires);
    }

    /**
     * The URL does not contain the time of signing. Its expiry is therefore compared with the current time, so that it
     * is not valid for longer than a URL of version 4.
     */
    void checkTime(Instant now, Duration skew) {
        if (now.getEpochSecond() > expires) {
            throw new S3ErrorException(S3ErrorCode.ACCESS_DENIED, "Request has expired")
                    .with("Expires", Instant.ofEpochSecond(expires).toString())
                    .with("ServerTime", now.toString());
        }
        if (expires > now.plus(SigV4PresignedUrlParser.MAX_EXPIRY).plus(skew).getEpochSecond()) {
            throw new S3ErrorException(
                            S3ErrorCode.ACCESS_DENIED,
                            "Expires must be less than a week (604800 seconds) ahead of the time of the request.")
                    .with("Expires", String.valueOf(expires))
                    .with("ServerTime", now.toString());
        }
    }

    List<String> stringsToSign(SignedRequest request) {
        return SigV2StringToSign.of(request, String.valueOf(expires));
    }
}
