package dev.anvil.gateway.protocol.iam;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.anvil.gateway.backend.cache.InvalidationListener;
import dev.anvil.gateway.backend.cache.InvalidationListeners;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.IamUser;
import dev.anvil.gateway.backend.catalogue.IdentityCatalogue;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.backend.catalogue.Role;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.memory.LargeMemory;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.gateway.protocol.s3.RequestOrigin;
import dev.anvil.gateway.security.auth.AccessKeyResolver;
import dev.anvil.gateway.security.auth.Authorizer;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.gateway.security.auth.SecretFingerprint;
import dev.anvil.gateway.security.auth.SessionTokenCodec;
import dev.anvil.gateway.security.auth.StsSession;
import dev.anvil.model.AdminRole;
import dev.anvil.model.BucketName;
import dev.anvil.model.IamErrorCode;
import dev.anvil.model.RegionName;
import dev.anvil.model.TenantId;
import dev.anvil.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class IamApiTest {
    private static final Tenant ACCOUNT = MemoryGateway.user("acme").tenant();
    private static final String ARN = "arn:aws:iam::" + ACCOUNT.accountId() + ":";
    private static final String S3 = allow("s3:*", "*");
    private static final String READ = allow("s3:GetObject", "arn:aws:s3:::photos/*");
    private static final String ALL = allow("*", "*");
    private static final String DENIAL = S3.replace("Allow", "Deny");

    private static final String TRUST = """
            {"Statement": {"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": {"AWS": "%suser/eve"}}}""".formatted(ARN);

    private static final String PROFILE = "<InstanceProfile><Arn>" + ARN + "instance-profile/prod/web</Arn>"
            + "<Tags><member><Key>env</Key><Value>prod</Value></member></Tags></InstanceProfile>";

    private @Nullable Credential stored;
    private final AccessKeyResolver keys = MemoryGateway.accessKeys(_ -> Optional.ofNullable(stored));
    private final Map<String, PrincipalPolicies> users = new HashMap<>();
    private final Map<String, String> boundaries = new HashMap<>();
    private final Set<String> referencedByPolicies = new HashSet<>();
    private final List<TenantId> changed = new ArrayList<>();
    private final List<String> audited = new ArrayList<>();
    private final IamApi api = new IamApi(
            new Catalogue(),
            new IamAuthorizer(new Catalogue(), keys),
            new SimulatePolicyActions(
                    new Catalogue(),
                    keys,
                    new PolicySimulator(new Authorizer(), _ -> Optional.empty(), InstantSource.system())),
            new InvalidationListeners(List.of(new Changes())));

    @Test
    void callersNeedAPermissionForTheResource() {
        Caller caller = user("eve", null, allow("iam:*", ARN + "user/dev/*"));
        assertThat(error(caller, "CreateUser", "UserName", "a", "Path", "/dev/"))
                .isEmpty();
        assertThat(error(caller, "CreateUser", "UserName", "a")).isEqualTo("AccessDenied");
        assertThat(error(caller, "ListUsers")).isEqualTo("AccessDenied");
        assertThat(error(caller, "SimulatePrincipalPolicy", "PolicySourceArn", ARN + "user/eve"))
                .isEqualTo("AccessDenied");
        assertThat(error(new Caller.Anonymous(), "ListUsers")).isEqualTo("AccessDenied");
    }

    @Test
    void callersGrantOnlyPermissionsThatTheyHave() {
        users.put("bob", documents(null));
        users.put("boss", documents(null, ALL));
        Caller caller = user("eve", null, allow("iam:*", "*"), S3);
        String[] toBob = {"UserName", "bob", "PolicyName", "p", "PolicyDocument"};
        assertThat(error(caller, "PutUserPolicy", toBob[0], toBob[1], toBob[2], toBob[3], toBob[4], READ))
                .isEmpty();
        assertThat(error(caller, "PutUserPolicy", toBob[0], toBob[1], toBob[2], toBob[3], toBob[4], ALL))
                .isEqualTo("AccessDenied");
        assertThat(error(caller, "AttachUserPolicy", "UserName", "bob", "PolicyArn", ARN + "policy/s3"))
                .isEmpty();
        assertThat(error(caller, "AttachUserPolicy", "UserName", "bob", "PolicyArn", ARN + "policy/all"))
                .isEqualTo("AccessDenied");
        assertThat(error(caller, "CreateAccessKey", "UserName", "bob")).isEmpty();
        assertThat(error(caller, "CreateAccessKey", "UserName", "boss")).isEqualTo("AccessDenied");
        assertThat(error(caller, "GetUser", "UserName", "boss")).isEmpty();
    }

    /** Removing a denial gives permissions too. */
    @Test
    void deniedPermissionsStayDenied() {
        users.put("eve", documents(null, S3, DENIAL));
        Caller caller = user("eve", null, allow("iam:*", "*"), S3, DENIAL);
        assertThat(error(caller, "DeleteUserPolicy", "UserName", "eve", "PolicyName", "denial"))
                .isEqualTo("AccessDenied");
        assertThat(error(caller, "CreateAccessKey", "UserName", "eve")).isEmpty();
        assertThat(error(caller, "CreateAccessKey")).isEmpty();
    }

    /** The caller could be a member of the group, or have the managed policy. */
    @Test
    void onlyAdministratorsOfTheAccountChangeSharedPoliciesWithDenials() {
        users.put("staff", documents(null, DENIAL));
        users.put("guests", documents(null, READ));
        Caller caller = user("eve", null, allow("iam:*", "*"), S3);
        Caller admin = user("admin", null, ALL);
        String[][] changes = {
            {"DeleteGroupPolicy", "GroupName", "staff", "PolicyName", "p"},
            {"PutGroupPolicy", "GroupName", "staff", "PolicyName", "p", "PolicyDocument", READ},
            {"DetachGroupPolicy", "GroupName", "guests", "PolicyArn", ARN + "policy/denial"},
            {"CreatePolicyVersion", "PolicyArn", ARN + "policy/denial", "PolicyDocument", READ, "SetAsDefault", "true"},
            {"SetDefaultPolicyVersion", "PolicyArn", ARN + "policy/denial", "VersionId", "v1"},
        };
        for (String[] change : changes) {
            String[] parameters = Arrays.copyOfRange(change, 1, change.length);
            assertThat(error(caller, change[0], parameters)).as(change[0]).isEqualTo("AccessDenied");
            assertThat(error(admin, change[0], parameters)).as(change[0]).isEmpty();
        }
        assertThat(error(caller, "AttachGroupPolicy", "GroupName", "guests", "PolicyArn", ARN + "policy/denial"))
                .isEmpty();
        assertThat(error(caller, "DeleteGroupPolicy", "GroupName", "guests", "PolicyName", "p"))
                .isEmpty();
    }

    /** A policy of a bucket may allow what the removed policy denies. */
    @Test
    void onlyAdministratorsOfTheAccountRemoveDenialsOfUsers() {
        users.put("eve", documents(null, allow("iam:*", "*"), DENIAL));
        users.put("staff", documents(null, DENIAL));
        users.put("bob", documents(null, READ));
        Caller caller = user("eve", null, allow("iam:*", "*"), DENIAL);
        String[][] changes = {
            {"DeleteUserPolicy", "UserName", "eve", "PolicyName", "p"},
            {"PutUserPolicy", "UserName", "eve", "PolicyName", "p", "PolicyDocument", allow("iam:GetUser", "*")},
            {"DetachUserPolicy", "UserName", "eve", "PolicyArn", ARN + "policy/denial"},
            {"RemoveUserFromGroup", "UserName", "eve", "GroupName", "staff"},
            {"DeleteRolePolicy", "RoleName", "staff", "PolicyName", "p"},
            {"TagUser", "UserName", "eve", "Tags.member.1.Key", "team", "Tags.member.1.Value", "a"},
        };
        for (String[] change : changes) {
            String[] parameters = Arrays.copyOfRange(change, 1, change.length);
            assertThat(error(caller, change[0], parameters)).as(change[0]).isEqualTo("AccessDenied");
            assertThat(error(user("admin", null, ALL), change[0], parameters))
                    .as(change[0])
                    .isEmpty();
        }
        assertThat(error(caller, "DeleteUserPolicy", "UserName", "eve", "PolicyName", "another"))
                .isEmpty();
        assertThat(error(
                        user("eve", null, allow("iam:*", "*"), S3),
                        "DeleteUserPolicy",
                        "UserName",
                        "bob",
                        "PolicyName",
                        "p"))
                .isEmpty();
    }

    /** A permanent access key would remain valid after the end of the session. */
    @Test
    void sessionsOfUsersOnlyRead() {
        Credential credential = credential(null, "admin", null, ALL);
        SessionTokenCodec tokens =
                new SessionTokenCodec(List.of("0123456789abcdef"), InstantSource.system(), LargeMemory.account());
        StsSession session = new StsSession(
                "ASIA",
                "secret",
                Instant.EPOCH,
                Instant.parse("2100-01-01T00:00:00Z"),
                StsSession.Parent.of("KEY", credential.user(), SecretFingerprint.of(credential.clientSecret())),
                null,
                "",
                List.of(),
                List.of(),
                List.of(),
                "",
                "",
                "",
                "",
                List.of(),
                AdminRole.NONE);
        Caller caller = new AccessKeyResolver(_ -> Optional.of(credential), _ -> Optional.empty(), tokens)
                .find("ASIA", tokens.issue(session).orElseThrow())
                .owner();
        assertThat(error(caller, "CreateAccessKey")).isEqualTo("AccessDenied");
        assertThat(error(caller, "CreateOwnAccessKey")).isEqualTo("AccessDenied");
        assertThat(error(caller, "CreateUser", "UserName", "bob")).isEqualTo("AccessDenied");
        assertThat(error(caller, "GetUser")).isEmpty();
    }

    @Test
    void usersManageTheirOwnAccessKeysUnlessAPolicyDeniesIt() {
        Map.of(
                        "CreateOwnAccessKey", List.of("iam:CreateAccessKey", "admin:CreateServiceAccount", "admin:*"),
                        "DeleteOwnAccessKey", List.of("iam:DeleteAccessKey", "admin:RemoveServiceAccount"),
                        "ListOwnAccessKeys", List.of("iam:ListAccessKeys", "admin:ListServiceAccounts"))
                .forEach((action, names) -> {
                    assertThat(api.actions()).doesNotContain(action);
                    assertThat(error(user("eve", null, READ), action)).isEmpty();
                    assertThat(error(keys.ownerOf(credential(ALL, "eve", null, ALL)), action))
                            .isEqualTo("AccessDenied");
                    for (String name : names) {
                        String denial = allow(name, "*").replace("Allow", "Deny");
                        assertThat(error(user("eve", null, ALL, denial), action))
                                .isEqualTo("AccessDenied");
                        assertThat(error(user("eve", denial, ALL), action)).isEqualTo("AccessDenied");
                    }
                });
        assertThat(error(user("eve", null), "CreateOwnAccessKey", "PolicyDocument", "{}"))
                .isEqualTo("MalformedPolicyDocument");
    }

    @Test
    void policyCanLimitTheLifetimeOfOwnAccessKeys() {
        Caller caller = user("eve", null, """
                {"Statement": {"Effect": "Deny", "Action": "admin:CreateServiceAccount", "Resource": "*",
                "Condition": {"NumericGreaterThan": {"svc:DurationSeconds": "3600"}}}}""");
        assertThat(error(caller, "CreateOwnAccessKey", "Expires", "1970-01-01T01:00:00Z"))
                .isEmpty();
        assertThat(error(caller, "CreateOwnAccessKey", "Expires", "1970-01-01T01:00:01Z"))
                .isEqualTo("AccessDenied");
        assertThat(error(caller, "CreateOwnAccessKey")).isEqualTo("AccessDenied");
    }

    @Test
    void boundaryLimitsThePermissionsThatCallersGrant() {
        users.put("eve", documents(allow("iam:*", "*"), ALL));
        users.put("bob", documents(null));
        Caller caller = user("eve", allow("iam:*", "*"), ALL);
        assertThat(error(caller, "DeleteUserPermissionsBoundary", "UserName", "eve"))
                .isEqualTo("AccessDenied");
        assertThat(error(caller, "PutUserPolicy", "UserName", "bob", "PolicyName", "p", "PolicyDocument", READ))
                .isEqualTo("AccessDenied");
    }

    /** Otherwise the caller could assume the roles that trust the user, although the user has no policies. */
    @Test
    void onlyAdministratorsOfTheAccountActAsPrincipalsInPoliciesOfRolesAndBuckets() {
        users.put("carol", documents(null));
        users.put("bob", documents(null));
        users.put("ci", documents(null));
        referencedByPolicies.addAll(List.of("carol", "ci", "former"));
        Caller caller = user("eve", null, allow("iam:*", "*"));
        Caller admin = user("admin", null, ALL);
        String[][] changes = {
            {"CreateAccessKey", "UserName", "carol"},
            {"UpdateAccessKey", "UserName", "carol", "AccessKeyId", "K", "Status", "Active"},
            {"TagUser", "UserName", "carol", "Tags.member.1.Key", "team", "Tags.member.1.Value", "a"},
            {"UpdateAssumeRolePolicy", "RoleName", "ci", "PolicyDocument", TRUST},
            {"CreateUser", "UserName", "former"},
            {"CreateRole", "RoleName", "former", "AssumeRolePolicyDocument", TRUST},
            {"UpdateUser", "UserName", "bob", "NewUserName", "former"},
        };
        for (String[] change : changes) {
            String[] parameters = Arrays.copyOfRange(change, 1, change.length);
            assertThat(error(caller, change[0], parameters)).as(change[0]).isEqualTo("AccessDenied");
            assertThat(error(admin, change[0], parameters)).as(change[0]).isEmpty();
        }
        assertThat(error(caller, "CreateUser", "UserName", "new")).isEmpty();
        assertThat(error(caller, "CreateAccessKey", "UserName", "bob")).isEmpty();
        assertThat(error(user("carol", null, allow("iam:*", "*")), "CreateAccessKey", "UserName", "carol"))
                .isEmpty();
    }

    @Test
    void parametersThatTheActionDoesNotHaveSatisfyNoCondition() {
        users.put("bob", documents(null));
        users.put("limited", documents(null));
        boundaries.put("limited", ARN + "policy/boundary");
        Caller delegate =
                user("eve", null, allow("iam:*", "*", "iam:PermissionsBoundary", ARN + "policy/boundary"), READ);
        String[] boundary = {"PermissionsBoundary", ARN + "policy/boundary"};
        String[] policy = {"PolicyName", "p", "PolicyDocument", READ};
        assertThat(error(delegate, "PutUserPolicy", "UserName", "bob", policy[0], policy[1], policy[2], policy[3]))
                .isEqualTo("AccessDenied");
        assertThat(error(
                        delegate,
                        "PutUserPolicy",
                        "UserName",
                        "bob",
                        policy[0],
                        policy[1],
                        policy[2],
                        policy[3],
                        boundary[0],
                        boundary[1]))
                .isEqualTo("AccessDenied");
        assertThat(error(delegate, "PutUserPolicy", "UserName", "limited", policy[0], policy[1], policy[2], policy[3]))
                .isEmpty();
        assertThat(error(delegate, "CreateUser", "UserName", "new", boundary[0], boundary[1]))
                .isEmpty();

        Caller tagging = user("eve", null, allow("iam:*", "*", "aws:RequestTag/team", "a"));
        String[] tag = {"Tags.member.1.Key", "team", "Tags.member.1.Value", "a"};
        assertThat(error(tagging, "CreateUser", "UserName", "new", tag[0], tag[1], tag[2], tag[3]))
                .isEmpty();
        assertThat(error(tagging, "DeleteUser", "UserName", "bob", tag[0], tag[1], tag[2], tag[3]))
                .isEqualTo("AccessDenied");

        Caller author = user("eve", null, allow("iam:*", ARN + "policy/dev/*"), READ);
        assertThat(error(author, "CreatePolicy", policy[0], policy[1], policy[2], policy[3], "Path", "/dev/"))
                .isEmpty();
        assertThat(error(
                        author,
                        "CreatePolicy",
                        policy[0],
                        policy[1],
                        policy[2],
                        policy[3],
                        "PolicyArn",
                        ARN + "policy/dev/s3"))
                .isEqualTo("AccessDenied");
    }

    @Test
    void renamingNeedsAPermissionForTheNewName() {
        users.put("dev-a", documents(null));
        Caller caller = user("eve", null, allow("iam:*", ARN + "user/dev-*"));
        assertThat(error(caller, "UpdateUser", "UserName", "dev-a", "NewUserName", "dev-b"))
                .isEmpty();
        assertThat(error(caller, "UpdateUser", "UserName", "dev-a", "NewUserName", "boss"))
                .isEqualTo("AccessDenied");
        assertThat(error(caller, "UpdateUser", "UserName", "dev-a", "NewPath", "/ops/"))
                .isEqualTo("AccessDenied");
    }

    @Test
    void onlyAdministratorsOfTheAccountReplaceBoundaries() {
        users.put("bob", documents(null));
        users.put("limited", documents(READ));
        boundaries.put("limited", ARN + "policy/boundary");
        Caller caller = user("eve", null, allow("iam:*", "*"), S3);
        String[] boundary = {"PermissionsBoundary", ARN + "policy/s3"};
        assertThat(error(caller, "PutUserPermissionsBoundary", "UserName", "bob", boundary[0], boundary[1]))
                .isEmpty();
        assertThat(error(caller, "PutUserPermissionsBoundary", "UserName", "limited", boundary[0], boundary[1]))
                .isEqualTo("AccessDenied");
        assertThat(error(caller, "DeleteUserPermissionsBoundary", "UserName", "limited"))
                .isEqualTo("AccessDenied");
        assertThat(error(user("admin", null, ALL), "DeleteUserPermissionsBoundary", "UserName", "limited"))
                .isEmpty();
    }

    /** Another client of a provider could sign in to roles with more permissions than the caller has. */
    @Test
    void onlyAdministratorsOfTheAccountLetMoreClientsSignIn() {
        Caller caller = user("eve", null, allow("iam:*", "*"), S3);
        String[] provider = {"OpenIDConnectProviderArn", ARN + "oidc-provider/a.test"};
        assertThat(error(caller, "CreateOpenIDConnectProvider", "Url", "https://a.test"))
                .isEqualTo("AccessDenied");
        assertThat(error(caller, "AddClientIDToOpenIDConnectProvider", provider[0], provider[1], "ClientID", "b"))
                .isEqualTo("AccessDenied");
        assertThat(error(caller, "GetOpenIDConnectProvider", provider)).isEmpty();
        assertThat(error(user("admin", null, ALL), "CreateOpenIDConnectProvider", "Url", "https://a.test"))
                .isEmpty();
    }

    /** People who sign in with an identity provider have such sessions. */
    @Test
    void sessionsOfAdministratorRolesManageTheirAccount() {
        users.put("bob", documents(null, S3));
        Role role = new Role(
                "AROA", ARN + "role/admin", "admin", ACCOUNT, "", Duration.ofHours(1), documents(null, ALL), List.of());
        SessionTokenCodec tokens =
                new SessionTokenCodec(List.of("0123456789abcdef"), InstantSource.system(), LargeMemory.account());
        StsSession session = new StsSession(
                "ASIA",
                "secret",
                Instant.EPOCH,
                Instant.parse("2100-01-01T00:00:00Z"),
                null,
                "AROA",
                "alice",
                List.of(),
                List.of(),
                List.of(),
                ARN + "user/carol",
                "",
                "",
                "",
                List.of(),
                AdminRole.NONE);
        Caller caller = new AccessKeyResolver(_ -> Optional.empty(), _ -> Optional.of(role), tokens)
                .find("ASIA", tokens.issue(session).orElseThrow())
                .owner();
        assertThat(error(caller, "CreateUser", "UserName", "carol")).isEmpty();
        assertThat(audited)
                .containsExactly("arn:aws:sts::" + ACCOUNT.accountId() + ":assumed-role/admin/alice started by " + ARN
                        + "user/carol");
        assertThat(error(caller, "CreateAccessKey", "UserName", "bob")).isEmpty();
        assertThat(error(caller, "AttachUserPolicy", "UserName", "bob", "PolicyArn", ARN + "policy/all"))
                .isEmpty();
    }

    @Test
    void changesInvalidateTheCachedIdentitiesOfTheAccount() {
        Caller caller = user("admin", null, ALL);
        assertThat(error(caller, "ListUsers")).isEmpty();
        assertThat(error(caller, "PutUserPolicy", "UserName", "bob", "PolicyName", "p", "PolicyDocument", "{}"))
                .isEqualTo("MalformedPolicyDocument");
        assertThat(changed).isEmpty();
        assertThat(error(caller, "PutUserPolicy", "UserName", "bob", "PolicyName", "p", "PolicyDocument", READ))
                .isEmpty();
        assertThat(changed).containsExactly(ACCOUNT.id());
    }

    /** It could create another access key without the limit. */
    @Test
    void accessKeyWithAPolicyOfItsOwnCannotChangeIdentities() {
        stored = credential(ALL, "eve", null, ALL);
        Caller caller = keys.ownerOf(stored);
        assertThat(error(caller, "ListAccessKeys")).isEmpty();
        assertThat(error(caller, "CreateAccessKey")).isEqualTo("AccessDenied");
        assertThat(error(caller, "PutUserPolicy", "UserName", "bob", "PolicyName", "p", "PolicyDocument", READ))
                .isEqualTo("AccessDenied");
        // The key expires or is deleted while the request is being executed.
        stored = null;
        assertThat(error(caller, "CreateAccessKey")).isEqualTo("AccessDenied");
    }

    @Test
    void policiesSeeInstanceProfilesAsTheyAreStored() {
        for (String denial : List.of(
                allow("iam:*", ARN + "instance-profile/prod/web"),
                allow("iam:*", "*", "aws:ResourceTag/env", "prod"))) {
            Caller caller = user("eve", null, allow("iam:*", "*"), denial.replace("Allow", "Deny"));
            assertThat(error(caller, "DeleteInstanceProfile", "InstanceProfileName", "WEB"))
                    .isEqualTo("AccessDenied");
            assertThat(error(caller, "CreateInstanceProfile", "InstanceProfileName", "other"))
                    .isEmpty();
        }
    }

    @Test
    void refusesMalformedDocuments() {
        Caller caller = user("admin", null, ALL);
        assertThat(error(caller, "PutUserPolicy", "UserName", "bob", "PolicyName", "p", "PolicyDocument", "{}"))
                .isEqualTo("MalformedPolicyDocument");
        assertThat(error(caller, "CreateRole", "RoleName", "r", "AssumeRolePolicyDocument", READ))
                .isEqualTo("MalformedPolicyDocument");
        assertThat(error(caller, "UpdateAssumeRolePolicy", "RoleName", "r", "PolicyDocument", READ))
                .isEqualTo("MalformedPolicyDocument");
    }

    private Caller user(String name, @Nullable String boundary, String... policies) {
        return keys.ownerOf(credential(null, name, boundary, policies));
    }

    private static Credential credential(
            @Nullable String keyPolicy, String name, @Nullable String boundary, String... policies) {
        return new Credential(
                UserId.create(),
                name,
                "KEY",
                "secret",
                ACCOUNT,
                List.of(),
                AdminRole.NONE,
                true,
                null,
                List.of(),
                new IamUser("AIDA", ARN + "user/" + name, false, documents(boundary, policies), List.of()),
                keyPolicy);
    }

    private static PrincipalPolicies documents(@Nullable String boundary, String... policies) {
        return new PrincipalPolicies(
                List.of(policies).stream()
                        .map(document -> new PrincipalPolicies.Named("p", document))
                        .toList(),
                boundary);
    }

    private static String allow(String action, String resource) {
        return "{\"Statement\":{\"Effect\":\"Allow\",\"Action\":\"" + action + "\",\"Resource\":\"" + resource + "\"}}";
    }

    private static String allow(String action, String resource, String conditionKey, String value) {
        return allow(action, resource)
                .replace("}}", ",\"Condition\":{\"StringEquals\":{\"" + conditionKey + "\":\"" + value + "\"}}}}");
    }

    /** Returns the error code, or an empty string if the action was executed. */
    private String error(Caller caller, String action, String... parameters) {
        Map<String, String> map = new HashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            map.put(parameters[i], parameters[i + 1]);
        }
        RequestOrigin origin =
                new RequestOrigin("http", "localhost", "/", "127.0.0.1", new RegionName("us-east-1"), false);
        AwsQueryException error = catchThrowableOfType(
                AwsQueryException.class,
                () -> api.execute(new AwsQueryRequest("1", Instant.EPOCH, origin, caller, action, map)));
        return error == null ? "" : error.code();
    }

    private final class Changes implements InvalidationListener {
        @Override
        public void bucketChanged(BucketName bucket) {}

        @Override
        public void credentialChanged(String clientId) {}

        @Override
        public void identitiesChanged(TenantId tenant) {
            changed.add(tenant);
        }

        @Override
        public void everythingChanged() {}
    }

    private final class Catalogue implements IdentityCatalogue {
        @Override
        public Result execute(Action action) {
            if (action.name().equals("GetInstanceProfile")) {
                return "web".equalsIgnoreCase(action.parameters().get("InstanceProfileName"))
                        ? new Result(PROFILE, null, "")
                        : new Result("", IamErrorCode.NO_SUCH_ENTITY, "");
            }
            audited.add(action.caller());
            return new Result("", null, "");
        }

        @Override
        public Optional<Identity> find(TenantId account, Kind kind, String name) {
            return Optional.ofNullable(users.get(name))
                    .map(policies ->
                            new Identity(ARN + "user/" + name, policies, List.of(), boundaries.getOrDefault(name, "")));
        }

        @Override
        public boolean isReferencedByPolicies(TenantId account, String name) {
            return referencedByPolicies.contains(name);
        }

        @Override
        public Optional<String> policy(TenantId account, String arn, String version) {
            return Optional.of(arn.endsWith("/s3") ? S3 : arn.endsWith("/denial") ? DENIAL : ALL);
        }
    }
}
