package dev.anvil.gateway.protocol.s3.header;

import dev.anvil.model.ByteRange;
import dev.anvil.model.ByteSelection;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.RequestHeaders;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses {@code x-amz-copy-source-range}. Unlike in a read, both ends are required and must be within the source. */
public final class CopySourceRangeParser {
    private static final Pattern FORMAT = Pattern.compile("bytes=([0-9]{1,18})-([0-9]{1,18})");

    private CopySourceRangeParser() {}

    public static ByteRange of(RequestHeaders headers, long size) {
        String field = headers.get("x-amz-copy-source-range");
        if (field == null) {
            return ByteRange.whole(size);
        }
        Matcher matcher = FORMAT.matcher(field);
        if (!matcher.matches()) {
            throw invalid(
                    S3ErrorCode.INVALID_ARGUMENT,
                    field,
                    "The x-amz-copy-source-range value must be of the form bytes=first-last where first and last are "
                            + "the zero-based offsets of the first and last bytes to copy");
        }
        long first = Long.parseLong(matcher.group(1));
        long last = Long.parseLong(matcher.group(2));
        if (last < first) {
            throw invalid(S3ErrorCode.INVALID_ARGUMENT, field, "The range ends before it starts.");
        }
        if (last >= size) {
            throw invalid(
                    S3ErrorCode.INVALID_RANGE,
                    field,
                    "Range specified is not valid for source object of size: " + size);
        }
        return new ByteRange(first, last - first + 1);
    }

    /**
     * Returns the bytes to look up before the size is known. For an invalid value the result does not matter, because
     * {@link #of} refuses it.
     */
    public static ByteSelection selection(RequestHeaders headers) {
        String field = headers.get("x-amz-copy-source-range");
        return field == null ? ByteSelection.ALL : RangeHeader.selection(field);
    }

    private static S3ErrorException invalid(S3ErrorCode code, String field, String message) {
        return new S3ErrorException(code, message)
                .with("ArgumentName", "x-amz-copy-source-range")
                .with("ArgumentValue", field);
    }
}
