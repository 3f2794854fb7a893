package dev.anvil.gateway.protocol.s3.header;

import dev.anvil.catalogue.WritePreconditions;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.HttpDates;
import dev.anvil.s3.http.RequestHeaders;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The conditions for changing an object. They are checked in the catalogue's transaction. */
public final class WritePreconditionsParser {
    private WritePreconditionsParser() {}

    public static WritePreconditions ofPut(RequestHeaders headers) {
        return new WritePreconditions(
                tag(headers, "if-match"), tag(headers, "if-none-match"), null, unmodifiedSince(headers), null);
    }

    public static WritePreconditions ofDelete(RequestHeaders headers) {
        WritePreconditions conditions = ofDeletion(
                headers.get("if-match"),
                headers.get("x-amz-if-match-last-modified-time"),
                headers.get("x-amz-if-match-size"));
        Instant since = unmodifiedSince(headers);
        Instant modified = conditions.ifUnmodifiedSince();
        return new WritePreconditions(
                conditions.ifMatch(),
                null,
                null,
                since == null || modified != null && modified.isBefore(since) ? modified : since,
                conditions.ifSize());
    }

    private static @Nullable Instant unmodifiedSince(RequestHeaders headers) {
        String date = headers.get("if-unmodified-since");
        return date == null ? null : instant(date);
    }

    /** Parses the conditions of a deletion that is listed in a document. */
    public static WritePreconditions ofDeletion(
            @Nullable String tag, @Nullable String modified, @Nullable String size) {
        Instant instant = modified == null ? null : instant(modified);
        return new WritePreconditions(
                tag == null ? null : EntityTagParser.unquote(tag), null, null, instant, number(size));
    }

    private static @Nullable String tag(RequestHeaders headers, String name) {
        return headers.first(name).map(EntityTagParser::unquote).orElse(null);
    }

    /** An invalid condition must not be ignored, because the object would be deleted regardless. */
    private static Instant instant(String modified) {
        return HttpDates.parse(modified)
                .orElseThrow(() -> new S3ErrorException(
                        S3ErrorCode.INVALID_ARGUMENT,
                        "The last modification time of the condition is not a valid date."));
    }

    private static @Nullable Long number(@Nullable String size) {
        try {
            return size == null ? null : Long.valueOf(size);
        } catch (NumberFormatException _) {
            throw new S3ErrorException(S3ErrorCode.INVALID_ARGUMENT, "The size of the condition is not a number.");
        }
    }
}
