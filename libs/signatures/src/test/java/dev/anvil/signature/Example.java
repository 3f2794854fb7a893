package dev.anvil.signature;

import dev.anvil.model.RegionName;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.RequestHeaders;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The account, date and format of the examples in Amazon's documentation of signatures. */
final class Example {
    static final String ACCESS_KEY = "AKIAIOSFODNN7EXAMPLE";
    static final String SECRET = "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY";
    public static final String OWNER = "example";
    static final Instant DAY = Instant.parse("2013-05-24T00:00:00Z");
    static final String EMPTY_SHA256 = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

    private Example() {}

    static Authenticator<String> authenticatorAt(Instant now) {
        return authenticatorAt(now, new SigV2Setting(true));
    }

    static Authenticator<String> authenticatorAt(Instant now, SigV2Setting sigV2) {
        return new Authenticator<>(
                Example::find, new RegionName("us-east-1"), () -> false, sigV2, InstantSource.fixed(now));
    }

    private static AccessKey<String> find(String accessKeyId, @Nullable String token) {
        if (!accessKeyId.equals(ACCESS_KEY)) {
            throw new S3ErrorException(S3ErrorCode.INVALID_ACCESS_KEY_ID);
        }
        // The examples sign with the older secret of a rotation, and the signer must be the one of that secret.
        return new AccessKey<>(List.of("newer", SECRET), "other", secret -> secret.equals(SECRET) ? OWNER : "other");
    }

    static String authorization(String scope, String signedHeaders, String signature) {
        return "AWS4-HMAC-SHA256 Credential=" + ACCESS_KEY + "/" + scope + ",SignedHeaders=" + signedHeaders
                + ",Signature=" + signature;
    }

    /** Headers as name, value, name, value. */
    static SignedRequest request(String method, String uri, String... headers) {
        Map<String, List<String>> fields = new LinkedHashMap<>();
        for (int i = 0; i < headers.length; i += 2) {
            fields.computeIfAbsent(headers[i], _ -> new ArrayList<>()).add(headers[i + 1]);
        }
        int question = uri.indexOf('?');
        return new SignedRequest(
                method,
                "",
                question < 0 ? uri : uri.substring(0, question),
                QueryParameters.parse(question < 0 ? null : uri.substring(question + 1)),
                RequestHeaders.of(fields));
    }
}
