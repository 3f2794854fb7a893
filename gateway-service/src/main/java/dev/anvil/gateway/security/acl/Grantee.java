package dev.anvil.gateway.security.acl;

import java.util.Arrays;
import java.util.Optional;

/** The recipient of a grant. */
public sealed interface Grantee {
    /** A tenant, by its canonical id and display name. */
    record User(String id, String displayName) implements Grantee {}

    /** A predefined group. */
    enum Group implements Grantee {
        ALL_USERS("http://acs.amazonaws.com/groups/global/AllUsers"),
        AUTHENTICATED_USERS("http://acs.amazonaws.com/groups/global/AuthenticatedUsers"),
        LOG_DELIVERY("http://acs.amazonaws.com/groups/s3/LogDelivery");

        private final String uri;

        Group(String uri) {
            this.uri = uri;
        }

        public String uri() {
            return uri;
        }

        public static Optional<Group> ofUri(String uri) {
            return Arrays.stream(values())
                    .filter(group -> group.uri.equals(uri))
                    .findFirst();
        }

        boolean isPublic() {
            return this != LOG_DELIVERY;
        }
    }
}
