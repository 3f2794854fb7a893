package dev.anvil.gateway.protocol.s3.lock;

import static dev.anvil.s3.error.S3ErrorException.invalidArgument;

import dev.anvil.catalogue.attribute.Protection;
import dev.anvil.catalogue.attribute.Retention;
import dev.anvil.gateway.operation.bucket.BucketObjectLock;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import dev.anvil.s3.http.HttpDates;
import dev.anvil.s3.http.ReplicaHeaders;
import dev.anvil.s3.http.RequestHeaders;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The headers of object lock in requests and responses. */
public final class ObjectLockHeaders {
    private static final String MODE = "x-amz-object-lock-mode";
    private static final String RETAIN_UNTIL = "x-amz-object-lock-retain-until-date";
    private static final String LEGAL_HOLD = "x-amz-object-lock-legal-hold";
    private static final String EVENT_HOLD = "x-amz-object-lock-event-hold";
    private static final String BYPASS = "x-amz-bypass-governance-retention";
    private static final DateTimeFormatter MILLIS = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private static final Instant LAST_RETENTION = Instant.parse("9999-12-31T23:59:59.999999999Z");

    private ObjectLockHeaders() {}

    /** Returns the lock that the request specifies for a new object. */
    public static Protection of(RequestHeaders headers, Instant now) {
        if (!headers.first(EVENT_HOLD).orElse("OFF").equals("OFF")) {
            throw new S3ErrorException(
                            S3ErrorCode.NOT_IMPLEMENTED,
                            "The header '" + EVENT_HOLD + "' can only be OFF. Use a legal hold.")
                    .with("Header", EVENT_HOLD);
        }
        return new Protection(
                retention(headers, now).orElse(null),
                headers.first(LEGAL_HOLD).map(ObjectLockHeaders::isOn).orElse(null),
                null);
    }

    private static Optional<Retention> retention(RequestHeaders headers, Instant now) {
        String mode = headers.get(MODE);
        String until = headers.get(RETAIN_UNTIL);
        if (mode == null && until == null) {
            return Optional.empty();
        }
        if (mode == null || until == null) {
            throw invalidArgument(
                    "x-amz-object-lock-retain-until-date and x-amz-object-lock-mode must both be supplied",
                    mode == null ? MODE : RETAIN_UNTIL,
                    "");
        }
        return Optional.of(new Retention(
                BucketObjectLock.mode(mode)
                        .orElseThrow(() -> invalidArgument("Unknown wormMode directive.", MODE, mode)),
                requireFuture(
                        instant(until)
                                .orElseThrow(() -> invalidArgument(
                                        "The retain until date must be provided in ISO 8601 format",
                                        RETAIN_UNTIL,
                                        until)),
                        // The retention of a replica may have ended.
                        ReplicaHeaders.areIn(headers) ? Instant.EPOCH : now)));
    }

    public static Optional<Instant> instant(String text) {
        return HttpDates.parseIso(text.strip());
    }

    public static Instant requireFuture(Instant until, Instant now) {
        if (!until.isAfter(now)) {
            throw invalidArgument("The retain until date must be in the future!", RETAIN_UNTIL, until.toString());
        }
        if (until.isAfter(LAST_RETENTION)) {
            throw invalidArgument(
                    "The retain until date must not be after the year 9999.", RETAIN_UNTIL, until.toString());
        }
        return until;
    }

    private static boolean isOn(String text) {
        return switch (text) {
            case "ON" -> true;
            case "OFF" -> false;
            default -> throw invalidArgument("Legal Hold must be either of 'ON' or 'OFF'", LEGAL_HOLD, text);
        };
    }

    /** Returns whether the client requests to bypass governance mode; the permission is checked separately. */
    public static boolean requestsBypass(RequestHeaders headers) {
        return headers.first(BYPASS).filter("true"::equalsIgnoreCase).isPresent();
    }

    /** Returns the headers with which an upload would request this retention. */
    public static Map<String, String> ofRetention(@Nullable Retention retention) {
        return retention == null
                ? Map.of()
                : Map.of(
                        MODE,
                        retention.mode().name(),
                        RETAIN_UNTIL,
                        retention.until().toString());
    }

    public static Map<String, String> ofLegalHold(boolean on) {
        return Map.of(LEGAL_HOLD, on ? "ON" : "OFF");
    }

    public static S3Response addTo(S3Response response, Protection protection) {
        Retention retention = protection.retention();
        S3Response result = retention == null
                ? response
                : response.header(MODE, retention.mode().name()).header(RETAIN_UNTIL, MILLIS.format(retention.until()));
        return result.header(LEGAL_HOLD, onOrOff(protection.legalHold()));
    }

    public static @Nullable String onOrOff(@Nullable Boolean legalHold) {
        return legalHold == null ? null : legalHold ? "ON" : "OFF";
    }
}
