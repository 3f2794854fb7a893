package dev.anvil.signature;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Parses {@code AWS4-HMAC-SHA256 Credential=…, SignedHeaders=…, Signature=…}. */
final class SigV4AuthorizationHeaderParser {
    private SigV4AuthorizationHeaderParser() {}

    static UnverifiedSignature parse(String header, RequestHeaders headers) {
        Map<String, String> fields = new HashMap<>();
        for (String field : header.substring(SigV4PresignedUrlParser.ALGORITHM_NAME.length())
                .split(",", -1)) {
            int equals = field.indexOf('=');
            if (equals > 0) {
                fields.put(
                        field.substring(0, equals).strip(),
                        field.substring(equals + 1).strip());
            }
        }
        String credential = required(fields, "Credential");
        List<String> signedHeaders = List.of(
                required(fields, "SignedHeaders").toLowerCase(Locale.ROOT).split(";", -1));
        String signature = required(fields, "Signature");
        int slash = credential.indexOf('/');
        CredentialScope scope = CredentialScope.parse(credential.substring(slash + 1))
                .filter(_ -> slash > 0)
                .orElseThrow(() -> malformed("the Credential is mal-formed; expecting "
                        + "\"<YOUR-AKID>/YYYYMMDD/REGION/SERVICE/aws4_request\"."));
        return new UnverifiedSignature(
                credential.substring(0, slash),
                scope,
                signedHeaders,
                signature,
                date(headers),
                UnverifiedSignature.Kind.HEADER);
    }

    static S3ErrorException malformed(String message) {
        return new S3ErrorException(
                S3ErrorCode.AUTHORIZATION_HEADER_MALFORMED, "The authorization header is malformed; " + message);
    }

    private static String required(Map<String, String> fields, String name) {
        String value = fields.get(name);
        if (value == null || value.isEmpty()) {
            throw malformed(
                    "the authorization header requires three components: Credential, SignedHeaders, and Signature.");
        }
        return value;
    }

    private static AmzDate date(RequestHeaders headers) {
        return headers.first("x-amz-date")
                .map(text -> AmzDate.parse(text).or(() -> AmzDate.parseHttp(text)))
                .orElseGet(() -> headers.first("date").flatMap(AmzDate::parseHttp))
                .orElseThrow(() -> new S3ErrorException(
                        S3ErrorCode.ACCESS_DENIED, "AWS authentication requires a valid Date or x-amz-date header"));
    }
}
