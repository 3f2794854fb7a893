package dev.anvil.client;

import dev.anvil.api.v1.ListRequestsRequest;

/**
 * Selects recent requests. Empty texts match all of them.
 *
 * @param user the name of a user or role
 * @param minStatus inclusive
 * @param maxStatus inclusive
 */
public record RequestFilter(String id, String user, String bucket, int minStatus, int maxStatus) {
    public static RequestFilter ofId(String id) {
        return new RequestFilter(id, "", "", 0, Integer.MAX_VALUE);
    }

    ListRequestsRequest message() {
        return ListRequestsRequest.newBuilder()
                .setRequestId(id)
                .setUser(user)
                .setBucket(bucket)
                .setMinStatus(minStatus)
                .setMaxStatus(maxStatus)
                .build();
    }
}
