package dev.anvil.gc.sweep;

/**
 * Too many old shards of a drive are unknown to the catalogue. An operator must find the cause before anything is
 * deleted.
 */
public final class TooManyUnknownShardsException extends RuntimeException {
    TooManyUnknownShardsException(String message) {
        super(message);
    }
}
