package dev.anvil.gateway.protocol.s3.object;

import dev.anvil.catalogue.ObjectVersion;
import dev.anvil.catalogue.multipart.UploadCatalogue;
import dev.anvil.gateway.operation.encryption.EncryptedRanges;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.gateway.protocol.s3.header.NumberParameter;
import dev.anvil.gateway.protocol.s3.header.RangeHeader;
import dev.anvil.gateway.protocol.s3.header.ReadPreconditions;
import dev.anvil.model.ByteRange;
import dev.anvil.model.ByteSelection;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;

/**
 * The requested bytes of an object: all, a range, or a part.
 *
 * @param part the number of the part; 0 if no part was requested
 */
record RequestedRange(ByteRange range, boolean partial, int part) {
    /** The requested part must have passed {@link #requirePart}. */
    static RequestedRange of(S3RequestContext context, ObjectVersion version) {
        OptionalInt part = number(context);
        Optional<String> field = context.header("range");
        if (part.isPresent()) {
            if (field.isPresent()) {
                throw new S3ErrorException(
                        S3ErrorCode.INVALID_REQUEST, "Cannot specify both Range header and partNumber query parameter");
            }
            ByteRange range = ofPart(version, part.getAsInt());
            // An empty range cannot be expressed in Content-Range.
            return new RequestedRange(range, !range.isEmpty(), part.getAsInt());
        }
        return field.filter(_ -> ReadPreconditions.allowRange(context.headers(), version.etag(), version.modified()))
                .flatMap(text -> RangeHeader.parse(text, version.size()))
                .map(range -> new RequestedRange(range, true, 0))
                .orElseGet(() -> new RequestedRange(ByteRange.whole(version.size()), false, 0));
    }

    /** Returns the bytes to look up before the object is known. Throws for an invalid part number. */
    static ByteSelection bytes(S3RequestContext context) {
        OptionalInt part = number(context);
        if (part.isPresent()) {
            return ByteSelection.part(part.getAsInt());
        }
        // With If-Range, only the object decides whether the range applies.
        return context.header("if-range").isPresent()
                ? ByteSelection.ALL
                : context.header("range").map(RangeHeader::selection).orElse(ByteSelection.ALL);
    }

    private static OptionalInt number(S3RequestContext context) {
        return NumberParameter.of(context, "partNumber", 1, UploadCatalogue.MAX_PARTS);
    }

    /**
     * Throws if the requested part does not exist. Clients without the encryption key get this error, too.
     *
     * @param isEmptyPart is asked about a number that the layout lacks, because an empty part has no blob
     */
    static void requirePart(S3RequestContext context, ObjectVersion version, IntPredicate isEmptyPart) {
        if (context.parameters().contains("partNumber")) {
            RequestedRange requested = of(context, version);
            if (requested.part() > 0
                    && version.isMultipart()
                    && requested.range().isEmpty()
                    && !isEmptyPart.test(requested.part())) {
                throw noSuchPart();
            }
        }
    }

    private static ByteRange ofPart(ObjectVersion version, int number) {
        if (!version.isMultipart()) {
            if (number == 1) {
                return ByteRange.whole(version.size());
            }
            throw noSuchPart();
        }
        // The numbers are those of the upload and may have gaps.
        return version.parts().stream()
                .filter(candidate -> candidate.number() == number)
                .findFirst()
                .map(part ->
                        new ByteRange(part.offset(), EncryptedRanges.contentLength(part.blob(), version.isEncrypted())))
                .orElse(ByteRange.whole(0));
    }

    private static S3ErrorException noSuchPart() {
        return new S3ErrorException(S3ErrorCode.INVALID_PART, "The requested partnumber is not satisfiable");
    }
}
