package dev.anvil.gateway.operation.bucket;

import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.catalogue.attribute.RetentionMode;
import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.backend.cache.ParsedSettings;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import dev.anvil.s3.xml.XmlWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The object lock configuration of a bucket with its default retention. */
public record BucketObjectLock(@Nullable DefaultRetention rule) {
    private static final int MAX_DAYS = 36_500;
    private static final int MAX_YEARS = 100;

    private static final ParsedSettings<Optional<BucketObjectLock>> PARSED =
            new ParsedSettings<>(bucket -> bucket.setting(BucketSetting.OBJECT_LOCK)
                    .map(document -> parse(document.getBytes(StandardCharsets.UTF_8))));

    /** The configuration without a default retention. */
    public static final BucketObjectLock WITHOUT_DEFAULT = new BucketObjectLock(null);

    /** The default retention of new objects. */
    public record DefaultRetention(RetentionMode mode, Period period) {}

    /** Returns empty if object lock is not enabled. */
    public static Optional<BucketObjectLock> of(Bucket bucket) {
        return PARSED.of(bucket);
    }

    /** Returns the retention of an object that is created now, or null if the bucket has no default. */
    public static @Nullable Retention defaultRetention(Bucket bucket, Instant now) {
        return of(bucket).flatMap(lock -> lock.retention(bucket, now)).orElse(null);
    }

    public static BucketObjectLock require(Bucket bucket) {
        return of(bucket)
                .orElseThrow(() -> new S3ErrorException(
                        S3ErrorCode.INVALID_REQUEST, "Bucket is missing Object Lock Configuration"));
    }

    public static BucketObjectLock parse(byte[] document) {
        return XmlReader.parse(document, "ObjectLockConfiguration", BucketObjectLock::parse);
    }

    private static BucketObjectLock parse(XmlElement root) {
        if (!root.text("ObjectLockEnabled").map(String::strip).equals(Optional.of("Enabled"))) {
            throw XmlReader.malformed();
        }
        return new BucketObjectLock(
                root.child("Rule").map(BucketObjectLock::rule).orElse(null));
    }

    private static DefaultRetention rule(XmlElement rule) {
        XmlElement retention = rule.requiredChild("DefaultRetention");
        retention.refuse("DefaultEventHold", "Use a default retention in days or years.");
        RetentionMode mode =
                mode(retention.text("Mode").map(String::strip).orElse("")).orElseThrow(XmlReader::malformed);
        Optional<String> days = retention.text("Days");
        Optional<String> years = retention.text("Years");
        if (days.isPresent() == years.isPresent()) {
            throw XmlReader.malformed();
        }
        return new DefaultRetention(
                mode,
                days.map(text -> Period.ofDays(number(text, MAX_DAYS)))
                        .orElseGet(() -> Period.ofYears(number(years.orElseThrow(), MAX_YEARS))));
    }

    private static int number(String text, int max) {
        try {
            int number = Integer.parseInt(text.strip());
            if (number < 1 || number > max) {
                throw new S3ErrorException(S3ErrorCode.INVALID_RETENTION_PERIOD);
            }
            return number;
        } catch (NumberFormatException _) {
            throw XmlReader.malformed();
        }
    }

    /**
     * Returns the retention of an object that is created now. Throws if it exceeds the limit of the tenant, because a
     * shorter one would protect less than the bucket promises.
     */
    public Optional<Retention> retention(Bucket bucket, Instant now) {
        Optional<Retention> retention = Optional.ofNullable(rule)
                .map(defaultRetention -> new Retention(
                        defaultRetention.mode(),
                        now.atOffset(ZoneOffset.UTC)
                                .plus(defaultRetention.period())
                                .toInstant()));
        retention.ifPresent(lock -> bucket.quotas().requireLockAllowed(lock.until(), now));
        return retention;
    }

    /** Returns the document that is stored and returned. */
    public String document() {
        return XmlWriter.document(xml -> {
            xml.openRoot("ObjectLockConfiguration").element("ObjectLockEnabled", "Enabled");
            if (rule != null) {
                Period period = rule.period();
                xml.open("Rule")
                        .open("DefaultRetention")
                        .element("Mode", rule.mode().name());
                if (period.getYears() > 0) {
                    xml.element("Years", period.getYears());
                } else {
                    xml.element("Days", period.getDays());
                }
                xml.close().close();
            }
            xml.close();
        });
    }

    /** Accepts exactly the names that S3 defines. */
    public static Optional<RetentionMode> mode(String text) {
        return Arrays.stream(RetentionMode.values())
                .filter(mode -> mode.name().equals(text))
                .findFirst();
    }
}
