package dev.anvil.signature;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.http.RequestHeaders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Parses signatures in headers and presigned URLs, and derives the text that they sign. */
public final class FuzzedSignatures {
    private FuzzedSignatures() {}

    /** The lines are headers. */
    public static void header(byte[] input) {
        Map<String, List<String>> fields = new HashMap<>();
        new String(input, ISO_8859_1).lines().forEach(line -> {
            int colon = line.indexOf(':');
            if (colon > 0) {
                fields.put(line.substring(0, colon), List.of(line.substring(colon + 1)));
            }
        });
        parse(new SignedRequest("PUT", "", "/photos/cat", QueryParameters.NONE, RequestHeaders.of(fields)));
    }

    public static void url(byte[] input) {
        QueryParameters parameters = QueryParameters.parse(new String(input, ISO_8859_1));
        parse(new SignedRequest("GET", "", "/photos/cat", parameters, RequestHeaders.of(Map.of())));
    }

    private static void parse(SignedRequest request) {
        String authorization =
                request.headers().first("authorization").orElse("").strip();
        switch (AuthenticationMechanism.of(request)) {
            case NONE -> HoistedHeaderMerger.mergeSigV4(request);
            case SIGV4_HEADER -> SigV4AuthorizationHeaderParser.parse(authorization, request.headers());
            case SIGV4_QUERY -> {
                SigV4PresignedUrlParser.parse(request.parameters());
                HoistedHeaderMerger.mergeSigV4(request);
            }
            case SIGV2_HEADER -> SigV2AuthorizationHeader.parse(authorization, request.headers());
            case SIGV2_QUERY -> {
                SignedRequest merged = request.withHeaders(HoistedHeaderMerger.mergeSigV2(request));
                SigV2PresignedUrl.parse(merged.parameters()).stringsToSign(merged);
            }
        }
    }
}
