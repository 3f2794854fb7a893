package dev.anvil.metadata.iam;

import static java.util.Map.entry;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.Identity;
import dev.anvil.metadata.identity.IdentityChangeNotifier;
import dev.anvil.metadata.identity.IdentityKind;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Actions for roles. */
@GlobalComponent
final class RoleActions implements IamActionFamily {
    private static final int MAX_NAME = 64;
    private static final int MIN_SESSION_SECONDS = 3_600;
    private static final int MAX_SESSION_SECONDS = 43_200;

    private final IdentityActionSupport identities;
    private final IdentityAttributeActions attributes;
    private final InstanceProfileActions profiles;
    private final JdbcClient jdbc;
    private final IdentityChangeNotifier changes;
    private final InstantSource clock;

    RoleActions(
            IdentityActionSupport identities,
            IdentityAttributeActions attributes,
            InstanceProfileActions profiles,
            @Global JdbcClient jdbc,
            IdentityChangeNotifier changes,
            InstantSource clock) {
        this.identities = identities;
        this.attributes = attributes;
        this.profiles = profiles;
        this.jdbc = jdbc;
        this.changes = changes;
        this.clock = clock;
    }

    @Override
    public Map<String, IamActionHandler> actions() {
        return Map.ofEntries(
                entry("CreateRole", this::create),
                entry("GetRole", (call, result) -> write(call, result, role(call))),
                entry("ListRoles", (call, result) -> identities.list(call, result, IdentityKind.ROLE, "Roles")),
                entry("UpdateRole", (call, _) -> update(call)),
                entry("UpdateRoleDescription", this::updateDescription),
                entry("UpdateAssumeRolePolicy", this::updateTrustPolicy),
                entry("DeleteRole", (call, _) -> delete(role(call))));
    }

    private Identity role(IamCall call) {
        return identities.get(call, IdentityKind.ROLE);
    }

    private void create(IamCall call, IamXmlWriter result) {
        Identity role = Identity.role(
                call.account(),
                call.path("Path"),
                call.name("RoleName", MAX_NAME),
                clock.instant(),
                new Identity.Role(
                        call.description(),
                        trustPolicy(call, "AssumeRolePolicyDocument"),
                        sessionSeconds(call, MIN_SESSION_SECONDS)));
        identities.insert(call, role, IamQuota.ROLES);
        attributes.addAll(call, role);
        write(call, result, role);
    }

    private static String trustPolicy(IamCall call, String parameter) {
        String document = call.text(parameter);
        IamQuota.TRUST_POLICY_SIZE.require(document.length(), "the size of the trust policy");
        return document;
    }

    private static int sessionSeconds(IamCall call, int defaultSeconds) {
        return call.number("MaxSessionDuration", MIN_SESSION_SECONDS, MAX_SESSION_SECONDS, defaultSeconds);
    }

    private void write(IamCall call, IamXmlWriter result, Identity role) {
        result.element("Role", element -> {
            IdentityActionSupport.write(call, element, role);
            attributes.write(element, role);
        });
    }

    private void update(IamCall call) {
        Identity role = role(call);
        Identity.Role current = Objects.requireNonNull(role.role());
        jdbc.sql("update identity set description = ?, max_session_seconds = ? where identity_id = ?")
                .params(
                        call.has("Description") ? call.description() : current.description(),
                        sessionSeconds(call, current.maxSessionSeconds()),
                        role.identityId())
                .update();
        changes.identityChanged(role.identityId());
    }

    private void updateDescription(IamCall call, IamXmlWriter result) {
        update(call);
        write(call, result, role(call));
    }

    private void updateTrustPolicy(IamCall call, IamXmlWriter result) {
        Identity role = role(call);
        jdbc.sql("update identity set trust_policy = ? where identity_id = ?")
                .params(trustPolicy(call, "PolicyDocument"), role.identityId())
                .update();
        changes.identityChanged(role.identityId());
    }

    private void delete(Identity role) {
        profiles.requireNoProfile(role);
        identities.delete(role);
    }
}
