package dev.anvil.select;

import dev.anvil.model.ByteRange;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of the object in which the selected records begin. Without a start, {@code end} is a number of bytes at the
 * end of the object.
 */
public record ScanRange(@Nullable Long start, @Nullable Long end) {
    public ScanRange {
        if (start == null && end == null || start != null && end != null && start > end) {
            throw new S3ErrorException(S3ErrorCode.INVALID_SCAN_RANGE);
        }
    }

    public static ScanRange of(XmlElement element) {
        return new ScanRange(number(element, "Start"), number(element, "End"));
    }

    private static @Nullable Long number(XmlElement element, String name) {
        String text = element.text(name).map(String::strip).orElse("");
        if (text.isEmpty()) {
            return null;
        }
        if (!text.matches("[0-9]{1,18}")) {
            throw new S3ErrorException(S3ErrorCode.INVALID_SCAN_RANGE);
        }
        return Long.parseLong(text);
    }

    /**
     * Opens the records that begin in this range. The first record of the object always comes first if it is a header.
     *
     * @param content opens a range of the object
     */
    public InputStream open(Function<ByteRange, InputStream> content, long size, InputFormat format) {
        byte[] delimiter = format.recordDelimiter().getBytes(StandardCharsets.UTF_8);
        long first = Math.min(size, start == null ? size - Math.min(size, end == null ? 0 : end) : start);
        long last = start == null || end == null ? size : end;
        // A record begins at the first byte of the range if a delimiter is directly before it.
        long from = Math.max(0, first - delimiter.length);
        InputStream records = new ScanRangeInputStream(
                content.apply(new ByteRange(from, size - from)), delimiter, from, last, first > 0);
        return first > 0 && format.hasHeader()
                ? new SequenceInputStream(
                        new ScanRangeInputStream(content.apply(ByteRange.whole(size)), delimiter, 0, 0, false), records)
                : records;
    }
}
