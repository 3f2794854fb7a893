package dev.anvil.metadata.iam;

import static java.util.Map.entry;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.IamUniqueIdGenerator;
import dev.anvil.metadata.identity.Identity;
import dev.anvil.metadata.identity.IdentityKind;
import dev.anvil.metadata.identity.IdentityRows;
import dev.anvil.model.IamErrorCode;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Actions for instance profiles, which on AWS give a role to virtual machines. Here they give no permissions. They are
 * stored because Ansible creates one with each role, and modules for Terraform often do.
 */
@GlobalComponent
final class InstanceProfileActions implements IamActionFamily {
    private static final String NAME = "InstanceProfileName";
    private static final String SELECT =
            "select unique_id, name, path, created, role_id from instance_profile where tenant_id = ? and ";

    private final IdentityActionSupport identities;
    private final IdentityRows roles;
    private final JdbcClient jdbc;
    private final InstantSource clock;
    private final IamTagRows tags;

    private record Profile(
            String uniqueId,
            String name,
            String path,
            Instant created,
            @Nullable UUID roleId) {}

    InstanceProfileActions(
            IdentityActionSupport identities, IdentityRows roles, @Global JdbcClient jdbc, InstantSource clock) {
        this.identities = identities;
        this.roles = roles;
        this.jdbc = jdbc;
        this.clock = clock;
        this.tags = new IamTagRows(jdbc, "instance_profile_tag", "unique_id");
    }

    @Override
    public Map<String, IamActionHandler> actions() {
        return Map.ofEntries(
                entry("CreateInstanceProfile", this::create),
                entry("GetInstanceProfile", this::get),
                entry(
                        "ListInstanceProfiles",
                        (call, result) -> list(call, result, "starts_with(path, ?)", call.pathPrefix())),
                entry("ListInstanceProfilesForRole", (call, result) -> list(call, result, "role_id = ?", roleId(call))),
                entry("DeleteInstanceProfile", (call, _) -> delete(call)),
                entry("AddRoleToInstanceProfile", (call, _) -> addRole(call)),
                entry("RemoveRoleFromInstanceProfile", (call, _) -> removeRole(call)),
                entry("TagInstanceProfile", (call, _) -> tags.add(profile(call).uniqueId(), call.tags())),
                entry(
                        "UntagInstanceProfile",
                        (call, _) -> tags.remove(profile(call).uniqueId(), call.members("TagKeys"))),
                entry(
                        "ListInstanceProfileTags",
                        (call, result) -> tags.list(call, result, profile(call).uniqueId())));
    }

    /** As on AWS, a role must leave its profiles before it is deleted. */
    void requireNoProfile(Identity role) {
        if (jdbc.sql("select exists (select from instance_profile where role_id = ?)")
                .param(role.identityId())
                .query(Boolean.class)
                .single()) {
            throw new IamFailure(
                    IamErrorCode.DELETE_CONFLICT,
                    "Cannot delete entity, must remove roles from instance profile first.");
        }
    }

    private Optional<Profile> find(IamCall call) {
        return jdbc.sql(SELECT + "upper(name) = upper(?)")
                .params(call.tenant(), call.name(NAME))
                .query(Profile.class)
                .optional();
    }

    private Profile profile(IamCall call) {
        return find(call)
                .orElseThrow(() -> new IamFailure(
                        IamErrorCode.NO_SUCH_ENTITY, "Instance Profile " + call.name(NAME) + " cannot be found."));
    }

    private UUID roleId(IamCall call) {
        return identities.get(call, IdentityKind.ROLE).identityId();
    }

    private void create(IamCall call, IamXmlWriter result) {
        if (find(call).isPresent()) {
            throw new IamFailure(
                    IamErrorCode.ENTITY_ALREADY_EXISTS, "Instance Profile " + call.name(NAME) + " already exists.");
        }
        long count = jdbc.sql("select count(*) from instance_profile where tenant_id = ?")
                .param(call.tenant())
                .query(Long.class)
                .single();
        IamQuota.INSTANCE_PROFILES.require(count + 1, "instance profiles");
        String id = IamUniqueIdGenerator.create("AIPA");
        jdbc.sql("insert into instance_profile (unique_id, tenant_id, name, path, created) values (?, ?, ?, ?, ?)")
                .params(id, call.tenant(), call.name(NAME), call.path("Path"), Timestamp.from(clock.instant()))
                .update();
        tags.add(id, call.tags());
        get(call, result);
    }

    private void get(IamCall call, IamXmlWriter result) {
        Profile profile = profile(call);
        result.element("InstanceProfile", element -> {
            write(call, element, profile);
            tags.write(element, profile.uniqueId());
        });
    }

    private void list(IamCall call, IamXmlWriter result, String condition, Object value) {
        IamPageRequest page = call.page().ofLargeRows();
        List<Profile> profiles = jdbc.sql(
                        SELECT + condition + " and upper(name) > upper(?) order by upper(name) limit ?")
                .params(call.tenant(), value, page.after(), page.rows())
                .query(Profile.class)
                .list();
        page.write(result, "InstanceProfiles", profiles, Profile::name, (item, profile) -> write(call, item, profile));
    }

    private void write(IamCall call, IamXmlWriter result, Profile profile) {
        List<Identity> role = Optional.ofNullable(profile.roleId()).flatMap(roles::findByIdentityId).stream()
                .toList();
        result.text("Path", profile.path())
                .text(NAME, profile.name())
                .text("InstanceProfileId", profile.uniqueId())
                .text("Arn", "arn:aws:iam::" + call.accountId() + ":instance-profile" + profile.path() + profile.name())
                .time("CreateDate", profile.created())
                .list("Roles", role, (item, identity) -> IdentityActionSupport.write(call, item, identity));
    }

    private void delete(IamCall call) {
        Profile profile = profile(call);
        if (profile.roleId() != null) {
            throw new IamFailure(
                    IamErrorCode.DELETE_CONFLICT,
                    "Cannot delete entity, must remove roles from instance profile first.");
        }
        jdbc.sql("delete from instance_profile where unique_id = ?")
                .param(profile.uniqueId())
                .update();
    }

    private void addRole(IamCall call) {
        Profile profile = profile(call);
        UUID role = roleId(call);
        if (profile.roleId() != null) {
            throw new IamFailure(
                    IamErrorCode.LIMIT_EXCEEDED, "Cannot exceed quota for roles of an instance profile: 1");
        }
        jdbc.sql("update instance_profile set role_id = ? where unique_id = ?")
                .params(role, profile.uniqueId())
                .update();
    }

    private void removeRole(IamCall call) {
        Profile profile = profile(call);
        if (!roleId(call).equals(profile.roleId())) {
            throw new IamFailure(
                    IamErrorCode.NO_SUCH_ENTITY,
                    "The role " + call.name("RoleName") + " is not in the instance profile " + profile.name() + ".");
        }
        jdbc.sql("update instance_profile set role_id = null where unique_id = ?")
                .param(profile.uniqueId())
                .update();
    }
}
