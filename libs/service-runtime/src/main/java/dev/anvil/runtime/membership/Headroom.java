package dev.anvil.runtime.membership;

/**
 * The free space that a drive needs for the writes that arrive until deleted shards have given their space back. The
 * space for compaction is the drive's reserve, which never counts as free. See docs/adr/0067-headroom.md.
 */
public final class Headroom {
    /** What a rotating disk writes in a minute. Faster clients wait for the space. */
    private static final long MAX_BYTES = 60 * 250_000_000L;

    /** A small drive is filled within that minute, so it could otherwise keep no history at all. */
    private static final int SMALL_DRIVE_DIVISOR = 50;

    private Headroom() {}

    /** @param spaceBytes what Anvil uses and could still use, without the files of other programs */
    public static long forDriveOf(long spaceBytes) {
        return Math.min(MAX_BYTES, spaceBytes / SMALL_DRIVE_DIVISOR);
    }
}
