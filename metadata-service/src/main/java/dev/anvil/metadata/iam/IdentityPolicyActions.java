package dev.anvil.metadata.iam;

import static dev.anvil.metadata.identity.IdentityKind.GROUP;
import static dev.anvil.metadata.identity.IdentityKind.ROLE;
import static dev.anvil.metadata.identity.IdentityKind.USER;
import static java.util.Map.entry;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.Identity;
import dev.anvil.metadata.identity.IdentityChangeNotifier;
import dev.anvil.metadata.identity.IdentityKind;
import dev.anvil.model.IamErrorCode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Actions for the inline and attached policies of users, groups and roles. */
@GlobalComponent
final class IdentityPolicyActions implements IamActionFamily {
    private final IdentityActionSupport identities;
    private final ManagedPolicyLookup policies;
    private final JdbcClient jdbc;
    private final IdentityChangeNotifier changes;

    IdentityPolicyActions(
            IdentityActionSupport identities,
            ManagedPolicyLookup policies,
            @Global JdbcClient jdbc,
            IdentityChangeNotifier changes) {
        this.identities = identities;
        this.policies = policies;
        this.jdbc = jdbc;
        this.changes = changes;
    }

    @Override
    public Map<String, IamActionHandler> actions() {
        return Map.ofEntries(
                entry("PutUserPolicy", (call, _) -> put(call, USER)),
                entry("PutGroupPolicy", (call, _) -> put(call, GROUP)),
                entry("PutRolePolicy", (call, _) -> put(call, ROLE)),
                entry("GetUserPolicy", (call, result) -> get(call, result, USER)),
                entry("GetGroupPolicy", (call, result) -> get(call, result, GROUP)),
                entry("GetRolePolicy", (call, result) -> get(call, result, ROLE)),
                entry("ListUserPolicies", (call, result) -> list(call, result, USER)),
                entry("ListGroupPolicies", (call, result) -> list(call, result, GROUP)),
                entry("ListRolePolicies", (call, result) -> list(call, result, ROLE)),
                entry("DeleteUserPolicy", (call, _) -> delete(call, USER)),
                entry("DeleteGroupPolicy", (call, _) -> delete(call, GROUP)),
                entry("DeleteRolePolicy", (call, _) -> delete(call, ROLE)),
                entry("AttachUserPolicy", (call, _) -> attach(call, USER, IamQuota.POLICIES_PER_USER)),
                entry("AttachGroupPolicy", (call, _) -> attach(call, GROUP, IamQuota.POLICIES_PER_GROUP)),
                entry("AttachRolePolicy", (call, _) -> attach(call, ROLE, IamQuota.POLICIES_PER_ROLE)),
                entry("DetachUserPolicy", (call, _) -> detach(call, USER)),
                entry("DetachGroupPolicy", (call, _) -> detach(call, GROUP)),
                entry("DetachRolePolicy", (call, _) -> detach(call, ROLE)),
                entry("ListAttachedUserPolicies", (call, result) -> listAttached(call, result, USER)),
                entry("ListAttachedGroupPolicies", (call, result) -> listAttached(call, result, GROUP)),
                entry("ListAttachedRolePolicies", (call, result) -> listAttached(call, result, ROLE)));
    }

    private void put(IamCall call, IdentityKind kind) {
        Identity identity = identities.get(call, kind);
        jdbc.sql("""
                        insert into inline_policy (identity_id, name, document) values (?, ?, ?)
                        on conflict (identity_id, name) do update
                        set document = excluded.document, short_action = null, short_resource = null""")
                .params(identity.identityId(), call.name("PolicyName"), call.text("PolicyDocument"))
                .update();
        // Policies that were given in the short form are limited by their number instead.
        IamQuota.INLINE_POLICIES_SIZE.require(
                jdbc.sql(
                                "select sum(length(document)) from inline_policy where identity_id = ? and short_action is null")
                        .param(identity.identityId())
                        .query(Long.class)
                        .single(),
                "the size of all inline policies of a " + kind.lowerCaseName());
        changes.identityChanged(identity.identityId());
    }

    private void get(IamCall call, IamXmlWriter result, IdentityKind kind) {
        Identity identity = identities.get(call, kind);
        String name = call.name("PolicyName");
        String document = jdbc.sql("select document from inline_policy where identity_id = ? and name = ?")
                .params(identity.identityId(), name)
                .query(String.class)
                .optional()
                .orElseThrow(() -> unknown(identity, name));
        result.text(IdentityActionSupport.parameter(kind), identity.name())
                .text("PolicyName", name)
                .document("PolicyDocument", document);
    }

    /** Returns the inline policies of an identity in the order of their names. */
    List<NamedPolicy> inline(UUID identity, String after, int limit) {
        return jdbc.sql("""
                        select name, document from inline_policy
                        where identity_id = ? and name > ? order by name limit ?""")
                .params(identity, after, limit)
                .query(NamedPolicy.class)
                .list();
    }

    private void list(IamCall call, IamXmlWriter result, IdentityKind kind) {
        Identity identity = identities.get(call, kind);
        IamPageRequest page = call.page();
        page.writeTexts(
                result,
                "PolicyNames",
                inline(identity.identityId(), page.after(), page.rows()).stream()
                        .map(NamedPolicy::name)
                        .toList());
    }

    private void delete(IamCall call, IdentityKind kind) {
        Identity identity = identities.get(call, kind);
        String name = call.name("PolicyName");
        int deleted = jdbc.sql("delete from inline_policy where identity_id = ? and name = ?")
                .params(identity.identityId(), name)
                .update();
        if (deleted == 0) {
            throw unknown(identity, name);
        }
        changes.identityChanged(identity.identityId());
    }

    private void attach(IamCall call, IdentityKind kind, IamQuota quota) {
        Identity identity = identities.get(call, kind);
        jdbc.sql("insert into attached_policy (identity_id, arn) values (?, ?) on conflict do nothing")
                .params(
                        identity.identityId(),
                        policies.require(call, "PolicyArn").arn())
                .update();
        quota.require(
                attached(identity.identityId(), "", quota.limit() + 1).size(),
                "policies attached to a " + kind.lowerCaseName());
        changes.identityChanged(identity.identityId());
    }

    private void detach(IamCall call, IdentityKind kind) {
        Identity identity = identities.get(call, kind);
        String arn = call.text("PolicyArn");
        int detached = jdbc.sql("delete from attached_policy where identity_id = ? and arn = ?")
                .params(identity.identityId(), arn)
                .update();
        if (detached == 0) {
            throw new IamFailure(IamErrorCode.NO_SUCH_ENTITY, "Policy " + arn + " was not found.");
        }
        changes.identityChanged(identity.identityId());
    }

    /** Returns the ARNs of the policies that are attached to an identity, sorted. */
    List<String> attached(UUID identity, String after, int limit) {
        return jdbc.sql("select arn from attached_policy where identity_id = ? and arn > ? order by arn limit ?")
                .params(identity, after, limit)
                .query(String.class)
                .list();
    }

    private void listAttached(IamCall call, IamXmlWriter result, IdentityKind kind) {
        Identity identity = identities.get(call, kind);
        IamPageRequest page = call.page();
        page.write(
                result,
                "AttachedPolicies",
                attached(identity.identityId(), page.after(), page.rows()),
                arn -> arn,
                IdentityPolicyActions::writeAttached);
    }

    static void writeAttached(IamXmlWriter result, String arn) {
        result.text("PolicyName", arn.substring(arn.lastIndexOf('/') + 1)).text("PolicyArn", arn);
    }

    private static IamFailure unknown(Identity identity, String policy) {
        return new IamFailure(
                IamErrorCode.NO_SUCH_ENTITY,
                "The " + identity.kind().lowerCaseName() + " policy with name " + policy + " cannot be found.");
    }

    /**
     * A policy in JSON.
     *
     * @param name the name of an inline policy or the ARN of a managed one
     */
    public record NamedPolicy(String name, String document) {}
}
