package dev.anvil.blob;

/** A unit that was read from a drive. */
public record FetchedUnit(int stripe, PooledBytes bytes) {
    public int length() {
        return bytes.length();
    }
}
