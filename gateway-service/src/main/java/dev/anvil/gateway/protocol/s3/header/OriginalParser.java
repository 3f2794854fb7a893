package dev.anvil.gateway.protocol.s3.header;

import dev.anvil.catalogue.Original;
import dev.anvil.catalogue.attribute.AttributeChangeTimes;
import dev.anvil.gateway.protocol.s3.S3RequestContext;
import dev.anvil.model.VersionId;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.HttpDates;
import dev.anvil.s3.http.ReplicaHeaders;
import dev.anvil.s3.http.RequestHeaders;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** Finds the id and time of the original in a request that sends a replica. */
public final class OriginalParser {
    /**
     * The clock of the other store may have been ahead for a while. Its versions keep these times, so they are accepted
     * here as well, as far as the ordinals of versions reach.
     */
    private static final Instant LATEST = Instant.parse("2200-01-01T00:00:00Z");

    private OriginalParser() {}

    /** Returns null if the request does not send a replica. */
    public static @Nullable Original parse(S3RequestContext context) {
        return ReplicaHeaders.areIn(context.headers())
                ? new Original(
                        VersionParameter.of(context).orElse(VersionId.NULL),
                        parseTime(context),
                        ReplicaHeaders.restore(context.headers()))
                : null;
    }

    /** Returns the time or null. MinIO sends it at the end of a multipart upload, and the id at its beginning. */
    public static @Nullable Instant parseTime(S3RequestContext context) {
        return ReplicaHeaders.areIn(context.headers()) ? time(context.headers(), ReplicaHeaders.MODIFIED) : null;
    }

    /** Returns when the settings of the original were changed. */
    public static AttributeChangeTimes parseSettingTimes(S3RequestContext context) {
        RequestHeaders headers = context.headers();
        return ReplicaHeaders.areIn(headers)
                ? new AttributeChangeTimes(
                        time(headers, ReplicaHeaders.TAGS_CHANGED),
                        time(headers, ReplicaHeaders.RETENTION_CHANGED),
                        time(headers, ReplicaHeaders.LEGAL_HOLD_CHANGED))
                : AttributeChangeTimes.NONE;
    }

    private static @Nullable Instant time(RequestHeaders headers, String name) {
        String text = headers.get(name);
        return text == null
                ? null
                : HttpDates.parseIso(text)
                        .map(time -> time.truncatedTo(ChronoUnit.MILLIS))
                        .filter(time -> time.isAfter(Instant.EPOCH) && time.isBefore(LATEST))
                        .orElseThrow(() -> new S3ErrorException(
                                S3ErrorCode.INVALID_ARGUMENT,
                                "The header " + name + " must be a time between 1970 and 2200, such as"
                                        + " 2026-12-24T18:00:00Z, not '" + text + "'."));
    }
}
