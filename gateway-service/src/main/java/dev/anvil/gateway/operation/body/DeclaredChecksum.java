package dev.anvil.gateway.operation.body;

import dev.anvil.model.Checksum;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The checksum that a client sends. Its value is known in advance if it is a header, at the end if it is a trailing
 * header, and never if the client only requests an algorithm.
 */
record DeclaredChecksum(
        Checksum.Algorithm algorithm, @Nullable Checksum value, boolean trailing) {
    private static final String PREFIX = "x-amz-checksum-";
    private static final String ALGORITHM_HEADER = "x-amz-sdk-checksum-algorithm";
    private static final Map<String, Checksum.Algorithm> BY_HEADER = Arrays.stream(Checksum.Algorithm.values())
            .collect(Collectors.toUnmodifiableMap(Checksum.Algorithm::headerName, algorithm -> algorithm));
    /** Headers with the same prefix that contain no checksum. */
    private static final Set<String> NON_CHECKSUM_HEADERS =
            Set.of(PREFIX + "algorithm", PREFIX + "type", PREFIX + "mode");

    static Optional<DeclaredChecksum> parse(RequestHeaders headers) {
        List<String> names = checksumHeaders(headers);
        Optional<DeclaredChecksum> trailing = headers.first("x-amz-trailer").flatMap(DeclaredChecksum::parseTrailer);
        if (names.size() + (trailing.isPresent() ? 1 : 0) > 1) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "Expecting a single x-amz-checksum- header. Multiple checksum Types are not allowed.");
        }
        Optional<DeclaredChecksum> sent =
                names.isEmpty() ? trailing : Optional.of(fromHeader(names.getFirst(), headers));
        Optional<DeclaredChecksum> requested = headers.first(ALGORITHM_HEADER).map(DeclaredChecksum::requested);
        if (sent.isPresent()
                && requested.isPresent()
                && sent.get().algorithm() != requested.get().algorithm()) {
            throw invalid(ALGORITHM_HEADER);
        }
        return sent.or(() -> requested);
    }

    /**
     * Returns the names of the headers that contain a checksum. Refuses unknown algorithms, because the client would
     * assume that the checksum was verified.
     */
    private static List<String> checksumHeaders(RequestHeaders headers) {
        List<String> names = new ArrayList<>(0);
        for (String name : headers.names()) {
            if (name.startsWith(PREFIX) && !NON_CHECKSUM_HEADERS.contains(name)) {
                if (!BY_HEADER.containsKey(name)) {
                    throw new S3ErrorException(
                            S3ErrorCode.INVALID_REQUEST,
                            "The algorithm type you specified in x-amz-checksum- header is invalid.");
                }
                names.add(name);
            }
        }
        return names;
    }

    private static DeclaredChecksum fromHeader(String name, RequestHeaders headers) {
        Checksum.Algorithm algorithm = Objects.requireNonNull(BY_HEADER.get(name));
        return new DeclaredChecksum(
                algorithm, parse(algorithm, headers.first(name).orElse("")), false);
    }

    static boolean isPresentIn(Map<String, String> trailers) {
        return trailers.keySet().stream().anyMatch(name -> name.startsWith(PREFIX));
    }

    static Checksum parse(Checksum.Algorithm algorithm, String base64) {
        byte[] bytes = DeclaredDigests.base64(base64.strip());
        if (bytes.length != algorithm.length()) {
            throw new S3ErrorException(
                    S3ErrorCode.BAD_DIGEST, "Value for " + algorithm.headerName() + " header is invalid.");
        }
        return new Checksum(algorithm, bytes);
    }

    private static Optional<DeclaredChecksum> parseTrailer(String names) {
        for (String name : names.split(",", -1)) {
            String trailer = name.strip().toLowerCase(Locale.ROOT);
            if (trailer.startsWith(PREFIX)) {
                return Optional.of(new DeclaredChecksum(
                        algorithm(trailer.substring(PREFIX.length()), "x-amz-trailer"), null, true));
            }
        }
        return Optional.empty();
    }

    private static DeclaredChecksum requested(String name) {
        return new DeclaredChecksum(algorithm(name, ALGORITHM_HEADER), null, false);
    }

    private static Checksum.Algorithm algorithm(String name, String header) {
        for (Checksum.Algorithm algorithm : Checksum.Algorithm.values()) {
            if (algorithm.name().equalsIgnoreCase(name.strip())) {
                return algorithm;
            }
        }
        throw invalid(header);
    }

    private static S3ErrorException invalid(String header) {
        return new S3ErrorException(S3ErrorCode.INVALID_REQUEST, "Value for " + header + " header is invalid.");
    }
}
