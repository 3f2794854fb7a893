package dev.anvil.model;

import java.util.Optional;

/**
 * The one number for the formats of all files that Anvil writes. Data folders, drives and backups record it. Databases
 * need no number, because the checksum of their first migration identifies their format.
 *
 * <p>Release 0.1.0 has format 7, and lower numbers are refused before the data is touched. A version that raises
 * {@link #CURRENT} must still read all formats from 7 on (docs/reference/stability.md).
 */
public final class DataFormat {
    public static final int CURRENT = 7;

    private static final int FIRST_RELEASED = 7;

    /** Follows the name of the data in a refusal. */
    public static final String UNRELEASED =
            "was written by an unreleased build of Anvil, in a format that this version cannot read";

    public static final String HOW_TO_COPY = """
            use it with the build that wrote it, and copy the objects to a new store.
              1. Start this version beside that build, on other ports, with a new data folder (--data DIR), and
                 with empty drives and databases.
              2. Copy each bucket with an S3 client, for example: rclone sync --metadata old:BUCKET new:BUCKET
              3. Create the users and the settings of the buckets again. Former versions of objects are not copied""";

    private DataFormat() {}

    /**
     * Returns why data in this format cannot be used and what to do, or empty if it can be used.
     *
     * @param subject begins the message, such as "the drive"
     */
    public static Optional<String> refusal(String subject, int format) {
        if (format > CURRENT) {
            return Optional.of(
                    subject + " has format " + format + ", but this version of Anvil supports only formats up to "
                            + CURRENT + ": start the version that wrote it, or a newer one");
        }
        return format < FIRST_RELEASED
                ? Optional.of(subject + " " + UNRELEASED + ": " + HOW_TO_COPY)
                : Optional.empty();
    }
}
