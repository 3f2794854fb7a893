package dev.anvil.gateway.security.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.IamUser;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.backend.catalogue.Role;
import dev.anvil.gateway.backend.catalogue.Tenant;
import dev.anvil.gateway.memory.LargeMemory;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.security.acl.CannedAcl;
import dev.anvil.gateway.security.acl.Grantee;
import dev.anvil.model.AdminRole;
import dev.anvil.model.BucketId;
import dev.anvil.model.BucketName;
import dev.anvil.model.ObjectKey;
import dev.anvil.model.RegionName;
import dev.anvil.model.UserId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The policy evaluation logic as AWS documents it, for reading an object of the account "acme". */
class EvaluationTest {
    private static final Tenant ACME = MemoryGateway.user("acme").tenant();
    private static final Tenant GLOBEX = MemoryGateway.user("globex").tenant();
    private static final String GET = "'Action':'s3:GetObject','Resource':'*'";

    private final Authorizer authorizer = new Authorizer();

    /**
     * The columns are: the account of the user, its policy, its permissions boundary, the principal to which the bucket
     * policy allows reading, and the decision. The policies either allow ("+") or deny ("-") reading, or do not exist.
     */
    @ParameterizedTest
    @CsvSource({
        "acme,   ' ', ' ', ' ',              DENIED",
        "acme,   +,   ' ', ' ',              ALLOWED",
        "acme,   -,   ' ', arn:user/eve,     DENIED",
        "acme,   +,   0,   ' ',              DENIED",
        "acme,   +,   +,   ' ',              ALLOWED",
        "acme,   ' ', +,   ' ',              DENIED",
        "acme,   +,   -,   arn:user/eve,     DENIED",
        "acme,   ' ', ' ', arn:user/eve,     ALLOWED",
        "acme,   ' ', 0,   arn:user/eve,     ALLOWED",
        "acme,   ' ', 0,   *,                DENIED",
        "acme,   ' ', ' ', *,                ALLOWED",
        "acme,   ' ', ' ', arn:root,         DENIED",
        "acme,   +,   ' ', arn:root,         ALLOWED",
        "acme,   ' ', ' ', arn:user/other,   DENIED",
        "globex, +,   ' ', ' ',              DENIED",
        "globex, ' ', ' ', arn:user/eve,     DENIED",
        "globex, +,   ' ', arn:user/eve,     ALLOWED",
        "globex, +,   ' ', arn:root,         ALLOWED",
        "globex, +,   0,   arn:root,         DENIED",
        "globex, +,   ' ', *,                ALLOWED",
    })
    void usersNeedPermissionsOfTheirAccountAndOfTheBucket(
            String account, String policy, String boundary, String principal, AuthorizationDecision decision) {
        Tenant tenant = account.equals("acme") ? ACME : GLOBEX;
        Credential credential = credential(tenant, documents(policy, boundary), null);
        Caller caller = MemoryGateway.accessKeys(_ -> Optional.empty()).ownerOf(credential);
        assertThat(read(caller, bucket(allow(principal, tenant)))).isEqualTo(decision);
    }

    /**
     * In contrast to a permissions boundary, the policy of an access key also limits what the policy of a bucket allows
     * to exactly this user. The columns are: the policy of the user, the policy of its access key, the principal of the
     * bucket policy, and the decision.
     */
    @ParameterizedTest
    @CsvSource({
        "+,   +,   ' ',           ALLOWED",
        "+,   0,   ' ',           DENIED",
        "+,   -,   ' ',           DENIED",
        "' ', +,   ' ',           DENIED",
        "' ', +,   arn:user/eve,  ALLOWED",
        "' ', 0,   arn:user/eve,  DENIED",
        "+,   0,   arn:user/eve,  DENIED",
        "' ', 0,   *,             DENIED",
        "+,   0,   arn:root,      DENIED",
    })
    void accessKeysAndTheirSessionsAreLimitedByTheirPolicy(
            String policy, String ofAccessKey, String principal, AuthorizationDecision decision) {
        Credential credential = credential(ACME, documents(policy, " "), document(ofAccessKey));
        Bucket bucket = bucket(allow(principal, ACME));
        assertThat(callers(credential))
                .allSatisfy(caller -> assertThat(read(caller, bucket)).isEqualTo(decision));
    }

    @Test
    void accessControlListsGiveNothingThatThePolicyOfTheAccessKeyDoesNotAllow() {
        Bucket bucket = bucket("");
        Grantee.User owner = new Grantee.User(bucket.ownerId(), bucket.ownerName());
        ObjectLookupState object = new ObjectLookupState.Present(CannedAcl.PUBLIC_READ.of(owner, owner));
        RequiredPermission requirement = new RequiredPermission(
                ShortAction.OBJECT_READ, "s3:GetObject", RequiredAclPermission.OBJECT_READ, true);
        for (String policy : List.of("+", "0")) {
            Credential credential = credential(ACME, documents(" ", " "), document(policy));
            assertThat(callers(credential))
                    .allSatisfy(caller -> assertThat(authorizer.evaluate(new AuthorizationRequest(
                                    caller,
                                    requirement,
                                    new Resource.OfObject(bucket, new ObjectKey("cat")),
                                    new CallerConditionKeys(caller),
                                    object)))
                            .isEqualTo(
                                    policy.equals("+") ? AuthorizationDecision.ALLOWED : AuthorizationDecision.DENIED));
        }
    }

    /** The columns are those of the test for access keys, with the session policy in the place of the key's. */
    @ParameterizedTest
    @CsvSource({
        "+,   +,   ' ',           ALLOWED",
        "+,   0,   ' ',           DENIED",
        "+,   -,   ' ',           DENIED",
        "' ', +,   ' ',           DENIED",
        "' ', +,   arn:user/eve,  ALLOWED",
        "+,   0,   arn:user/eve,  DENIED",
        "' ', 0,   *,             DENIED",
    })
    void sessionPolicyOfAUserAlsoLimitsWhatABucketAllowsToTheUser(
            String policy, String ofSession, String principal, AuthorizationDecision decision) {
        Credential credential = credential(ACME, documents(policy, " "), null);
        Caller session =
                callers(credential, Objects.requireNonNull(document(ofSession))).getLast();
        assertThat(read(session, bucket(allow(principal, ACME)))).isEqualTo(decision);
    }

    /** Returns the user with this access key, and with temporary credentials that the key has requested. */
    private static List<Caller.User> callers(Credential credential, String... sessionPolicies) {
        SessionTokenCodec tokens =
                new SessionTokenCodec(List.of("0123456789abcdef"), InstantSource.system(), LargeMemory.account());
        AccessKeyResolver keys = new AccessKeyResolver(_ -> Optional.of(credential), _ -> Optional.empty(), tokens);
        StsSession session = SessionTokenCodecTest.userSession(credential, sessionPolicies);
        return List.of(
                keys.ownerOf(credential),
                keys.find(session.accessKeyId(), tokens.issue(session).orElseThrow())
                        .owner());
    }

    private static Credential credential(Tenant tenant, PrincipalPolicies policies, @Nullable String keyPolicy) {
        return new Credential(
                UserId.create(),
                "eve",
                "KEY",
                "secret",
                tenant,
                List.of(),
                AdminRole.NONE,
                true,
                null,
                List.of(),
                new IamUser("AIDA", "arn:aws:iam::" + tenant.accountId() + ":user/eve", false, policies, List.of()),
                keyPolicy);
    }

    /** The columns are: the policy of the role, the session policy, and the principal of the bucket policy. */
    @ParameterizedTest
    @CsvSource({
        "+,   ' ', ' ',                          ALLOWED",
        "+,   +,   ' ',                          ALLOWED",
        "+,   0,   ' ',                          DENIED",
        "' ', +,   ' ',                          DENIED",
        "' ', 0,   arn:role/reader,              DENIED",
        "' ', +,   arn:role/reader,              ALLOWED",
        "' ', +,   arn:role/other,               DENIED",
        "' ', 0,   arn:assumed-role/reader/eve,  ALLOWED",
        "' ', 0,   arn:assumed-role/reader/bob,  DENIED",
        "+,   -,   arn:assumed-role/reader/eve,  DENIED",
        "-,   +,   arn:assumed-role/reader/eve,  DENIED",
        "old, ' ', ' ',                          DENIED",
    })
    void sessionsOfRolesAreLimitedByTheirSessionPolicy(
            String policy, String ofSession, String principal, AuthorizationDecision decision) {
        Role role = new Role(
                "AROA",
                "arn:aws:iam::" + ACME.accountId() + ":role/reader",
                "reader",
                ACME,
                "",
                Duration.ofHours(1),
                documents(policy, " "),
                List.of());
        SessionTokenCodec tokens =
                new SessionTokenCodec(List.of("0123456789abcdef"), InstantSource.system(), LargeMemory.account());
        AccessKeyResolver keys = new AccessKeyResolver(_ -> Optional.empty(), _ -> Optional.of(role), tokens);
        StsSession session = SessionTokenCodecTest.session(
                "AROA", ofSession.isBlank() ? List.of() : List.of(String.valueOf(document(ofSession))));
        Caller caller = keys.find(session.accessKeyId(), tokens.issue(session).orElseThrow())
                .owner();
        assertThat(read(caller, bucket(allow(principal, ACME)))).isEqualTo(decision);
    }

    private AuthorizationDecision read(Caller caller, Bucket bucket) {
        return authorizer.evaluate(new AuthorizationRequest(
                caller,
                RequiredPermission.of(ShortAction.OBJECT_READ),
                new Resource.OfObject(bucket, new ObjectKey("cat")),
                new CallerConditionKeys(caller)));
    }

    private static PrincipalPolicies documents(String policy, String boundary) {
        String document = document(policy);
        return new PrincipalPolicies(
                document == null ? List.of() : List.of(new PrincipalPolicies.Named("own", document)),
                document(boundary));
    }

    /**
     * Returns a policy that allows reading ("+"), denies it ("-"), allows something else ("0"), or allows reading
     * except for sessions that started before a time ("old").
     */
    private static @Nullable String document(String sign) {
        return switch (sign) {
            case "+" -> policy("'Effect':'Allow'," + GET);
            case "-" -> policy("'Effect':'Deny'," + GET);
            case "0" -> policy("'Effect':'Allow','Action':'s3:PutObject','Resource':'*'");
            case "old" ->
                policy("'Effect':'Allow'," + GET + "},{'Effect':'Deny'," + GET
                        + ",'Condition':{'DateLessThan':{'aws:TokenIssueTime':'2200-01-01T00:00:00Z'}}");
            default -> null;
        };
    }

    private static String allow(String principal, Tenant tenant) {
        String service = principal.contains("assumed-role") ? "sts" : "iam";
        String arn = principal.replace("arn:", "arn:aws:" + service + "::" + tenant.accountId() + ":");
        return principal.isBlank() ? "" : policy("'Effect':'Allow','Principal':{'AWS':'" + arn + "'}," + GET);
    }

    private static String policy(String statement) {
        return ("{'Version':'2012-10-17','Statement':[{" + statement + "}]}").replace('\'', '"');
    }

    private static Bucket bucket(String policy) {
        return new Bucket(
                BucketId.create(),
                new BucketName("photos"),
                ACME.id(),
                ACME.canonicalId(),
                "acme",
                new RegionName("eu"),
                Instant.EPOCH,
                policy.isEmpty() ? Map.of() : Map.of(BucketSetting.POLICY.documentName(), policy));
    }
}
