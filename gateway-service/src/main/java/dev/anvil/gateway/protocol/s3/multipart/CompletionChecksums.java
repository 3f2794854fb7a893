package dev.anvil.gateway.protocol.s3.multipart;

import dev.anvil.catalogue.listing.Upload;
import dev.anvil.catalogue.multipart.CompletedPart;
import dev.anvil.gateway.protocol.s3.header.ChecksumCodec;
import dev.anvil.model.Checksum;
import dev.anvil.model.Checksum.Algorithm;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/** Compares the headers of a completion request with those of the request that created the upload. */
record CompletionChecksums(Upload upload) {
    private static final String SIZE = "x-amz-mp-object-size";
    private static final String TYPE = "x-amz-checksum-type";

    /** Returns the expected size of the object. Only the catalogue knows the sizes of the parts. */
    static OptionalLong size(RequestHeaders headers) {
        String text = headers.get(SIZE);
        if (text == null) {
            return OptionalLong.empty();
        }
        try {
            long size = Long.parseLong(text.strip());
            if (size >= 0) {
                return OptionalLong.of(size);
            }
        } catch (NumberFormatException _) {
            // Refused like a negative number.
        }
        throw invalid("Value for x-amz-mp-object-size header is invalid.");
    }

    void check(RequestHeaders headers, List<CompletedPart> parts) {
        String type = headers.get(TYPE);
        Algorithm algorithm = upload.checksumAlgorithm();
        if (algorithm == null) {
            return;
        }
        String uploadType = ChecksumCodec.typeName(!upload.fullObjectChecksum());
        if (type != null && !type.equalsIgnoreCase(uploadType)) {
            throw invalid("The upload was created using the " + uploadType
                    + " checksum mode. The complete request must use the same checksum mode.");
        }
        parts.forEach(part -> check(part, algorithm));
    }

    /** If a part has no checksum in the request, the one that was computed during its upload is used. */
    private static void check(CompletedPart part, Algorithm algorithm) {
        for (Checksum checksum : part.checksums()) {
            if (checksum.algorithm() != algorithm) {
                throw new S3ErrorException(
                        S3ErrorCode.BAD_DIGEST,
                        "The " + checksum.algorithm().name().toLowerCase(Locale.ROOT) + " you specified for part "
                                + part.number() + " did not match what we received.");
            }
        }
    }

    private static S3ErrorException invalid(String message) {
        return new S3ErrorException(S3ErrorCode.INVALID_REQUEST, message);
    }
}
