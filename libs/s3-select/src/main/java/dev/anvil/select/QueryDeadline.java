package dev.anvil.select;

import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits the duration of a query. It is checked between records and while the object is read, because a small
 * compressed object can contain gigabytes without a record. The evaluation of a single record has its own limit.
 */
final class QueryDeadline {
    static final Duration MAX_DURATION = Duration.ofMinutes(10);

    private final LongSupplier clock;
    private final long startNanos;

    QueryDeadline(LongSupplier clock) {
        this.clock = clock;
        this.startNanos = clock.getAsLong();
    }

    void check() {
        if (clock.getAsLong() - startNanos > MAX_DURATION.toNanos()) {
            throw new S3ErrorException(
                    S3ErrorCode.EXTERNAL_EVAL_EXCEPTION,
                    "The query takes longer than " + MAX_DURATION.toMinutes()
                            + " minutes. Use ScanRange to query parts of the object.");
        }
    }
}
