package dev.anvil.metadata.iam;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.admin.v1.AdminRole;
import dev.anvil.admin.v1.Bucket;
import dev.anvil.admin.v1.CreateTenantRequest;
import dev.anvil.admin.v1.CreateUserRequest;
import dev.anvil.admin.v1.ListAuditRequest;
import dev.anvil.admin.v1.ListUsersRequest;
import dev.anvil.admin.v1.ListUsersResponse;
import dev.anvil.admin.v1.Policy;
import dev.anvil.admin.v1.PolicyRequest;
import dev.anvil.admin.v1.Tenant;
import dev.anvil.admin.v1.UpdateUserRequest;
import dev.anvil.metadata.Page;
import dev.anvil.metadata.rpc.RunningService;
import dev.anvil.metadata.v1.AuditLogGrpc;
import dev.anvil.metadata.v1.BucketCatalogueGrpc;
import dev.anvil.metadata.v1.CreateBucketRequest;
import dev.anvil.metadata.v1.Credential;
import dev.anvil.metadata.v1.FindTenantsRequest;
import dev.anvil.metadata.v1.IamRequest;
import dev.anvil.metadata.v1.IamResponse;
import dev.anvil.metadata.v1.IdentityCatalogueGrpc;
import dev.anvil.metadata.v1.LookUpCredentialRequest;
import dev.anvil.metadata.v1.LookUpRoleRequest;
import dev.anvil.metadata.v1.PolicyDocument;
import dev.anvil.metadata.v1.PolicyReferencesRequest;
import dev.anvil.metadata.v1.PrincipalTag;
import dev.anvil.metadata.v1.Role;
import dev.anvil.metadata.v1.TenantCatalogueGrpc;
import dev.anvil.metadata.v1.UserCatalogueGrpc;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IamIT {
    private static final String ALLOW =
            "{\"Statement\":[{\"Effect\":\"Allow\",\"Action\":\"s3:*\",\"Resource\":\"*\"}]}";

    private final RunningService service = RunningService.shared();
    private final IdentityCatalogueGrpc.IdentityCatalogueBlockingStub identities =
            IdentityCatalogueGrpc.newBlockingStub(service.channel());
    private final UserCatalogueGrpc.UserCatalogueBlockingStub users =
            UserCatalogueGrpc.newBlockingStub(service.channel());
    private final Tenant account = TenantCatalogueGrpc.newBlockingStub(service.channel())
            .createTenant(CreateTenantRequest.newBuilder()
                    .setName(RunningService.fresh("account"))
                    .build());

    /** Gateways tell the ARN of a missing role from a placeholder in this way. */
    @Test
    void tenantIsFoundByItsAccountId() {
        var tenants = TenantCatalogueGrpc.newBlockingStub(service.channel());
        FindTenantsRequest.Builder request = FindTenantsRequest.newBuilder();
        assertThat(tenants.findTenants(
                                request.setAccountId(account.getAccountId()).build())
                        .getTenantsList())
                .extracting(Tenant::getName)
                .containsExactly(account.getName());
        assertThat(tenants.findTenants(request.setAccountId("000000000000").build())
                        .getTenantsList())
                .isEmpty();
    }

    @Test
    void credentialContainsAllPoliciesOfTheUser() {
        call(
                "CreateUser",
                "UserName",
                "Bob",
                "Path",
                "/staff/",
                "Tags.member.1.Key",
                "team",
                "Tags.member.1.Value",
                "a");
        call("CreateGroup", "GroupName", "readers");
        call("AddUserToGroup", "GroupName", "readers", "UserName", "bob");
        call("PutUserPolicy", "UserName", "bob", "PolicyName", "inline", "PolicyDocument", ALLOW);
        call("AttachGroupPolicy", "GroupName", "readers", "PolicyArn", "arn:aws:iam::aws:policy/readonly");
        String own = call("CreatePolicy", "PolicyName", "own", "PolicyDocument", ALLOW);
        String arn = textOf(own, "Arn");
        call("AttachUserPolicy", "UserName", "bob", "PolicyArn", arn);
        call("PutUserPermissionsBoundary", "UserName", "bob", "PermissionsBoundary", arn);
        Credential credential = lookUp(textOf(call("CreateAccessKey", "UserName", "bob"), "AccessKeyId"));

        assertThat(credential.getArn()).isEqualTo("arn:aws:iam::" + account.getAccountId() + ":user/staff/Bob");
        assertThat(credential.getUserId()).startsWith("AIDA");
        assertThat(credential.getRoot()).isFalse();
        assertThat(credential.getPolicies().getPoliciesList())
                .extracting(PolicyDocument::getName)
                .containsExactlyInAnyOrder("inline", "arn:aws:iam::aws:policy/readonly", arn);
        assertThat(credential.getPolicies().getBoundary()).isEqualTo(ALLOW);
        assertThat(credential.getTagsList()).extracting(PrincipalTag::getKey).containsExactly("team");
    }

    @Test
    void instanceProfileContainsOneRoleUntilItIsRemoved() {
        String name = "InstanceProfileName";
        call("CreateRole", "RoleName", "web", "AssumeRolePolicyDocument", "{}");
        call("CreateRole", "RoleName", "other", "AssumeRolePolicyDocument", "{}");
        assertThat(error("GetInstanceProfile", name, "web")).isEqualTo("NoSuchEntity");
        String created = call("CreateInstanceProfile", name, "web", "Path", "/a/", "Tags.member.1.Key", "team");
        assertThat(textOf(created, "Arn"))
                .isEqualTo("arn:aws:iam::" + account.getAccountId() + ":instance-profile/a/web");
        assertThat(error("CreateInstanceProfile", name, "WEB")).isEqualTo("EntityAlreadyExists");
        assertThat(call("ListInstanceProfileTags", name, "web")).contains("<Key>team<");

        call("AddRoleToInstanceProfile", name, "web", "RoleName", "web");
        assertThat(textOf(call("GetInstanceProfile", name, "web"), "RoleName")).isEqualTo("web");
        assertThat(textOf(call("ListInstanceProfilesForRole", "RoleName", "web"), name))
                .isEqualTo("web");
        assertThat(call("ListInstanceProfilesForRole", "RoleName", "other")).doesNotContain(name);
        assertThat(call("ListInstanceProfiles", "PathPrefix", "/a")).contains(name);
        assertThat(call("ListInstanceProfiles", "PathPrefix", "/b")).doesNotContain(name);
        assertThat(new IamIT().call("ListInstanceProfiles"))
                .as("another account")
                .doesNotContain(name);
        assertThat(error("AddRoleToInstanceProfile", name, "web", "RoleName", "other"))
                .isEqualTo("LimitExceeded");
        assertThat(error("RemoveRoleFromInstanceProfile", name, "web", "RoleName", "other"))
                .isEqualTo("NoSuchEntity");
        assertThat(error("DeleteRole", "RoleName", "web")).isEqualTo("DeleteConflict");
        assertThat(error("DeleteInstanceProfile", name, "web")).isEqualTo("DeleteConflict");

        call("RemoveRoleFromInstanceProfile", name, "web", "RoleName", "web");
        call("DeleteRole", "RoleName", "web");
        call("DeleteInstanceProfile", name, "web");
        assertThat(call("ListInstanceProfiles")).doesNotContain(name);
    }

    @Test
    void pagesOfLargeRolesEndAtASize() {
        List<String> names = IntStream.range(10, 50).mapToObj(i -> "role" + i).toList();
        // Each of these characters has nine in the response.
        names.forEach(name -> call("CreateRole", "RoleName", name, "AssumeRolePolicyDocument", "€".repeat(4_000)));
        for (String action : List.of("ListRoles", "GetAccountAuthorizationDetails")) {
            List<String> listed = new ArrayList<>();
            String page = call(action);
            while (true) {
                assertThat(page.length()).isLessThan(Page.MAX_BYTES + 40_000);
                Pattern.compile("<RoleName>(\\w+)<").matcher(page).results().forEach(name -> listed.add(name.group(1)));
                if (page.contains("<IsTruncated>false<")) {
                    break;
                }
                page = call(action, "Marker", textOf(page, "Marker"));
            }
            assertThat(listed).as(action).isEqualTo(names);
        }
    }

    @Test
    void pagesOfUsersWithLargePoliciesEndAtASize() {
        List<String> names = IntStream.range(10, 30).mapToObj(i -> "app" + i).toList();
        names.forEach(name -> users.createUser(userWithLongPolicies(name, 64)));
        ListUsersRequest.Builder request = ListUsersRequest.newBuilder().setTenant(account.getName());
        List<String> listed = new ArrayList<>();
        ListUsersResponse page;
        do {
            page = users.listUsers(request.build());
            assertThat(page.getSerializedSize()).isLessThan(Page.MAX_BYTES + 70_000);
            page.getUsersList().forEach(user -> listed.add(user.getName()));
            request.setAfter(listed.getLast());
        } while (page.getMore());
        assertThat(listed).isEqualTo(names);
    }

    @Test
    void policiesOfAUserAreLimitedInBytes() {
        assertThatThrownBy(() -> users.createUser(userWithLongPolicies("large", 65)))
                .hasMessageContaining("65536 bytes");
        users.createUser(userWithLongPolicies("full", 64));
        PolicyRequest.Builder grant =
                PolicyRequest.newBuilder().setTenant(account.getName()).setUser("full");
        assertThat(users.grantPolicy(grant.setPolicy(longPolicy(0)).build()).getPoliciesCount())
                .isEqualTo(64);
        assertThatThrownBy(
                        () -> users.grantPolicy(grant.setPolicy(longPolicy(64)).build()))
                .hasMessageContaining("65536 bytes");
    }

    private CreateUserRequest userWithLongPolicies(String name, int policies) {
        return CreateUserRequest.newBuilder()
                .setTenant(account.getName())
                .setName(name)
                .addAllPolicies(
                        IntStream.range(0, policies).mapToObj(IamIT::longPolicy).toList())
                .build();
    }

    /** Its resource has 1 KiB. */
    private static Policy longPolicy(int number) {
        return Policy.newBuilder()
                .setAction("object:read")
                .setResource("files/%01018d".formatted(number))
                .build();
    }

    @Test
    void importedAccessKeyKeepsItsSecret() {
        call("CreateUser", "UserName", "mover");
        call("CreateUser", "UserName", "other");
        String id = RunningService.fresh("key");
        String[] key = {
            "UserName",
            "mover",
            "AccessKeyId",
            id,
            "SecretAccessKey",
            "first-secret",
            "Status",
            "Active",
            "Expires",
            "2100-01-01T00:00:00Z"
        };
        call("ImportAccessKey", key);
        assertThat(lookUp(id).getClientSecret()).isEqualTo("first-secret");
        key[5] = "second-secret";
        call("ImportAccessKey", key);
        assertThat(lookUp(id).getClientSecret()).isEqualTo("second-secret");

        key[1] = "other";
        assertThat(error("ImportAccessKey", key)).isEqualTo("ValidationError");
        key[1] = "mover";
        key[5] = "short";
        assertThat(error("ImportAccessKey", key)).isEqualTo("ValidationError");
        assertThat(lookUp(id).getClientSecret()).isEqualTo("second-secret");
    }

    @Test
    void accessKeyCanHaveFewerPermissionsThanItsUser() {
        String key = createUser("manager", false, AdminRole.ADMIN_ROLE_SUPER_ADMIN);
        String[] limited = {
            "UserName", "manager", "PolicyDocument", ALLOW, "Expires", "2100-01-01T00:00:00Z", "Label", "backup"
        };
        String userId = lookUp(key).getUserId();
        String made = request(userId, "ImportAccessKey", limited).getResult();
        String id = textOf(made, "AccessKeyId");
        Credential credential = lookUp(id);
        assertThat(credential.getClientSecret()).isEqualTo(textOf(made, "SecretAccessKey"));
        assertThat(credential.getKeyPolicy()).isEqualTo(ALLOW);
        assertThat(credential.getUser().getAdminRole()).isEqualTo(AdminRole.ADMIN_ROLE_NONE);
        assertThat(credential.getUser().getExpiresMillis())
                .isEqualTo(Instant.parse("2100-01-01T00:00:00Z").toEpochMilli());
        assertThat(lookUp(key).getUser().getAdminRole()).isEqualTo(AdminRole.ADMIN_ROLE_SUPER_ADMIN);
        assertThat(lookUp(key).getUser().getExpiresMillis()).isZero();

        assertThat(call("ListAccountAccessKeys", "UserName", "Manager"))
                .contains("<Label>backup</Label>", "<HasPolicy>true</HasPolicy>", "<HasPolicy>false</HasPolicy>")
                .doesNotContain("PolicyDocument");
        assertThat(call("ListAccountAccessKeys", "AccessKeyId", id)).contains("<PolicyDocument>%7B%22Statement");

        request(userId, "ImportAccessKey", "UserName", "manager", "AccessKeyId", id, "PolicyDocument", "");
        assertThat(lookUp(id).getKeyPolicy()).isEmpty();
        assertThat(lookUp(id).getClientSecret()).isEqualTo(credential.getClientSecret());
        assertThat(lookUp(id).getUser().getExpiresMillis()).isPositive();
    }

    private IamResponse createOwnKey(String creator, String... parameters) {
        return request(
                lookUp(creator).getUserId(),
                "CreateOwnAccessKey",
                Stream.concat(Stream.of("CreatorAccessKeyId", creator), Stream.of(parameters))
                        .toArray(String[]::new));
    }

    @Test
    void userListsAndDeletesOnlyItsOwnFurtherAccessKeys() {
        String first = createUser("self", false, AdminRole.ADMIN_ROLE_NONE);
        String foreign = textOf(
                createOwnKey(createUser("neighbour", false, AdminRole.ADMIN_ROLE_NONE))
                        .getResult(),
                "AccessKeyId");
        String user = lookUp(first).getUserId();
        String second = textOf(createOwnKey(first).getResult(), "AccessKeyId");
        assertThat(lookUp(second).getUserId()).isEqualTo(user);
        assertThat(request(user, "ListOwnAccessKeys", "UserName", "neighbour").getResult())
                .contains(second)
                .doesNotContain(first, foreign);

        for (String other : List.of(first, foreign)) {
            assertThat(request(user, "DeleteOwnAccessKey", "AccessKeyId", other).getErrorCode())
                    .isEqualTo("NoSuchEntity");
        }
        for (String used : List.of(first, foreign)) {
            assertThat(createOwnKey(second, "AccessKeyId", used).getErrorCode()).isEqualTo("EntityAlreadyExists");
        }
        assertThat(createOwnKey(first, "UserName", "neighbour").getErrorCode()).isEqualTo("ValidationError");
        assertThat(request(user, "DeleteOwnAccessKey", "AccessKeyId", second).getErrorCode())
                .isEmpty();
        assertThat(request(user, "ListOwnAccessKeys").getResult()).doesNotContain(second);
    }

    @Test
    void ownAccessKeyDoesNotOutliveOrEscapeItsCreator() {
        String first = createUser("limited", false, AdminRole.ADMIN_ROLE_NONE);
        String end = "2100-01-01T00:00:00Z";
        String expiring = textOf(createOwnKey(first, "Expires", end).getResult(), "AccessKeyId");
        Map.of("", end, "2200-01-01T00:00:00Z", end, "2090-01-01T00:00:00Z", "2090-01-01T00:00:00Z")
                .forEach((requested, expected) -> {
                    String created =
                            createOwnKey(expiring, "Expires", requested).getResult();
                    assertThat(Instant.parse(textOf(created, "Expires"))).isEqualTo(expected);
                    assertThat(lookUp(textOf(created, "AccessKeyId")).getUser().getExpiresMillis())
                            .isEqualTo(Instant.parse(expected).toEpochMilli());
                });

        String withPolicy = textOf(createOwnKey(first, "PolicyDocument", ALLOW).getResult(), "AccessKeyId");
        assertThat(createOwnKey(withPolicy).getErrorCode()).isEqualTo("AccessDenied");
        call("SetUserStatus", "UserName", "limited", "Status", "Inactive");
        assertThat(createOwnKey(first).getErrorCode()).isEqualTo("AccessDenied");
    }

    @Test
    void ownAccessKeyCannotLookLikeAUserOrTemporaryCredentials() {
        String name = "user-with-a-long-name";
        String first = createUser(name, false, AdminRole.ADMIN_ROLE_NONE);
        for (String id : List.of("bob", "fifteen-letters", "robert@example.org", "ASIA2345672345672345")) {
            assertThat(createOwnKey(first, "AccessKeyId", id).getErrorCode())
                    .as(id)
                    .isEqualTo("ValidationError");
        }
        assertThat(createOwnKey(first, "AccessKeyId", name).getErrorCode()).isEqualTo("EntityAlreadyExists");
        assertThat(createOwnKey(first, "AccessKeyId", "sixteen-letters-").getErrorCode())
                .isEmpty();
    }

    @Test
    void ownAccessKeysAreLimitedInNumber() {
        String first = createUser("collector", false, AdminRole.ADMIN_ROLE_NONE);
        for (int i = 1; i < MinioAdminActions.MAX_OWN_KEYS; i++) {
            assertThat(createOwnKey(first).getErrorCode()).isEmpty();
        }
        assertThat(createOwnKey(first).getErrorCode()).isEqualTo("LimitExceeded");
    }

    @Test
    void enabledUserGetsBackOnlyTheAccessKeysThatWereDisabledWithIt() {
        call("CreateUser", "UserName", "pausing");
        String first = textOf(call("ImportAccessKey", "UserName", "pausing"), "AccessKeyId");
        String leaked = textOf(call("ImportAccessKey", "UserName", "pausing", "Status", "Inactive"), "AccessKeyId");
        call("SetUserStatus", "UserName", "pausing", "Status", "Inactive");
        assertThat(lookUp(first).getUser().getEnabled()).isFalse();
        call("SetUserStatus", "UserName", "pausing", "Status", "Active");
        assertThat(lookUp(first).getUser().getEnabled()).isTrue();
        assertThat(lookUp(leaked).getUser().getEnabled()).isFalse();

        call("AttachUserPolicy", "UserName", "pausing", "PolicyArn", "arn:aws:iam::aws:policy/readonly");
        call("RemoveUser", "UserName", "pausing");
        assertThat(error("GetUser", "UserName", "pausing")).isEqualTo("NoSuchEntity");
        assertThat(call("ListAccountAccessKeys")).doesNotContain(first);
    }

    @Test
    void userEnabledByAnAdministratorGetsBackOnlyTheAccessKeysThatWereDisabledWithIt() {
        String first = createUser("resting", false, AdminRole.ADMIN_ROLE_NONE);
        String second = textOf(call("CreateAccessKey", "UserName", "resting"), "AccessKeyId");
        String leaked = textOf(call("ImportAccessKey", "UserName", "resting"), "AccessKeyId");
        call("UpdateAccessKey", "UserName", "resting", "AccessKeyId", leaked, "Status", "Inactive");
        UpdateUserRequest.Builder update =
                UpdateUserRequest.newBuilder().setTenant(account.getName()).setName("resting");
        assertThat(users.updateUser(update.setEnabled(false).build()).getEnabled())
                .isFalse();
        assertThat(List.of(first, second, leaked))
                .noneMatch(key -> lookUp(key).getUser().getEnabled());
        assertThat(users.updateUser(update.setEnabled(true).build()).getEnabled())
                .isTrue();
        assertThat(List.of(first, second)).allMatch(key -> lookUp(key).getUser().getEnabled());
        assertThat(lookUp(leaked).getUser().getEnabled()).isFalse();
    }

    @Test
    void rootUserBelongsToItsAccount() {
        String key = createUser("owner", true, AdminRole.ADMIN_ROLE_NONE);
        Credential root = lookUp(key);
        assertThat(root.getRoot()).isTrue();
        assertThat(root.getArn()).isEqualTo("arn:aws:iam::" + account.getAccountId() + ":root");
        assertThat(root.getUserId()).isEqualTo(account.getAccountId());
        assertThat(request(root.getUserId(), "GetUser").getResult()).contains(root.getArn());
        assertThat(call("ListUsers")).doesNotContain("owner");
        assertThat(error("DeleteUser", "UserName", "owner")).isEqualTo("NoSuchEntity");
    }

    @Test
    void roleIsFoundByArnAndId() {
        String made = call("CreateRole", "RoleName", "backup", "Path", "/ops/", "AssumeRolePolicyDocument", ALLOW);
        call("PutRolePolicy", "RoleName", "backup", "PolicyName", "p", "PolicyDocument", ALLOW);
        Role role = identities.lookUpRole(
                LookUpRoleRequest.newBuilder().setArn(textOf(made, "Arn")).build());
        assertThat(role.getArn()).isEqualTo("arn:aws:iam::" + account.getAccountId() + ":role/ops/backup");
        assertThat(role.getTrustPolicy()).isEqualTo(ALLOW);
        assertThat(role.getMaxSessionSeconds()).isEqualTo(3_600);
        assertThat(role.getPolicies().getPoliciesList()).hasSize(1);
        assertThat(identities.lookUpRole(LookUpRoleRequest.newBuilder()
                        .setRoleId(role.getRoleId())
                        .build()))
                .isEqualTo(role);
    }

    @Test
    void findsNamesInTrustPoliciesAndBucketPolicies() {
        assertThat(isReferenced("carol")).isFalse();
        String role = call("CreateRole", "RoleName", "admin", "AssumeRolePolicyDocument", """
            {"Statement": {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"AWS": [
            "arn:aws:iam::1:user\\/carol", "arn:aws:sts::1:assumed-role/ci/build"]}}}\
            """);
        assertThat(role).isNotEmpty();
        assertThat(isReferenced("Carol")).isTrue();
        assertThat(isReferenced("ci")).isTrue();
        assertThat(isReferenced("caro")).isFalse();

        createBucket("{\"Principal\": {\"AWS\": \"arn:aws:iam::1:user/staff/bob\"}}");
        assertThat(isReferenced("bob")).isTrue();
        assertThat(isReferenced("eve")).isFalse();
        createBucket("{\"Condition\": {\"StringLike\": {\"aws:PrincipalArn\": \"*e\"}}}");
        assertThat(isReferenced("eve")).isTrue();
        createBucket("{\"Principal\": {\"AWS\": \"arn:aws:iam::1:user/\\u0065ve\"}}");
        assertThat(isReferenced("eve")).isTrue();
    }

    private boolean isReferenced(String name) {
        return identities
                .checkPolicyReferences(PolicyReferencesRequest.newBuilder()
                        .setTenantId(account.getTenantId())
                        .setName(name)
                        .build())
                .getReferenced();
    }

    private void createBucket(String document) {
        BucketCatalogueGrpc.BucketCatalogueBlockingStub buckets =
                BucketCatalogueGrpc.newBlockingStub(service.channel());
        Bucket _ = buckets.createBucket(CreateBucketRequest.newBuilder()
                .setName(RunningService.fresh("bucket"))
                .setTenantId(account.getTenantId())
                .putSettings("policy", document)
                .build());
    }

    /** Otherwise an administrator of an account could use the permissions of an administrator of the installation. */
    @Test
    void onlySuperAdminsChangeAccessKeysOfAdministrators() {
        Credential admin = lookUp(createUser("admin", false, AdminRole.ADMIN_ROLE_SUPER_ADMIN));
        Credential root = lookUp(createUser("owner", true, AdminRole.ADMIN_ROLE_NONE));
        assertThat(request(root.getUserId(), "CreateAccessKey", "UserName", "admin")
                        .getErrorCode())
                .isEqualTo("AccessDenied");
        assertThat(request(admin.getUserId(), "CreateAccessKey", "UserName", "admin")
                        .getErrorCode())
                .isEmpty();
    }

    @Test
    void pagesContinueAtTheMarker() {
        for (String name : new String[] {"c", "B", "a"}) {
            call("CreateUser", "UserName", name);
        }
        String first = call("ListUsers", "MaxItems", "2");
        assertThat(first).containsSubsequence("<UserName>a<", "<UserName>B<", "<IsTruncated>true<");
        assertThat(call("ListUsers", "Marker", textOf(first, "Marker")))
                .contains("<UserName>c<", "<IsTruncated>false<")
                .doesNotContain("<UserName>B<");
        assertThat(call("GetAccountAuthorizationDetails", "MaxItems", "3")).contains("<IsTruncated>false<");
        assertThat(call("GetAccountAuthorizationDetails", "MaxItems", "2")).contains("<Marker>User:B<");
    }

    @Test
    void authorizationDetailsIncludeManagedPoliciesWithTheirVersions() {
        String arn = textOf(call("CreatePolicy", "PolicyName", "p", "PolicyDocument", ALLOW), "Arn");
        call("CreatePolicyVersion", "PolicyArn", arn, "PolicyDocument", ALLOW);
        call("CreateUser", "UserName", "a");
        call("AttachUserPolicy", "UserName", "a", "PolicyArn", "arn:aws:iam::aws:policy/readonly");
        String first = call("GetAccountAuthorizationDetails", "MaxItems", "2");
        assertThat(first)
                .contains("<UserName>a<", "<PolicyName>p<", "<AttachmentCount>0<", "<VersionId>v2<", "<VersionId>v1<")
                .contains("<Document>%7B")
                .contains("<Marker>AWSManagedPolicy:<")
                .doesNotContain("<PolicyName>readonly</PolicyName><PolicyId>");
        assertThat(call("GetAccountAuthorizationDetails", "Marker", "AWSManagedPolicy:"))
                .contains("<PolicyName>readonly</PolicyName><PolicyId>", "<IsTruncated>false<")
                .doesNotContain("<UserName>a<", "<PolicyName>p<", "<PolicyName>writeonly<");
        assertThat(call("GetAccountAuthorizationDetails", "Filter.member.1", "LocalManagedPolicy"))
                .contains("<PolicyName>p<", "<UserDetailList></UserDetailList>", "<IsTruncated>false<");
        assertThat(error("GetAccountAuthorizationDetails", "Marker", "Other:p")).isEqualTo("ValidationError");
    }

    @Test
    void policiesHaveAtMostFiveVersions() {
        String arn = textOf(call("CreatePolicy", "PolicyName", "p", "PolicyDocument", ALLOW), "Arn");
        for (int version = 2; version <= 5; version++) {
            call("CreatePolicyVersion", "PolicyArn", arn, "PolicyDocument", ALLOW, "SetAsDefault", "true");
        }
        assertThat(error("CreatePolicyVersion", "PolicyArn", arn, "PolicyDocument", ALLOW))
                .isEqualTo("LimitExceeded");
        assertThat(error("DeletePolicyVersion", "PolicyArn", arn, "VersionId", "v5"))
                .isEqualTo("DeleteConflict");
        call("DeletePolicyVersion", "PolicyArn", arn, "VersionId", "v1");
        assertThat(textOf(call("CreatePolicyVersion", "PolicyArn", arn, "PolicyDocument", ALLOW), "VersionId"))
                .isEqualTo("v6");
        assertThat(call("ListPolicies", "Scope", "Local")).contains("<DefaultVersionId>v5<");
    }

    @Test
    void policiesAndProvidersHaveTags() {
        String[] tag = {"Tags.member.1.Key", "team", "Tags.member.1.Value", "a"};
        String policy = textOf(
                call("CreatePolicy", "PolicyName", "p", "PolicyDocument", ALLOW, tag[0], tag[1], tag[2], tag[3]),
                "Arn");
        assertThat(call("GetPolicy", "PolicyArn", policy)).contains("<Key>team</Key><Value>a</Value>");
        call("TagPolicy", "PolicyArn", policy, "Tags.member.1.Key", "Team", "Tags.member.1.Value", "b");
        assertThat(call("ListPolicyTags", "PolicyArn", policy))
                .contains("<Key>Team</Key><Value>b</Value>")
                .doesNotContain("<Value>a<");
        call("UntagPolicy", "PolicyArn", policy, "TagKeys.member.1", "team");
        assertThat(call("GetPolicy", "PolicyArn", policy)).doesNotContain("<Tags>");
        call("TagPolicy", "PolicyArn", policy, tag[0], tag[1], tag[2], tag[3]);
        call("DeletePolicy", "PolicyArn", policy);

        String provider = textOf(
                call("CreateOpenIDConnectProvider", "Url", "https://a.test", tag[0], tag[1], tag[2], tag[3]),
                "OpenIDConnectProviderArn");
        assertThat(call("GetOpenIDConnectProvider", "OpenIDConnectProviderArn", provider))
                .contains("<Key>team</Key><Value>a</Value>");
        call("DeleteOpenIDConnectProvider", "OpenIDConnectProviderArn", provider);
    }

    /** Terraform asks for them before it deletes a user. */
    @Test
    void usersHaveNoCredentialsExceptAccessKeys() {
        call("CreateUser", "UserName", "a");
        for (String action : List.of(
                "ListMFADevices", "ListServiceSpecificCredentials", "ListSigningCertificates", "ListSSHPublicKeys")) {
            assertThat(call(action, "UserName", "a")).endsWith("><IsTruncated>false</IsTruncated>");
            assertThat(error(action, "UserName", "b")).isEqualTo("NoSuchEntity");
        }
        assertThat(call("ListVirtualMFADevices")).startsWith("<VirtualMFADevices></VirtualMFADevices>");
        assertThat(error("DeleteLoginProfile", "UserName", "a")).isEqualTo("NoSuchEntity");
    }

    @Test
    void refusesInvalidNamesAndUnknownActions() {
        assertThat(error("CreateUser", "UserName", "a/b")).isEqualTo("ValidationError");
        assertThat(error("CreateUser", "UserName", "a\0b")).isEqualTo("ValidationError");
        assertThat(error("CreateUser", "UserName", "a".repeat(65))).isEqualTo("ValidationError");
        assertThat(error("CreateUser", "UserName", "a", "Path", "staff")).isEqualTo("ValidationError");
        assertThat(error("CreateUser")).isEqualTo("ValidationError");
        assertThat(error("CreateLoginProfile")).isEqualTo("InvalidAction");
    }

    private String createUser(String name, boolean root, AdminRole role) {
        return users.createUser(CreateUserRequest.newBuilder()
                        .setTenant(account.getName())
                        .setName(name)
                        .setRoot(root)
                        .setAdminRole(role)
                        .build())
                .getUser()
                .getClientId();
    }

    private Credential lookUp(String key) {
        return users.lookUpCredential(
                LookUpCredentialRequest.newBuilder().setClientId(key).build());
    }

    private String call(String action, String... parameters) {
        IamResponse response = request("", action, parameters);
        assertThat(response.getErrorMessage()).as(action).isEmpty();
        return response.getResult();
    }

    private String error(String action, String... parameters) {
        return request("", action, parameters).getErrorCode();
    }

    private IamResponse request(String user, String action, String... parameters) {
        Map<String, String> map = new HashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            map.put(parameters[i], parameters[i + 1]);
        }
        return identities.callIam(IamRequest.newBuilder()
                .setTenantId(account.getTenantId())
                .setAction(action)
                .putAllParameters(map)
                .setUserId(user)
                .setCaller("arn:aws:iam::" + account.getAccountId() + ":user/test")
                .build());
    }

    @Test
    void unknownParameterIsNotIgnored() {
        assertThat(error("CreateUser", "UserName", "eve", "PermissionBoundary", "arn:aws:iam::aws:policy/readonly"))
                .isEqualTo("ValidationError");
        assertThat(error("GetUser", "UserName", "eve")).isEqualTo("NoSuchEntity");
        call("CreateUser", "UserName", "eve", "Tags", "");
    }

    /** Callers choose the order and length of the parameters. */
    @Test
    void auditLogNamesTheChangedUserWhateverTheParametersAre() {
        call("CreateUser", "UserName", "bob");
        String longText = "x".repeat(2_500);
        call(
                "PutUserPolicy",
                "PolicyDocument",
                ALLOW.replace("{\"Statement", "{\"Id\":\"" + longText + "\",\"Statement"),
                "PolicyName",
                "p",
                "UserName",
                "bob");
        assertThat(lastAuditDetail()).startsWith("UserName=bob, PolicyName=p, PolicyDocument={");
        String key = textOf(call("CreateAccessKey", "UserName", "bob"), "AccessKeyId");
        assertThat(lastAuditDetail()).isEqualTo("UserName=bob, AccessKeyId=" + key);
    }

    private String lastAuditDetail() {
        return AuditLogGrpc.newBlockingStub(service.channel())
                .listAudit(ListAuditRequest.getDefaultInstance())
                .getEntriesList()
                .stream()
                .filter(entry -> entry.getSubject().equals(account.getName()))
                .findFirst()
                .orElseThrow()
                .getDetail();
    }

    private static String textOf(String xml, String element) {
        Matcher text = Pattern.compile("<" + element + ">([^<]*)<").matcher(xml);
        assertThat(text.find()).as(element + " in " + xml).isTrue();
        return text.group(1);
    }
}
