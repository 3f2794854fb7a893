package dev.anvil.gateway.protocol.s3.multipart;

import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.model.Checksum.Algorithm;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.ReplicaHeaders;
import dev.anvil.s3.http.RequestHeaders;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The type of checksum for a multipart object: over all of its bytes, or over the checksums of its parts. */
record UploadChecksumType(@Nullable Algorithm algorithm, boolean fullObject) {

    private static final String TYPE = "x-amz-checksum-type";

    static UploadChecksumType of(RequestHeaders headers) {
        boolean isReplica = ReplicaHeaders.areIn(headers);
        Optional<Algorithm> original = isReplica ? algorithmOfOriginal(headers) : Optional.empty();
        Algorithm algorithm = ChecksumCodec.algorithm(headers, "x-amz-checksum-algorithm")
                .or(() -> original)
                .orElse(null);
        String type = headers.get(TYPE);
        if (algorithm == null) {
            if (type != null && !isReplica) {
                throw new S3ErrorException(
                        S3ErrorCode.INVALID_REQUEST,
                        "The x-amz-checksum-type header can only be used with the x-amz-checksum-algorithm header.");
            }
            return new UploadChecksumType(null, false);
        }
        boolean fullObject = type == null ? algorithm == Algorithm.CRC64NVME : isFullObject(type);
        if (fullObject ? !supportsFullObject(algorithm) : algorithm == Algorithm.CRC64NVME) {
            throw new S3ErrorException(
                    S3ErrorCode.INVALID_REQUEST,
                    "The " + ChecksumCodec.typeName(!fullObject) + " checksum type cannot be used with the "
                            + algorithm.name().toLowerCase(Locale.ROOT) + " checksum algorithm.");
        }
        return new UploadChecksumType(algorithm, fullObject);
    }

    /** MinIO states the checksum of the original, and the algorithm in addition only since August 2025. */
    private static Optional<Algorithm> algorithmOfOriginal(RequestHeaders headers) {
        return ChecksumCodec.of(headers).stream()
                .map(stored -> stored.checksum().algorithm())
                .findFirst();
    }

    private static boolean isFullObject(String type) {
        return switch (type.toUpperCase(Locale.ROOT)) {
            case "FULL_OBJECT" -> true;
            case "COMPOSITE" -> false;
            default ->
                throw new S3ErrorException(
                        S3ErrorCode.INVALID_REQUEST, "Value for x-amz-checksum-type header is invalid.");
        };
    }

    /** The CRC of an object can be computed from those of its parts; this is not possible for hashes. */
    private static boolean supportsFullObject(Algorithm algorithm) {
        return switch (algorithm) {
            case CRC32, CRC32C, CRC64NVME -> true;
            case SHA1, SHA256, SHA512, MD5, XXHASH64, XXHASH3, XXHASH128 -> false;
        };
    }

    S3Response addTo(S3Response response) {
        return algorithm == null
                ? response
                : response.header("x-amz-checksum-algorithm", algorithm.name())
                        .header(TYPE, ChecksumCodec.typeName(!fullObject));
    }
}
