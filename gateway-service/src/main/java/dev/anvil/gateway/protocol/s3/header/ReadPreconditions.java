package dev.anvil.gateway.protocol.s3.header;

import dev.anvil.model.ETag;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.HttpDates;
import dev.anvil.s3.http.RequestHeaders;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The conditions for reading an object, evaluated in the order of RFC 9110, section 13.2.2. */
public record ReadPreconditions(
        String prefix,
        @Nullable String ifMatch,
        @Nullable String ifNoneMatch,
        @Nullable Instant ifModifiedSince,
        @Nullable Instant ifUnmodifiedSince) {
    /** The result of evaluating the conditions. */
    public enum Result {
        PROCEED,
        NOT_MODIFIED,
        FAILED
    }

    public static ReadPreconditions of(RequestHeaders headers) {
        return of(headers, "");
    }

    /** Parses the conditions on the source of a copy. */
    public static ReadPreconditions ofSource(RequestHeaders headers) {
        return of(headers, "x-amz-copy-source-");
    }

    private static ReadPreconditions of(RequestHeaders headers, String prefix) {
        return new ReadPreconditions(
                prefix,
                headers.get(prefix + "if-match"),
                headers.get(prefix + "if-none-match"),
                date(headers, prefix + "if-modified-since"),
                date(headers, prefix + "if-unmodified-since"));
    }

    /**
     * Returns whether the requested range may be returned. If the object has changed since the client received the
     * first bytes, it needs the whole object, see RFC 9110, section 13.1.5.
     */
    public static boolean allowRange(RequestHeaders headers, ETag tag, Instant modified) {
        String validator = headers.get("if-range");
        return validator == null
                || validator.equals(tag.quoted())
                || modified.truncatedTo(ChronoUnit.SECONDS).equals(date(headers, "if-range"));
    }

    private static @Nullable Instant date(RequestHeaders headers, String name) {
        Optional<Instant> date = headers.first(name).flatMap(HttpDates::parse);
        return date.orElse(null);
    }

    /** Returns the error for a condition that does not hold, with its name as on AWS. */
    public S3ErrorException error(Result result) {
        String condition = result == Result.FAILED
                ? ifMatch == null ? "If-Unmodified-Since" : "If-Match"
                : ifNoneMatch == null ? "If-Modified-Since" : "If-None-Match";
        return new S3ErrorException(S3ErrorCode.PRECONDITION_FAILED).with("Condition", prefix + condition);
    }

    public Result evaluate(ETag tag, Instant modified) {
        // HTTP dates have no fractions of a second.
        Instant since = modified.truncatedTo(ChronoUnit.SECONDS);
        if (ifMatch != null) {
            if (!EntityTagParser.matches(ifMatch, tag)) {
                return Result.FAILED;
            }
        } else if (ifUnmodifiedSince != null && since.isAfter(ifUnmodifiedSince)) {
            return Result.FAILED;
        }
        if (ifNoneMatch != null) {
            return EntityTagParser.matches(ifNoneMatch, tag) ? Result.NOT_MODIFIED : Result.PROCEED;
        }
        return ifModifiedSince != null && !since.isAfter(ifModifiedSince) ? Result.NOT_MODIFIED : Result.PROCEED;
    }
}
