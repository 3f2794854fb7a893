package dev.anvil.gateway.protocol.iam;

import dev.anvil.gateway.backend.catalogue.IdentityCatalogue.Kind;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of resources in policies for IAM, and the actions that need a permission for them.
 *
 * @see <a
 * href="https://docs.aws.amazon.com/service-authorization/latest/reference/list_awsidentityandaccessmanagementiam.html">
 * Actions and resources of IAM</a>
 */
enum IamResourceType {
    USER(
            Kind.USER,
            "UserName",
            "AttachUserPolicy",
            "CreateAccessKey",
            "CreateUser",
            "DeleteAccessKey",
            "DeleteLoginProfile",
            "DeleteUser",
            "DeleteUserPermissionsBoundary",
            "DeleteUserPolicy",
            "DetachUserPolicy",
            "GetLoginProfile",
            "GetUser",
            "GetUserPolicy",
            "ListAccessKeys",
            "ListAttachedUserPolicies",
            "ListGroupsForUser",
            "ListMFADevices",
            "ListSSHPublicKeys",
            "ListServiceSpecificCredentials",
            "ListSigningCertificates",
            "ListUserPolicies",
            "ListUserTags",
            "PutUserPermissionsBoundary",
            "PutUserPolicy",
            "TagUser",
            "UntagUser",
            "UpdateAccessKey",
            "UpdateUser"),
    GROUP(
            Kind.GROUP,
            "GroupName",
            "AddUserToGroup",
            "AttachGroupPolicy",
            "CreateGroup",
            "DeleteGroup",
            "DeleteGroupPolicy",
            "DetachGroupPolicy",
            "GetGroup",
            "GetGroupPolicy",
            "ListAttachedGroupPolicies",
            "ListGroupPolicies",
            "PutGroupPolicy",
            "RemoveUserFromGroup",
            "UpdateGroup"),
    ROLE(
            Kind.ROLE,
            "RoleName",
            "AttachRolePolicy",
            "CreateRole",
            "DeleteRole",
            "DeleteRolePermissionsBoundary",
            "DeleteRolePolicy",
            "DetachRolePolicy",
            "GetRole",
            "GetRolePolicy",
            "ListAttachedRolePolicies",
            "ListInstanceProfilesForRole",
            "ListRolePolicies",
            "ListRoleTags",
            "PutRolePermissionsBoundary",
            "PutRolePolicy",
            "TagRole",
            "UntagRole",
            "UpdateAssumeRolePolicy",
            "UpdateRole",
            "UpdateRoleDescription"),
    POLICY(
            null,
            "PolicyArn",
            "CreatePolicy",
            "CreatePolicyVersion",
            "DeletePolicy",
            "DeletePolicyVersion",
            "GetPolicy",
            "GetPolicyVersion",
            "ListEntitiesForPolicy",
            "ListPolicyTags",
            "ListPolicyVersions",
            "SetDefaultPolicyVersion",
            "TagPolicy",
            "UntagPolicy"),
    PROVIDER(
            null,
            "OpenIDConnectProviderArn",
            "AddClientIDToOpenIDConnectProvider",
            "DeleteOpenIDConnectProvider",
            "GetOpenIDConnectProvider",
            "ListOpenIDConnectProviderTags",
            "RemoveClientIDFromOpenIDConnectProvider",
            "TagOpenIDConnectProvider",
            "UntagOpenIDConnectProvider",
            "UpdateOpenIDConnectProviderThumbprint"),
    INSTANCE_PROFILE(
            null,
            "InstanceProfileName",
            "AddRoleToInstanceProfile",
            "CreateInstanceProfile",
            "DeleteInstanceProfile",
            "GetInstanceProfile",
            "ListInstanceProfileTags",
            "RemoveRoleFromInstanceProfile",
            "TagInstanceProfile",
            "UntagInstanceProfile"),
    /** The user, group or role whose policies are evaluated. */
    SOURCE(null, "PolicySourceArn", "SimulatePrincipalPolicy"),
    /** Actions whose permission is not limited to a resource. */
    ALL(
            null,
            "",
            "CreateAccountAlias",
            "CreateOpenIDConnectProvider",
            "DeleteAccountAlias",
            "GetAccessKeyLastUsed",
            "GetAccountAuthorizationDetails",
            "GetAccountSummary",
            "ListAccountAliases",
            "ListGroups",
            "ListInstanceProfiles",
            "ListOpenIDConnectProviders",
            "ListPolicies",
            "ListRoles",
            "ListUsers",
            "ListVirtualMFADevices",
            "SimulateCustomPolicy");

    private final @Nullable Kind kind;
    private final String parameter;
    private final Set<String> actions;

    IamResourceType(@Nullable Kind kind, String parameter, String... actions) {
        this.kind = kind;
        this.parameter = parameter;
        this.actions = Set.of(actions);
    }

    /** Returns the kind of identity, or null if the resource is not an identity. */
    @Nullable
    Kind kind() {
        return kind;
    }

    /** Returns the name of the request parameter that identifies the resource. */
    String parameter() {
        return parameter;
    }

    Set<String> actions() {
        return actions;
    }
}
