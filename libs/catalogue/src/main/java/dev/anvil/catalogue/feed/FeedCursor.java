package dev.anvil.catalogue.feed;

import java.util.HexFormat;

/**
 * The position after an event in the feed of a bucket. Clients know only its text.
 *
 * @param position increases by one with each event of the bucket
 * @param stamp differs for the same position in another bucket, and after the database was restored
 */
public record FeedCursor(long position, long stamp) {
    private static final int DIGITS = 16;

    /** @throws IllegalArgumentException if the text is not the result of {@link #toString} */
    public static FeedCursor parse(String text) {
        if (text.length() != 2 * DIGITS || !text.chars().allMatch(HexFormat::isHexDigit)) {
            throw new IllegalArgumentException(
                    "the cursor must have 32 hexadecimal digits: pass it as the feed or a snapshot has returned it");
        }
        return new FeedCursor(positionOf(text), HexFormat.fromHexDigitsToLong(text, DIGITS, 2 * DIGITS));
    }

    /** Returns the position in a cursor that the catalogue has returned. */
    public static long positionOf(String text) {
        return HexFormat.fromHexDigitsToLong(text, 0, DIGITS);
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(position) + HexFormat.of().toHexDigits(stamp);
    }
}
