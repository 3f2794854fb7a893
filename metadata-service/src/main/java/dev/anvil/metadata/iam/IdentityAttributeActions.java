package dev.anvil.metadata.iam;

import static java.util.Map.entry;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.Identity;
import dev.anvil.metadata.identity.IdentityChangeNotifier;
import dev.anvil.metadata.identity.IdentityKind;
import java.util.Map;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Actions for the tags and permissions boundaries of users and roles. */
@GlobalComponent
final class IdentityAttributeActions implements IamActionFamily {
    private final IdentityActionSupport identities;
    private final ManagedPolicyLookup policies;
    private final JdbcClient jdbc;
    private final IdentityChangeNotifier changes;
    private final IamTagRows tags;

    IdentityAttributeActions(
            IdentityActionSupport identities,
            ManagedPolicyLookup policies,
            @Global JdbcClient jdbc,
            IdentityChangeNotifier changes) {
        this.identities = identities;
        this.policies = policies;
        this.jdbc = jdbc;
        this.changes = changes;
        this.tags = new IamTagRows(jdbc, "identity_tag", "identity_id");
    }

    @Override
    public Map<String, IamActionHandler> actions() {
        return Map.ofEntries(
                entry("TagUser", (call, _) -> tag(call, IdentityKind.USER)),
                entry("TagRole", (call, _) -> tag(call, IdentityKind.ROLE)),
                entry("UntagUser", (call, _) -> untag(call, IdentityKind.USER)),
                entry("UntagRole", (call, _) -> untag(call, IdentityKind.ROLE)),
                entry("ListUserTags", (call, result) -> tags.list(call, result, id(call, IdentityKind.USER))),
                entry("ListRoleTags", (call, result) -> tags.list(call, result, id(call, IdentityKind.ROLE))),
                entry("PutUserPermissionsBoundary", (call, _) -> putBoundary(call, IdentityKind.USER)),
                entry("PutRolePermissionsBoundary", (call, _) -> putBoundary(call, IdentityKind.ROLE)),
                entry("DeleteUserPermissionsBoundary", (call, _) -> deleteBoundary(call, IdentityKind.USER)),
                entry("DeleteRolePermissionsBoundary", (call, _) -> deleteBoundary(call, IdentityKind.ROLE)));
    }

    /** Stores the tags and the boundary that a new user or role is created with. */
    void addAll(IamCall call, Identity identity) {
        tags.add(identity.identityId(), call.tags());
        if (call.has("PermissionsBoundary")) {
            setBoundary(call, identity.identityId());
        }
    }

    void write(IamXmlWriter result, Identity identity) {
        jdbc.sql("select boundary from identity where identity_id = ? and boundary is not null")
                .param(identity.identityId())
                .query(String.class)
                .optional()
                .ifPresent(arn -> result.element(
                        "PermissionsBoundary",
                        boundary -> boundary.text("PermissionsBoundaryType", "Policy")
                                .text("PermissionsBoundaryArn", arn)));
        tags.write(result, identity.identityId());
    }

    private UUID id(IamCall call, IdentityKind kind) {
        return identities.get(call, kind).identityId();
    }

    private void tag(IamCall call, IdentityKind kind) {
        UUID identity = id(call, kind);
        tags.add(identity, call.tags());
        changes.identityChanged(identity);
    }

    private void untag(IamCall call, IdentityKind kind) {
        UUID identity = id(call, kind);
        tags.remove(identity, call.members("TagKeys"));
        changes.identityChanged(identity);
    }

    private void putBoundary(IamCall call, IdentityKind kind) {
        Identity identity = identities.get(call, kind);
        setBoundary(call, identity.identityId());
        changes.identityChanged(identity.identityId());
    }

    private void setBoundary(IamCall call, UUID identity) {
        jdbc.sql("update identity set boundary = ? where identity_id = ?")
                .params(policies.require(call, "PermissionsBoundary").arn(), identity)
                .update();
    }

    private void deleteBoundary(IamCall call, IdentityKind kind) {
        Identity identity = identities.get(call, kind);
        jdbc.sql("update identity set boundary = null where identity_id = ?")
                .param(identity.identityId())
                .update();
        changes.identityChanged(identity.identityId());
    }
}
