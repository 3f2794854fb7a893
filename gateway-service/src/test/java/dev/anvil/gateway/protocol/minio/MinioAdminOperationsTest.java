package dev.anvil.gateway.protocol.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import dev.anvil.gateway.backend.catalogue.Credential;
import dev.anvil.gateway.backend.catalogue.IamUser;
import dev.anvil.gateway.backend.catalogue.PrincipalPolicies;
import dev.anvil.gateway.memory.MemoryBuckets;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.MemoryMetadata;
import dev.anvil.gateway.protocol.query.AwsQueryApi;
import dev.anvil.gateway.protocol.query.AwsQueryException;
import dev.anvil.gateway.protocol.query.AwsQueryRequest;
import dev.anvil.gateway.protocol.s3.RequestOrigin;
import dev.anvil.gateway.protocol.s3.S3Response;
import dev.anvil.gateway.security.admission.UsageReader;
import dev.anvil.model.AdminRole;
import dev.anvil.model.DriveId;
import dev.anvil.model.NodeId;
import dev.anvil.model.RegionName;
import dev.anvil.model.ShortPolicy;
import dev.anvil.runtime.membership.ClusterView;
import dev.anvil.runtime.membership.DriveView;
import dev.anvil.runtime.membership.NodeRole;
import dev.anvil.runtime.membership.NodeState;
import dev.anvil.runtime.membership.NodeView;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.s3.http.QueryParameters;
import dev.anvil.s3.xml.XmlWriter;
import dev.anvil.signature.AccessKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class MinioAdminOperationsTest {
    private static final String SECRET = "secret";
    private static final RegionName REGION = new RegionName("eu-test-1");

    private final PayloadCipher cipher = new PayloadCipher(new SecureRandom(), Duration.ofSeconds(10));
    private final FakeIam iam = new FakeIam();
    private AdminRole role = AdminRole.SUPER_ADMIN;
    private ClusterView cluster = ClusterView.EMPTY;

    /** Returns fixed results and records the changes. */
    private static final class FakeIam implements AwsQueryApi {
        private final Map<String, String> results = new HashMap<>();
        private final Map<String, String> errors = new HashMap<>();
        private final List<String> changes = new ArrayList<>();
        private int calls;
        private Runnable duringCall = () -> {};

        @Override
        public String service() {
            return "iam";
        }

        @Override
        public String namespace() {
            return "";
        }

        @Override
        public Set<String> actions() {
            return Set.of();
        }

        @Override
        public Consumer<XmlWriter> execute(AwsQueryRequest request) {
            calls++;
            duringCall.run();
            String error = errors.get(request.action());
            if (error != null) {
                throw new AwsQueryException(error.equals("NoSuchEntity") ? 404 : 400, error, "refused");
            }
            if (!request.action().startsWith("Get") && !request.action().startsWith("List")) {
                changes.add(request.action() + new TreeMap<>(request.parameters()));
            }
            return xml -> xml.fragment(results.getOrDefault(request.action(), ""));
        }
    }

    private static String list(String name, String... members) {
        StringBuilder xml = new StringBuilder("<" + name + ">");
        for (String member : members) {
            xml.append("<member>").append(member).append("</member>");
        }
        return xml + "</" + name + ">";
    }

    /** Returns the body of the response, or the code of the error. */
    private String call(String operation, String query, byte[] body) throws IOException {
        Credential credential = MemoryGateway.credential("acme", "KEY", role, new ShortPolicy("*", "*"));
        return call(api(credential), credential, operation, query, body);
    }

    private MinioAdminApi api(Credential credential) {
        return new MinioAdminOperations(
                iam,
                _ -> Optional.of(credential),
                cipher,
                new AdminInfoOperation(
                        () -> cluster,
                        new MemoryBuckets(InstantSource.system()),
                        new UsageReader(new MemoryMetadata().channel),
                        REGION));
    }

    private static String call(MinioAdminApi api, Credential credential, String operation, String query, byte[] body)
            throws IOException {
        try {
            S3Response response = api.execute(new MinioAdminRequest(
                    "1",
                    Instant.EPOCH,
                    new RequestOrigin("http", "localhost", "/", "127.0.0.1", REGION, false),
                    operation,
                    QueryParameters.parse(query),
                    body,
                    new AccessKey<>(
                            List.of(SECRET),
                            MemoryGateway.accessKeys(_ -> Optional.empty()).ownerOf(credential))));
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            if (response.body() instanceof S3Response.Body.Document document) {
                document.writer().writeTo(out);
            }
            return out.toString(StandardCharsets.ISO_8859_1);
        } catch (MinioAdminException e) {
            return e.code();
        }
    }

    private String call(String operation, String query, String json) throws IOException {
        return call(operation, query, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    /** Sends an encrypted body. */
    private String callEncrypted(String operation, String query, String json) throws IOException {
        return call(
                operation, query, cipher.encrypt(SECRET, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
    }

    private String decrypted(String response) {
        return new String(
                cipher.decrypt(SECRET, response.getBytes(StandardCharsets.ISO_8859_1)), StandardCharsets.UTF_8);
    }

    /** They also do not learn which users exist. */
    @ParameterizedTest
    @EnumSource(
            value = AdminRole.class,
            names = {"NONE", "READ_ONLY_VIEWER"})
    void othersThanAdministratorsAreRefusedBeforeAnythingElse(AdminRole other) throws IOException {
        role = other;
        for (String operation :
                new String[] {"GET list-users", "PUT add-user", "GET info", "POST update-service-account"}) {
            assertThat(call(operation, "accessKey=bob", "")).as(operation).isEqualTo("AccessDenied");
        }
        assertThat(iam.calls).isZero();
    }

    private static Credential user(String statement, @Nullable String keyPolicy) {
        Credential key = MemoryGateway.credential("acme", "KEY", AdminRole.NONE);
        PrincipalPolicies policies =
                new PrincipalPolicies(List.of(new PrincipalPolicies.Named("own", document(statement))), null);
        return new Credential(
                key.user(),
                key.userName(),
                "KEY",
                SECRET,
                key.tenant(),
                List.of(),
                AdminRole.NONE,
                true,
                null,
                List.of(),
                new IamUser("AIDA", key.iamUser().arn(), false, policies, List.of()),
                keyPolicy);
    }

    private static String document(String statement) {
        return ("{'Statement':{'Resource':'*'," + statement + "}}").replace('\'', '"');
    }

    private String addJunk(Credential user) throws IOException {
        return call(api(user), user, "PUT add-service-account", "", new byte[60]);
    }

    @Test
    void callersWithoutTheRightAreRefusedBeforeTheBodyIsDecrypted() throws IOException {
        String all = "'Effect':'Allow','Action':'*'";
        assertThat(addJunk(user(all, document(all)))).isEqualTo("AccessDenied");
        assertThat(addJunk(user("'Effect':'Deny','Action':'iam:*'", null))).isEqualTo("AccessDenied");
        assertThat(addJunk(user("'Effect':'Deny','Action':'admin:*'", null))).isEqualTo("AccessDenied");

        String dependsOnBody = "'Effect':'Deny','Action':'admin:*',"
                + "'Condition':{'NumericGreaterThanIfExists':{'svc:DurationSeconds':'3600'}}";
        assertThat(addJunk(user(dependsOnBody, null))).isEqualTo("XMinioAdminConfigBadJSON");
    }

    @Test
    void userHasOnlyOneEntryInTheQueue() throws IOException {
        Credential user = MemoryGateway.credential("acme", "KEY", AdminRole.NONE);
        MinioAdminApi api = api(user);
        String list = "GET list-service-accounts";
        // The bound is below the time for which a request waits for its turn.
        iam.duringCall =
                () -> assertThat(assertTimeout(Duration.ofSeconds(4), () -> call(api, user, list, "", new byte[0])))
                        .isEqualTo("SlowDown");
        for (int i = 0; i < 2; i++) {
            assertThat(decrypted(call(api, user, list, "", new byte[0]))).contains("accounts");
        }
        assertThat(iam.calls).isEqualTo(2);
    }

    @Test
    void usersReachOnlyTheirOwnAccessKeys() throws IOException {
        role = AdminRole.NONE;
        assertThat(callEncrypted("PUT add-service-account", "", "{'targetUser':'bob'}"))
                .isEqualTo("AccessDenied");
        assertThat(call("GET list-service-accounts", "user=bob", "")).isEqualTo("AccessDenied");
        assertThat(call("GET list-access-keys-bulk", "users=bob", "")).isEqualTo("AccessDenied");
        assertThat(call("GET list-access-keys-bulk", "all=true", "")).isEqualTo("AccessDenied");
        assertThat(iam.calls).isZero();

        iam.results.put(
                "ListOwnAccessKeys",
                list("AccessKeys", "<UserName>acme-app</UserName><AccessKeyId>tool</AccessKeyId>"));
        callEncrypted("PUT add-service-account", "", "{'accessKey':'tool','secretKey':'toolsecret'}");
        assertThat(decrypted(call("GET list-access-keys-bulk", "", ""))).contains("\"accessKey\":\"tool\"");
        call("DELETE delete-service-account", "accessKey=tool", "");
        assertThat(iam.changes)
                .containsExactly(
                        "CreateOwnAccessKey{AccessKeyId=tool, CreatorAccessKeyId=KEY, SecretAccessKey=toolsecret}",
                        "DeleteOwnAccessKey{AccessKeyId=tool}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'Effect':'Allow','Action':['admin:*','kms:*']                  | ,'Resource':['*']
            'Effect':'Deny','Action':'admin:*','Resource':'arn:aws:s3:::a' | ,'Resource':['*']
            'Effect':'Allow','Action':'admin:*','Resource':'arn:aws:s3:::a'| ,'Resource':'arn:aws:s3:::a'
            'Effect':'Allow','Action':['admin:*','s3:*']                   | 's3:*']
            'Effect':'Allow','NotAction':'admin:*'                         | 'admin:*'
            """)
    void onlyStatementsAboutTheAdministrationGetAllResources(String statement, String end) throws IOException {
        call("PUT add-canned-policy", "name=ours", "{'Statement':[{" + statement + "}]}");
        assertThat(iam.changes).singleElement().asString().contains(end.replace('\'', '"') + "}]}");
    }

    @ParameterizedTest
    @EnumSource(AdminRole.class)
    void unknownOperationsAreNotImplemented(AdminRole any) throws IOException {
        role = any;
        assertThat(call("GET top/locks", "", "")).isEqualTo("NotImplemented");
        assertThat(call("POST add-user", "accessKey=bob", "")).isEqualTo("NotImplemented");
    }

    @Test
    void userHasAnAccessKeyWithItsName() throws IOException {
        iam.errors.put("GetUser", "NoSuchEntity");
        assertThat(callEncrypted("PUT add-user", "accessKey=bob", "{'secretKey':'bobsecret','status':'enabled'}"))
                .isEmpty();
        assertThat(iam.changes)
                .containsExactly(
                        "CreateUser{Path=/minio/, UserName=bob}",
                        "ImportAccessKey{AccessKeyId=bob, SecretAccessKey=bobsecret, Status=Active, UserName=bob}");
    }

    @ParameterizedTest
    @CsvSource({
        "PUT add-user,            accessKey=bob&group=staff, '{''secretKey'':''bobsecret''}'",
        "PUT add-user,            accessKey=bob,             '{''secretKey'':''bobsecret'',''policy'':''readonly''}'",
        "PUT add-service-account, '',                        '{''secretKey'':''keysecret'',''expires'':''2027''}'",
        "DELETE remove-user,      accessKey=bob&dryRun=true, ''",
    })
    void changeWithAnUnknownPartIsRefused(String operation, String query, String json) throws IOException {
        iam.errors.put("GetUser", "NoSuchEntity");
        assertThat(callEncrypted(operation, query, json)).isEqualTo("NotImplemented");
        assertThat(iam.changes).isEmpty();
    }

    /** Clients of MinIO send all properties that they know. */
    @Test
    void unknownPropertyWithoutAValueIsAccepted() throws IOException {
        assertThat(call(
                        "PUT update-group-members",
                        "",
                        "{'group':'staff','members':[],'isRemove':false,'groupStatus':''}"))
                .isEmpty();
    }

    /** For example because the access key belongs to a user of another account. */
    @Test
    void userWhoseAccessKeyIsRefusedIsRemovedAgain() throws IOException {
        iam.errors.put("GetUser", "NoSuchEntity");
        iam.errors.put("ImportAccessKey", "ValidationError");
        assertThat(callEncrypted("PUT add-user", "accessKey=bob", "{'secretKey':'bobsecret'}"))
                .isEqualTo("XMinioAdminInvalidArgument");
        assertThat(iam.changes).containsExactly("CreateUser{Path=/minio/, UserName=bob}", "RemoveUser{UserName=bob}");
    }

    @Test
    void existingUserGetsAnotherSecretUnlessOnlyTheCaseIsTheSame() throws IOException {
        iam.results.put("GetUser", "<User><UserName>bob</UserName></User>");
        assertThat(callEncrypted("PUT add-user", "accessKey=bob", "{'secretKey':'bobsecret'}"))
                .isEmpty();
        assertThat(callEncrypted("PUT add-user", "accessKey=Bob", "{'secretKey':'bobsecret'}"))
                .isEqualTo("XMinioAdminInvalidArgument");
        assertThat(iam.changes)
                .containsExactly("ImportAccessKey{AccessKeyId=bob, SecretAccessKey=bobsecret, UserName=bob}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KEY", "acme-app", "ACME-APP"})
    void administratorsCannotRemoveThemselves(String name) throws IOException {
        assertThat(call("DELETE remove-user", "accessKey=" + name, "")).isEqualTo("XMinioIAMActionNotAllowed");
        assertThat(call("PUT set-user-status", "status=disabled&accessKey=" + name, ""))
                .isEqualTo("XMinioIAMActionNotAllowed");
        assertThat(iam.changes).isEmpty();
    }

    @Test
    void onlyMissingPoliciesAreAttached() throws IOException {
        iam.results.put(
                "ListPolicies",
                list(
                        "Policies",
                        policy("photos", "1234:policy/minio/photos"),
                        policy("readonly", "aws:policy/readonly")));
        iam.results.put("ListAttachedUserPolicies", list("AttachedPolicies", "<PolicyName>photos</PolicyName>"));
        String attach = "POST idp/builtin/policy/attach";
        assertThat(decrypted(callEncrypted(attach, "", "{'policies':['photos','readonly'],'user':'bob'}")))
                .contains("\"policiesAttached\":[\"readonly\"]");
        assertThat(iam.changes)
                .containsExactly("AttachUserPolicy{PolicyArn=arn:aws:iam::aws:policy/readonly, UserName=bob}");
        assertThat(callEncrypted(attach, "", "{'policies':['photos'],'user':'bob'}"))
                .isEqualTo("XMinioAdminPolicyChangeAlreadyApplied");
        assertThat(callEncrypted(attach, "", "{'policies':['other'],'user':'bob'}"))
                .isEqualTo("XMinioAdminNoSuchPolicy");
    }

    /** Older clients replace all policies at once. */
    @Test
    void policiesOfAGroupAreReplaced() throws IOException {
        iam.results.put(
                "ListPolicies",
                list(
                        "Policies",
                        policy("photos", "1234:policy/minio/photos"),
                        policy("readonly", "aws:policy/readonly")));
        iam.results.put("ListAttachedGroupPolicies", list("AttachedPolicies", "<PolicyName>photos</PolicyName>"));
        assertThat(call("PUT set-user-or-group-policy", "policyName=readonly&userOrGroup=staff&isGroup=true", ""))
                .isEmpty();
        assertThat(iam.changes)
                .containsExactly(
                        "AttachGroupPolicy{GroupName=staff, PolicyArn=arn:aws:iam::aws:policy/readonly}",
                        "DetachGroupPolicy{GroupName=staff, PolicyArn=arn:aws:iam::1234:policy/minio/photos}");
    }

    private static String policy(String name, String arn) {
        return "<PolicyName>" + name + "</PolicyName><Arn>arn:aws:iam::" + arn + "</Arn>";
    }

    @Test
    void predefinedPoliciesCannotBeReplaced() throws IOException {
        iam.results.put("ListPolicies", list("Policies", policy("readonly", "aws:policy/readonly")));
        assertThat(call("PUT add-canned-policy", "name=readonly", "{'Statement':[]}"))
                .isEqualTo("XMinioIAMActionNotAllowed");
        assertThat(call("DELETE remove-canned-policy", "name=readonly", "")).isEqualTo("XMinioIAMActionNotAllowed");
    }

    /** MinIO removes the policy in this case, which gives the access key more permissions. */
    @Test
    void accessKeyKeepsItsPolicyWhenItIsDisabled() throws IOException {
        iam.results.put(
                "ListAccountAccessKeys",
                list(
                        "AccessKeys",
                        "<UserName>bob</UserName><AccessKeyId>key</AccessKeyId><HasPolicy>true</HasPolicy>"));
        String update = "POST update-service-account";
        assertThat(callEncrypted(update, "accessKey=key", "{'newStatus':'off'}"))
                .isEmpty();
        assertThat(callEncrypted(update, "accessKey=key", "{'newPolicy':{'Version':'','Statement':null}}"))
                .isEmpty();
        assertThat(iam.changes)
                .containsExactly(
                        "ImportAccessKey{AccessKeyId=key, Status=Inactive, UserName=bob}",
                        "ImportAccessKey{AccessKeyId=key, PolicyDocument=, UserName=bob}");
    }

    @Test
    void policyWithAnErrorIsNotTakenForNoPolicy() throws IOException {
        assertThat(decrypted(callEncrypted(
                        "PUT add-service-account",
                        "",
                        "{'secretKey':'keysecret','policy':{'statement':[{'Effect':'Deny'}]}}")))
                .contains("\"secretKey\":\"keysecret\"");
        assertThat(iam.changes)
                .containsExactly(
                        "ImportAccessKey{PolicyDocument={\"statement\":[{\"Effect\":\"Deny\"}]}, SecretAccessKey=keysecret}");
    }

    @Test
    void mainAccessKeysAreNotServiceAccounts() throws IOException {
        iam.results.put(
                "ListAccountAccessKeys", list("AccessKeys", "<UserName>bob</UserName><AccessKeyId>bob</AccessKeyId>"));
        assertThat(call("DELETE delete-service-account", "accessKey=bob", "")).isEqualTo("XMinioInvalidIAMCredentials");
        assertThat(decrypted(call("GET list-service-accounts", "user=bob", ""))).isEqualTo("{\"accounts\":[]}");
        assertThat(iam.changes).isEmpty();
    }

    @Test
    void bodiesWithoutEncryptionAreRefused() throws IOException {
        iam.errors.put("GetUser", "NoSuchEntity");
        assertThat(call("PUT add-user", "accessKey=bob", "{'secretKey':'bobsecret'}"))
                .isEqualTo("XMinioAdminConfigBadJSON");
        assertThat(iam.changes).isEmpty();
    }

    @Test
    void drivesOfUnreachableNodesAreOffline() throws IOException {
        cluster = ClusterView.of(1, false, List.of(node(NodeState.UP), node(NodeState.DOWN)));
        assertThat(call("GET info", "", ""))
                .contains("\"onlineDisks\":2,\"offlineDisks\":2", "\"state\":\"online\"", "\"state\":\"offline\"");
    }

    private static NodeView node(NodeState state) {
        return new NodeView(
                NodeId.create(),
                NodeRole.STORAGE,
                new HostPort("localhost", 1),
                "",
                state,
                Instant.EPOCH,
                List.of(
                        new DriveView(DriveId.create(), 10, 1, true, true),
                        new DriveView(DriveId.create(), 10, 1, true, true)),
                false);
    }
}
