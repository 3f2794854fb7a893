package dev.anvil.gateway.protocol.minio;

import static dev.anvil.gateway.protocol.minio.MinioAdminCall.text;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Groups and their members. */
final class GroupOperations {
    private GroupOperations() {}

    record GroupInfo(String name, String status, List<String> members, String policy) {}

    record MemberChange(@Nullable String group, @Nullable List<String> members, boolean isRemove) {}

    /** Adds members to a group, which is created if it does not exist, or removes them. */
    static void changeMembers(MinioAdminCall call) {
        MemberChange change = call.body(MemberChange.class);
        List<String> members = change.members() == null ? List.of() : change.members();
        if (change.group() == null || change.group().isEmpty()) {
            throw MinioAdminException.invalid("The name of the group is missing.");
        }
        Map<String, String> group = Map.of("GroupName", change.group());
        members.forEach(member -> call.execute("GetUser", Map.of("UserName", member)));
        if (!change.isRemove()) {
            if (call.find("GetGroup", group).isEmpty()) {
                call.execute("CreateGroup", Map.of("GroupName", change.group(), "Path", UserOperations.PATH));
            }
            members.forEach(
                    member -> call.execute("AddUserToGroup", Map.of("GroupName", change.group(), "UserName", member)));
        } else if (members.isEmpty()) {
            delete(call, change.group());
        } else {
            members(call, change.group()).stream()
                    .filter(member -> members.stream().anyMatch(member::equalsIgnoreCase))
                    .forEach(member -> call.execute(
                            "RemoveUserFromGroup", Map.of("GroupName", change.group(), "UserName", member)));
        }
    }

    private static void delete(MinioAdminCall call, String name) {
        if (!members(call, name).isEmpty()) {
            throw new MinioAdminException(
                    400, "XMinioAdminGroupNotEmpty", "The group " + name + " has members, so it cannot be removed.");
        }
        Map<String, String> group = Map.of("GroupName", name);
        call.list("ListAttachedGroupPolicies", "AttachedPolicies", group)
                .forEach(policy -> call.execute(
                        "DetachGroupPolicy", Map.of("GroupName", name, "PolicyArn", text(policy, "PolicyArn"))));
        call.execute("DeleteGroup", group);
    }

    static GroupInfo info(MinioAdminCall call) {
        String name = call.required("group");
        return new GroupInfo(
                name, "enabled", members(call, name), String.join(",", PolicyOperations.attached(call, "Group", name)));
    }

    static List<String> members(MinioAdminCall call, String group) {
        return call.list("GetGroup", "Users", Map.of("GroupName", group))
                .map(user -> text(user, "UserName"))
                .toList();
    }

    static List<String> list(MinioAdminCall call) {
        return call.list("ListGroups", "Groups", Map.of())
                .map(group -> text(group, "GroupName"))
                .toList();
    }

    /** Groups have no status in IAM, but some clients enable a group whenever they change it. */
    static void setStatus(MinioAdminCall call) {
        call.execute("GetGroup", Map.of("GroupName", call.required("group")));
        if (!call.required("status").equals("enabled")) {
            throw MinioAdminException.notImplemented(
                    "Anvil cannot disable groups. Detach the policies of the group instead, or disable its members.");
        }
    }
}
