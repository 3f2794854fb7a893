package dev.anvil.model;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;

/** A moment in the history of a bucket. Its text fits into a bucket name: {@code photos--at-20261225t180000z}. */
public sealed interface PointInTime {
    /** Separates the name of a bucket from the point in time at which it is read. */
    String SEPARATOR = "--at-";

    /** Accepts the name of a snapshot, a time as in RFC 3339, and the result of {@code toString}. */
    static PointInTime parse(String text) {
        return !text.isEmpty() && Character.isDigit(text.charAt(0)) ? Time.parse(text) : new SnapshotName(text);
    }

    /** Returns the name by which S3 clients read the bucket as it was then, unless it is too long. */
    default Optional<BucketName> nameOf(BucketName bucket) {
        return Optional.of(bucket + SEPARATOR + this)
                .filter(BucketName::isValid)
                .map(BucketName::new);
    }

    /** The moment at which this snapshot was created. */
    record SnapshotName(String value) implements PointInTime {
        private static final int MAX_LENGTH = 32;

        public SnapshotName {
            if (!isValid(value)) {
                throw new IllegalArgumentException("invalid name of a snapshot: '" + value + "' (up to " + MAX_LENGTH
                        + " characters of a-z, 0-9 and single '-', beginning with a letter and not ending with '-')");
            }
        }

        private static boolean isValid(String name) {
            return !name.isEmpty()
                    && name.length() <= MAX_LENGTH
                    && name.charAt(0) >= 'a'
                    && !name.endsWith("-")
                    && !name.contains("--")
                    && name.chars().allMatch(c -> (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-');
        }

        @Override
        public String toString() {
            return value;
        }
    }

    /** A time by the clock of the catalogue, which counts microseconds. */
    record Time(Instant value) implements PointInTime {
        private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59Z");
        private static final DateTimeFormatter COMPACT = new DateTimeFormatterBuilder()
                .appendValue(ChronoField.YEAR, 4)
                .appendPattern("MMdd't'HHmmss")
                .appendFraction(ChronoField.NANO_OF_SECOND, 0, 6, false)
                .appendLiteral('z')
                .toFormatter(Locale.ROOT)
                .withResolverStyle(ResolverStyle.STRICT)
                .withZone(ZoneOffset.UTC);

        public Time {
            if (value.isBefore(Instant.EPOCH) || value.isAfter(LATEST)) {
                throw new IllegalArgumentException("the time " + value + " is not between the years 1970 and 9999");
            }
            value = value.truncatedTo(ChronoUnit.MICROS);
        }

        /** Returns the last point in time before a change. */
        public static Time justBefore(Instant change) {
            return new Time(change.minus(1, ChronoUnit.MICROS));
        }

        private static Time parse(String text) {
            try {
                return new Time(
                        text.contains(":")
                                ? OffsetDateTime.parse(text).toInstant()
                                : COMPACT.parse(text, Instant::from));
            } catch (DateTimeException e) {
                throw new IllegalArgumentException(
                        "invalid time: '" + text + "' (examples: 2026-12-25T18:00:00Z, 20261225t180000z)", e);
            }
        }

        @Override
        public String toString() {
            return COMPACT.format(value);
        }
    }
}
