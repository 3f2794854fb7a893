package dev.anvil.metadata.iam;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.Identity;
import dev.anvil.metadata.identity.IdentityChangeNotifier;
import dev.anvil.metadata.identity.IdentityKind;
import dev.anvil.metadata.identity.IdentityRows;
import dev.anvil.metadata.tenant.LastAdministratorGuard;
import dev.anvil.model.AdminRole;
import dev.anvil.model.IamErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jdbc.core.JdbcAggregateOperations;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Shared code of the actions for users, groups and roles. */
@GlobalComponent
final class IdentityActionSupport {
    private final IdentityRows rows;
    private final JdbcAggregateOperations aggregates;
    private final JdbcClient jdbc;
    private final IdentityChangeNotifier changes;
    private final LastAdministratorGuard administratorGuard;

    IdentityActionSupport(
            IdentityRows rows,
            JdbcAggregateOperations aggregates,
            @Global JdbcClient jdbc,
            IdentityChangeNotifier changes,
            LastAdministratorGuard administratorGuard) {
        this.rows = rows;
        this.aggregates = aggregates;
        this.jdbc = jdbc;
        this.changes = changes;
        this.administratorGuard = administratorGuard;
    }

    /** Returns the name of the parameter that names an identity. */
    static String parameter(IdentityKind kind) {
        return kind.title() + "Name";
    }

    Identity get(IamCall call, IdentityKind kind) {
        String name = call.name(parameter(kind));
        return rows.find(call.tenant(), kind, name)
                .orElseThrow(() -> new IamFailure(
                        IamErrorCode.NO_SUCH_ENTITY,
                        "The " + kind.lowerCaseName() + " with name " + name + " cannot be found."));
    }

    /** Returns the user with the given name, or the calling user if there is no name. */
    Identity userOrCaller(IamCall call) {
        return call.has("UserName") ? get(call, IdentityKind.USER) : caller(call);
    }

    Identity caller(IamCall call) {
        return Optional.of(call.userId())
                .filter(id -> !id.isEmpty())
                .flatMap(rows::findByUniqueId)
                .filter(user -> user.tenantId().equals(call.tenant()))
                .orElseThrow(() -> new IamFailure(
                        IamErrorCode.VALIDATION_ERROR, "Must specify userName when calling with non-User credentials"));
    }

    /**
     * Fails if the user administers the installation and the caller does not. Otherwise an administrator of the account
     * could use the credentials of an administrator of the installation.
     */
    void requireControl(IamCall call, Identity user) {
        if (user.user() != null
                && user.user().adminRole() != AdminRole.NONE
                // With the administration API, the caller can belong to another account.
                && rows.findByUniqueId(call.userId())
                        .filter(caller -> caller.user() != null && caller.user().adminRole() == AdminRole.SUPER_ADMIN)
                        .isEmpty()) {
            throw new IamFailure(
                    IamErrorCode.ACCESS_DENIED,
                    "The user " + user.name()
                            + " has an admin role, so that only a super-admin can change the user or its access keys.");
        }
    }

    void insert(IamCall call, Identity identity, IamQuota quota) {
        quota.require(count(call, identity.kind()) + 1, identity.kind().lowerCaseName() + "s");
        requireUnusedName(call, identity, identity.name());
        aggregates.insert(identity);
    }

    long count(IamCall call, IdentityKind kind) {
        return jdbc.sql("select count(*) from identity where tenant_id = ? and kind = ? and root is not true")
                .params(call.tenant(), kind.name())
                .query(Long.class)
                .single();
    }

    /** Lists the identities of the account. */
    void list(IamCall call, IamXmlWriter result, IdentityKind kind, String element) {
        IamPageRequest page = kind == IdentityKind.ROLE ? call.page().ofLargeRows() : call.page();
        write(
                call,
                result,
                page,
                element,
                rows.list(call.tenant(), kind, call.pathPrefix(), page.after(), page.rows()));
    }

    void write(IamCall call, IamXmlWriter result, IamPageRequest page, String element, List<Identity> identities) {
        page.write(result, element, identities, Identity::name, (item, identity) -> write(call, item, identity));
    }

    /** Writes the elements that all kinds have. */
    static void write(IamCall call, IamXmlWriter result, Identity identity) {
        result.text("Path", identity.path());
        // The root user has no name in IAM.
        if (!identity.isRoot()) {
            result.text(parameter(identity.kind()), identity.name());
        }
        result.text(identity.kind().title() + "Id", identity.uniqueId())
                .text("Arn", identity.arn(call.accountId()))
                .time("CreateDate", identity.created());
        Identity.Role role = identity.role();
        if (role != null) {
            result.document("AssumeRolePolicyDocument", role.trustPolicy())
                    .text("Description", role.description())
                    .text("MaxSessionDuration", role.maxSessionSeconds());
        }
    }

    /** Changes the name and the path of a user or group. */
    void rename(IamCall call, Identity identity, String nameParameter) {
        String name = call.has(nameParameter) ? call.name(nameParameter) : identity.name();
        String path = call.has("NewPath") ? call.path("NewPath") : identity.path();
        requireUnusedName(call, identity, name);
        jdbc.sql("update identity set name = ?, path = ? where identity_id = ?")
                .params(name, path, identity.identityId())
                .update();
        changes.identityChanged(identity.identityId());
    }

    /** Deletes an identity that no other entity refers to. */
    void delete(Identity identity) {
        if (hasPolicies(identity.identityId())) {
            throw new IamFailure(
                    IamErrorCode.DELETE_CONFLICT, "Cannot delete entity, must delete or detach policies first.");
        }
        changes.identityChanged(identity.identityId());
        jdbc.sql("delete from identity where identity_id = ?")
                .param(identity.identityId())
                .update();
    }

    private boolean hasPolicies(UUID identity) {
        return jdbc.sql("""
                        select exists (select from inline_policy where identity_id = :identity)
                            or exists (select from attached_policy where identity_id = :identity)""").param("identity", identity).query(Boolean.class).single();
    }

    private void requireUnusedName(IamCall call, Identity identity, String name) {
        rows.find(call.tenant(), identity.kind(), name)
                .filter(existing -> !existing.identityId().equals(identity.identityId()))
                .ifPresent(existing -> {
                    throw new IamFailure(
                            IamErrorCode.ENTITY_ALREADY_EXISTS,
                            "The " + identity.kind().lowerCaseName() + " with name " + existing.name()
                                    + " already exists.");
                });
    }

    Identity lockForChange(IamCall call) {
        Identity user = userOrCaller(call);
        requireControl(call, user);
        administratorGuard.lock();
        return user;
    }

    void requireRemainingAdministrator(Identity user) {
        if (user.user() != null && user.user().adminRole() == AdminRole.SUPER_ADMIN) {
            administratorGuard.requireRemainingAdministrator();
        }
    }
}
