package dev.anvil.select.sql;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import org.jspecify.annotations.Nullable;

/**
 * Limits the work for one record. A short expression can refer to a long column thousands of times, or match it with a
 * pattern that has many wildcards.
 */
public final class WorkLimit {
    /** The maximum number of characters and attributes that are read for one record, which takes about a second. */
    private static final long MAX_STEPS = 1L << 27;

    /** Copied text also needs memory until the record is evaluated. This limits it to 8 MiB. */
    private static final int STEPS_PER_COPIED_CHAR = 32;

    /** The maximum length of a text. AWS limits results to the same length. */
    static final int MAX_TEXT_CHARS = 1 << 20;

    private long steps;
    private long aggregatedChars;

    WorkLimit() {}

    void startRecord() {
        steps = 0;
    }

    public void add(long more) {
        steps += more;
        if (steps > MAX_STEPS) {
            throw new S3ErrorException(
                    S3ErrorCode.EXTERNAL_EVAL_EXCEPTION,
                    "The evaluation of a record takes too long. Simplify the query.");
        }
    }

    Value add(Value value) {
        add(length(value));
        return value;
    }

    /** Counts a value that an operator or function has created. */
    Value addCopy(Value value) {
        add((long) STEPS_PER_COPIED_CHAR * length(value));
        return value;
    }

    /** Limits the text that all aggregate functions keep between records. */
    void replaceAggregated(@Nullable Value previous, Value value) {
        aggregatedChars += length(value) - length(previous);
        if (aggregatedChars > MAX_TEXT_CHARS) {
            throw new S3ErrorException(
                    S3ErrorCode.OVER_MAX_RECORD_SIZE, "The results of the aggregate functions are longer than 1 MB.");
        }
    }

    private static int length(@Nullable Value value) {
        return value instanceof Value.Text text ? text.value().length() : 0;
    }
}
