package dev.anvil.signature;

import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.QueryParameters.Parameter;
import dev.anvil.s3.http.RequestHeaders;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Merges the headers of a request with those in its URL. Clients that presign a URL move {@code x-amz-*} headers into
 * the query, so that the URL can be used without sending them.
 */
final class HoistedHeaderMerger {
    private static final String PREFIX = "x-amz-";

    /** The parameters of signature version 4 itself. */
    private static final Set<String> SIGV4_PARAMETERS = Set.of(
            "x-amz-algorithm",
            "x-amz-content-sha256",
            "x-amz-credential",
            "x-amz-date",
            "x-amz-expires",
            "x-amz-security-token",
            "x-amz-signature",
            "x-amz-signedheaders");

    /** Signature version 2 moves these headers into the query as well. */
    private static final Set<String> OTHER_SIGV2_HEADERS = Set.of("content-md5", "content-type");

    /** The CRC32, CRC32C, CRC64NVME, SHA-1 and SHA-256 of an empty body. */
    private static final Set<String> CHECKSUMS_OF_EMPTY_BODY = Set.of(
            "AAAAAA==", "AAAAAAAAAAA=", "2jmj7l5rSw0yVb/vlWAYkK/YBwk=", "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=");

    private HoistedHeaderMerger() {}

    static RequestHeaders mergeSigV4(SignedRequest request) {
        return merge(request, HoistedHeaderMerger::isSigV4Header);
    }

    static RequestHeaders mergeSigV2(SignedRequest request) {
        return merge(request, HoistedHeaderMerger::isSigV2Header);
    }

    /** Returns whether the URL of a request with signature version 4 contains this header. */
    static boolean isInUrl(SignedRequest request, String name) {
        return isSigV4Header(name)
                && request.parameters().all().stream()
                        .anyMatch(parameter -> parameter.name().equalsIgnoreCase(name)
                                && !isChecksumOfEmptyBody(name, parameter.value()));
    }

    private static boolean isSigV4Header(String lowerCaseName) {
        return lowerCaseName.startsWith(PREFIX) && !SIGV4_PARAMETERS.contains(lowerCaseName);
    }

    static boolean isSigV2Header(String lowerCaseName) {
        return lowerCaseName.startsWith(PREFIX) || OTHER_SIGV2_HEADERS.contains(lowerCaseName);
    }

    private static RequestHeaders merge(SignedRequest request, Predicate<String> isHeader) {
        SortedMap<String, String> hoisted = new TreeMap<>();
        for (Parameter parameter : request.parameters().all()) {
            String name = parameter.name().toLowerCase(Locale.ROOT);
            if (isHeader.test(name) && !isChecksumOfEmptyBody(name, parameter.value())) {
                String value = parameter.value().strip();
                requireNoControlCharacters(parameter.name(), value);
                String previous = hoisted.put(name, value);
                if (previous != null && !previous.equals(value)) {
                    throw conflictingValues(parameter.name(), value);
                }
            }
        }
        hoisted.forEach((name, value) -> {
            List<String> sent = request.headers().all(name);
            if (!sent.isEmpty() && !sent.equals(List.of(value))) {
                throw conflictingValues(name, value);
            }
        });
        return hoisted.isEmpty() ? request.headers() : request.headers().with(hoisted);
    }

    /**
     * The AWS SDK for JavaScript signs the checksum of an empty body when it presigns an upload. S3 ignores it;
     * otherwise no upload with such a URL would succeed.
     */
    private static boolean isChecksumOfEmptyBody(String name, String value) {
        return name.startsWith("x-amz-checksum-") && CHECKSUMS_OF_EMPTY_BODY.contains(value);
    }

    /**
     * A header cannot contain a line break. A parameter with one could pass as two headers, in signatures and in
     * responses.
     */
    private static void requireNoControlCharacters(String name, String value) {
        for (int i = 0; i < value.length(); i++) {
            if (Character.isISOControl(value.charAt(i)) && value.charAt(i) != '\t') {
                throw S3ErrorException.invalidArgument("The parameter contains a control character.", name);
            }
        }
    }

    private static S3ErrorException conflictingValues(String name, String value) {
        return S3ErrorException.invalidArgument(
                "The URL and the request have different values of '" + name + "'. Send the value of the"
                        + " URL, or omit the header.",
                name,
                value);
    }
}
