package dev.anvil.model;

import java.util.regex.Pattern;

/** The name of a region, as set by {@code REGION} and as contained in signatures. */
public record RegionName(String value) {
    private static final Pattern PATTERN = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

    /** The region of an installation whose operator has not named one. It is the default of S3 and its clients too. */
    public static final RegionName DEFAULT = new RegionName("us-east-1");

    public RegionName {
        if (!isValid(value)) {
            throw new IllegalArgumentException("invalid region name: '" + value
                    + "' (1 to 63 characters of a-z, 0-9 and '-', beginning and ending with a letter or digit)");
        }
    }

    public static boolean isValid(String candidate) {
        return PATTERN.matcher(candidate).matches();
    }

    @Override
    public String toString() {
        return value;
    }
}
