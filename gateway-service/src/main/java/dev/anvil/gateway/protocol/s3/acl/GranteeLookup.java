package dev.anvil.gateway.protocol.s3.acl;

import static dev.anvil.s3.error.S3ErrorException.invalidArgument;

import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.backend.catalogue.TenantSource;
import dev.anvil.gateway.security.acl.Grantee;
import dev.anvil.s3.error.S3ErrorCode;
import dev.anvil.s3.error.S3ErrorException;
import java.util.List;
import java.util.Optional;

/**
 * Looks up the grantees of a list. Unknown ones are refused, because a mistyped id could later belong to another
 * tenant.
 */
final class GranteeLookup {
    private static final String CANONICAL_ID = "[0-9a-f]{64}";

    private final TenantSource tenants;

    GranteeLookup(TenantSource tenants) {
        this.tenants = tenants;
    }

    /** @param known a user that need not be looked up */
    Grantee withId(String id, Grantee.User known) {
        if (id.equals(known.id())) {
            return known;
        }
        return (id.matches(CANONICAL_ID) ? tenants.findByCanonicalId(id) : Optional.<Tenant>empty())
                .map(GranteeLookup::user)
                .orElseThrow(() -> invalidArgument("Invalid id", "CanonicalUser/ID", id));
    }

    Grantee withEmail(String email) {
        List<Tenant> found = tenants.findByEmail(email);
        if (found.isEmpty()) {
            throw new S3ErrorException(S3ErrorCode.UNRESOLVABLE_GRANT_BY_EMAIL);
        }
        if (found.size() > 1) {
            throw new S3ErrorException(S3ErrorCode.AMBIGUOUS_GRANT_BY_EMAIL);
        }
        return user(found.getFirst());
    }

    static Grantee group(String uri) {
        return Grantee.Group.ofUri(uri).orElseThrow(() -> invalidArgument("Invalid group uri", "Group/URI", uri));
    }

    static Grantee.User user(Tenant tenant) {
        return new Grantee.User(tenant.canonicalId(), tenant.displayName());
    }
}
