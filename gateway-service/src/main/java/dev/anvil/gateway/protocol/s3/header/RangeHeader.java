package dev.anvil.gateway.protocol.s3.header;

import dev.anvil.model.ByteRange;
import dev.anvil.model.ByteSelection;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the header {@code Range}. Several ranges and invalid values are ignored, so that the whole object is returned,
 * as HTTP permits.
 */
public final class RangeHeader {
    private static final Pattern SINGLE_RANGE = Pattern.compile("bytes=([0-9]{0,19})-([0-9]{0,19})");

    private RangeHeader() {}

    /**
     * Returns the requested range for an object of the given size. Throws InvalidRange if it contains no byte of the
     * object.
     */
    public static Optional<ByteRange> parse(String field, long size) {
        Matcher matcher = SINGLE_RANGE.matcher(field);
        if (!matcher.matches() || matcher.group(1).isEmpty() && matcher.group(2).isEmpty()) {
            return Optional.empty();
        }
        if (matcher.group(1).isEmpty()) {
            return Optional.of(suffix(field, number(matcher.group(2)), size));
        }
        long first = number(matcher.group(1));
        long last = matcher.group(2).isEmpty() ? Long.MAX_VALUE : number(matcher.group(2));
        if (last < first) {
            return Optional.empty();
        }
        if (first >= size) {
            throw unsatisfiable(field, size);
        }
        return Optional.of(new ByteRange(first, Math.min(last, size - 1) - first + 1));
    }

    /** Returns the bytes to look up before the size is known, which include those that {@link #parse} returns. */
    public static ByteSelection selection(String field) {
        Matcher matcher = SINGLE_RANGE.matcher(field);
        if (!matcher.matches() || matcher.group(1).isEmpty() && matcher.group(2).isEmpty()) {
            return ByteSelection.ALL;
        }
        if (matcher.group(1).isEmpty()) {
            return ByteSelection.last(Math.max(1, number(matcher.group(2))));
        }
        long first = number(matcher.group(1));
        long last = matcher.group(2).isEmpty() ? Long.MAX_VALUE : number(matcher.group(2));
        if (last < first) {
            return ByteSelection.ALL;
        }
        return ByteSelection.range(first, last == Long.MAX_VALUE ? 0 : last - first + 1);
    }

    private static ByteRange suffix(String field, long requested, long size) {
        if (requested == 0 || size == 0) {
            throw unsatisfiable(field, size);
        }
        long length = Math.min(requested, size);
        return new ByteRange(size - length, length);
    }

    private static long number(String digits) {
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException _) {
            // Larger than any object.
            return Long.MAX_VALUE;
        }
    }

    private static S3ErrorException unsatisfiable(String field, long size) {
        return new S3ErrorException(S3ErrorCode.INVALID_RANGE)
                .with("RangeRequested", field)
                .with("ActualObjectSize", Long.toString(size))
                .withHeader("Content-Range", "bytes */" + size);
    }

    /** Returns the value of {@code Content-Range}. */
    public static String contentRange(ByteRange range, long size) {
        return "bytes " + range.offset() + "-" + (range.end() - 1) + "/" + size;
    }
}
