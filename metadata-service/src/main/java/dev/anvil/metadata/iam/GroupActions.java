package dev.anvil.metadata.iam;

import static java.util.Map.entry;

import dev.anvil.metadata.database.Global;
import dev.anvil.metadata.database.GlobalComponent;
import dev.anvil.metadata.identity.Identity;
import dev.anvil.metadata.identity.IdentityChangeNotifier;
import dev.anvil.metadata.identity.IdentityKind;
import dev.anvil.metadata.identity.IdentityRows;
import dev.anvil.model.IamErrorCode;
import java.time.InstantSource;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Actions for groups and their members. */
@GlobalComponent
final class GroupActions implements IamActionFamily {
    private final IdentityActionSupport identities;
    private final IdentityRows rows;
    private final JdbcClient jdbc;
    private final IdentityChangeNotifier changes;
    private final InstantSource clock;

    GroupActions(
            IdentityActionSupport identities,
            IdentityRows rows,
            @Global JdbcClient jdbc,
            IdentityChangeNotifier changes,
            InstantSource clock) {
        this.identities = identities;
        this.rows = rows;
        this.jdbc = jdbc;
        this.changes = changes;
        this.clock = clock;
    }

    @Override
    public Map<String, IamActionHandler> actions() {
        return Map.ofEntries(
                entry("CreateGroup", this::create),
                entry("GetGroup", this::get),
                entry("ListGroups", (call, result) -> identities.list(call, result, IdentityKind.GROUP, "Groups")),
                entry("UpdateGroup", (call, _) -> identities.rename(call, group(call), "NewGroupName")),
                entry("DeleteGroup", this::delete),
                entry("AddUserToGroup", this::addUser),
                entry("RemoveUserFromGroup", this::removeUser),
                entry("ListGroupsForUser", this::listForUser));
    }

    private Identity group(IamCall call) {
        return identities.get(call, IdentityKind.GROUP);
    }

    private void create(IamCall call, IamXmlWriter result) {
        Identity group = Identity.group(call.account(), call.path("Path"), call.name("GroupName"), clock.instant());
        identities.insert(call, group, IamQuota.GROUPS);
        result.element("Group", element -> IdentityActionSupport.write(call, element, group));
    }

    private void get(IamCall call, IamXmlWriter result) {
        Identity group = group(call);
        result.element("Group", element -> IdentityActionSupport.write(call, element, group));
        IamPageRequest page = call.page();
        identities.write(call, result, page, "Users", rows.members(group.identityId(), page.after(), page.rows()));
    }

    private void delete(IamCall call, IamXmlWriter result) {
        Identity group = group(call);
        if (!rows.members(group.identityId(), "", 1).isEmpty()) {
            throw new IamFailure(
                    IamErrorCode.DELETE_CONFLICT, "Cannot delete entity, must remove users from group first.");
        }
        identities.delete(group);
    }

    private void addUser(IamCall call, IamXmlWriter result) {
        Identity group = group(call);
        Identity user = identities.get(call, IdentityKind.USER);
        jdbc.sql("insert into group_member (group_id, user_id) values (?, ?) on conflict do nothing")
                .params(group.identityId(), user.identityId())
                .update();
        IamQuota.GROUPS_PER_USER.require(
                rows.groupsOf(user.identityId(), "", IamQuota.GROUPS_PER_USER.limit() + 1)
                        .size(),
                "groups per user");
        changes.identityChanged(user.identityId());
    }

    private void removeUser(IamCall call, IamXmlWriter result) {
        Identity group = group(call);
        Identity user = identities.get(call, IdentityKind.USER);
        int removed = jdbc.sql("delete from group_member where group_id = ? and user_id = ?")
                .params(group.identityId(), user.identityId())
                .update();
        if (removed == 0) {
            throw new IamFailure(
                    IamErrorCode.NO_SUCH_ENTITY,
                    "The user " + user.name() + " is not a member of the group " + group.name() + ".");
        }
        changes.identityChanged(user.identityId());
    }

    private void listForUser(IamCall call, IamXmlWriter result) {
        Identity user = identities.get(call, IdentityKind.USER);
        IamPageRequest page = call.page();
        identities.write(call, result, page, "Groups", rows.groupsOf(user.identityId(), page.after(), page.rows()));
    }
}
