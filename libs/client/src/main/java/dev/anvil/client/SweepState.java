package dev.anvil.client;

import java.time.Instant;

/**
 * Whether the automatic deletion of shards is halted.
 *
 * @param epoch the epoch of the catalogue
 * @param seenEpoch the epoch that a drive has seen, if it is higher; otherwise 0
 * @param since when it was halted; empty if it is not
 */
public record SweepState(boolean halted, long epoch, long seenEpoch, String since) {
    static SweepState of(dev.anvil.admin.v1.SweepState message) {
        return new SweepState(
                message.getHalted(),
                message.getEpoch(),
                message.getSeenEpoch(),
                message.getHalted()
                        ? Instant.ofEpochMilli(message.getHaltedMillis()).toString()
                        : "");
    }
}
