package dev.anvil.catalogue.rebalancing;

import java.util.OptionalLong;

/**
 * What a worker reports about the range of blobs that it rebalances.
 *
 * @param movedBytes the bytes that were written since the last report
 * @param remainingBytes empty until the blobs of the range have been examined
 * @param failedBlobs the blobs that could not be moved at the last attempt
 * @param waiting whether the worker waits for repairs or drains
 */
public record RangeProgress(
        long movedBytes,
        OptionalLong remainingBytes,
        long bytesPerSecond,
        long failedBlobs,
        boolean waiting,
        boolean finished) {
    public static final RangeProgress STARTED = new RangeProgress(0, OptionalLong.empty(), 0, 0, false, false);

    public RangeProgress {
        if (movedBytes < 0 || remainingBytes.orElse(0) < 0 || bytesPerSecond < 0 || failedBlobs < 0) {
            throw new IllegalArgumentException("the progress of a range cannot have negative numbers");
        }
    }
}
