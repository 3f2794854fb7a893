package dev.anvil.signature;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Signature version 2 in a header, {@code AWS access-key-id:signature}, which old clients use. */
record SigV2AuthorizationHeader(String accessKeyId, String signature, Instant date) {
    static final String SCHEME = "AWS ";

    static SigV2AuthorizationHeader parse(String authorization, RequestHeaders headers) {
        String credential = authorization.substring(SCHEME.length()).strip();
        int colon = credential.indexOf(':');
        if (colon <= 0 || colon == credential.length() - 1) {
            throw S3ErrorException.invalidArgument(
                    "AWS authorization header is invalid.  Expected AwsAccessKeyId:signature",
                    "Authorization",
                    authorization);
        }
        return new SigV2AuthorizationHeader(
                credential.substring(0, colon), credential.substring(colon + 1), date(headers));
    }

    void checkTime(Instant now, Duration skew) {
        if (Duration.between(date, now).abs().compareTo(skew) > 0) {
            throw new S3ErrorException(S3ErrorCode.REQUEST_TIME_TOO_SKEWED)
                    .with("RequestTime", date.toString())
                    .with("ServerTime", now.toString())
                    .with("MaxAllowedSkewMilliseconds", String.valueOf(skew.toMillis()));
        }
    }

    /** If the request contains {@code x-amz-date}, that header is signed instead of {@code Date}. */
    List<String> stringsToSign(SignedRequest request) {
        SigV2StringToSign.rejectUnsignedParameters(request.parameters());
        RequestHeaders headers = request.headers();
        return SigV2StringToSign.of(
                request,
                headers.contains("x-amz-date")
                        ? ""
                        : headers.first("date").map(String::strip).orElse(""));
    }

    private static Instant date(RequestHeaders headers) {
        return headers.first("x-amz-date")
                .or(() -> headers.first("date"))
                .flatMap(SigV2AuthorizationHeader::parseDate)
                .filter(date -> !date.isBefore(Instant.EPOCH))
                .orElseThrow(() -> new S3ErrorException(
                        S3ErrorCode.ACCESS_DENIED, "AWS authentication requires a valid Date or x-amz-date header"));
    }

    /** Ignores the day of the week. */
    private static Optional<Instant> parseDate(String text) {
        return AmzDate.parse(text)
                .or(() ->
                        AmzDate.parseHttp(text.substring(text.indexOf(',') + 1).strip()))
                .map(AmzDate::instant);
    }
}
