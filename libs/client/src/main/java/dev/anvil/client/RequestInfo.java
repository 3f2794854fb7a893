package dev.anvil.client;

import dev.anvil.api.v1.ListRequestsResponse;
import dev.anvil.api.v1.RecentRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A recent request. Values that are unknown are empty.
 *
 * @param user the name of the user or role; empty if the request was anonymous or its signature was not accepted
 * @param refusedAccessKey the id of the key whose signature was not accepted; of an unknown id only the end
 * @param session the name of the session, if the user is a role
 * @param key the key of the object, or the prefix of a listing
 * @param ignoredHeaders the names of the headers that had no effect
 * @param denial null unless policies have denied the request
 */
public record RequestInfo(
        String id,
        Instant ended,
        String tenant,
        String user,
        String refusedAccessKey,
        String session,
        String clientAddress,
        String operation,
        String bucket,
        String key,
        int status,
        String errorCode,
        String errorMessage,
        Duration duration,
        List<String> ignoredHeaders,
        @Nullable DenialInfo denial) {

    /**
     * The permission that was missing, and why.
     *
     * @param action empty if the bucket belongs to another account
     * @param resource an ARN
     * @param resourceIsPrefix whether the permission is needed for the keys that begin with the resource
     * @param statement the JSON of the deciding statement, or empty
     * @param allowable whether a further policy of the user or role would allow the action
     */
    public record DenialInfo(
            String action,
            String resource,
            boolean resourceIsPrefix,
            String listedPrefix,
            String reason,
            String statement,
            boolean allowable) {}

    /** Returns the bucket and the key as one text. */
    public String path() {
        return key.isEmpty() ? bucket : bucket + "/" + key;
    }

    static List<RequestInfo> of(ListRequestsResponse response) {
        return response.getRequestsList().stream().map(RequestInfo::of).toList();
    }

    private static RequestInfo of(RecentRequest request) {
        var denial = request.getDenial();
        return new RequestInfo(
                request.getRequestId(),
                Instant.ofEpochMilli(request.getEndedMillis()),
                request.getTenant(),
                request.getUser(),
                request.getRefusedAccessKey(),
                request.getSession(),
                request.getClientAddress(),
                request.getOperation(),
                request.getBucket(),
                request.getKey(),
                request.getStatus(),
                request.getErrorCode(),
                request.getErrorMessage(),
                Duration.of(request.getDurationMicros(), ChronoUnit.MICROS),
                List.copyOf(request.getIgnoredHeadersList()),
                request.hasDenial()
                        ? new DenialInfo(
                                denial.getAction(),
                                denial.getResource(),
                                denial.getResourceIsPrefix(),
                                denial.getListedPrefix(),
                                denial.getReason(),
                                denial.getStatement(),
                                denial.getAllowable())
                        : null);
    }
}
