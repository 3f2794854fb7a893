package dev.anvil.cli.minio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.model.CommandFailure;
import io.grpc.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdentityImportTest {
    private static final String READ = "{\"Statement\":[{\"Effect\":\"Allow\",\"Action\":[\"s3:GetObject\"]}]}";

    private final Map<String, String> files = new TreeMap<>(Map.of(
            "policies", "{\"photos\":" + READ + "}",
            "users", """
                    {"web":{"secretKey":"web-secret","status":"enabled"},
                    "old":{"secretKey":"old-secret","status":"disabled"}}""",
            "user_mappings", "{\"web\":{\"version\":1,\"policy\":\"photos,readwrite\"}}",
            "groups", "{\"staff\":{\"version\":1,\"status\":\"enabled\",\"members\":[\"web\"]}}",
            "group_mappings", "{\"staff\":{\"version\":1,\"policy\":\"readonly\"}}",
            "svcaccts", "{}"));
    private final List<String> calls = new ArrayList<>();

    private IdentityImport.Result run(Optional<String> rootSecret) throws IOException {
        ByteArrayOutputStream export = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(export)) {
            for (Map.Entry<String, String> content : files.entrySet()) {
                zip.putNextEntry(new ZipEntry("iam-assets/" + content.getKey() + ".json"));
                zip.write(content.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return new IdentityImport(this::execute, "1234", MinioIdentities.read(export.toByteArray()))
                .run("root", rootSecret);
    }

    private void execute(String action, Map<String, String> parameters) {
        if (parameters.containsValue("refused")) {
            throw Status.INVALID_ARGUMENT.withDescription("no").asRuntimeException();
        }
        calls.add(action + new TreeMap<>(parameters));
    }

    private static String serviceAccount(String id, String parent, String policy, String expires) {
        return "{\"" + id + "\":{\"name\":\"tool\",\"parent\":\"" + parent
                + "\",\"secretKey\":\"key-secret\",\"sessionPolicy\":" + policy + ",\"status\":\"on\",\"expiration\":\""
                + expires + "\"}}";
    }

    @Test
    void copiesPoliciesUsersAndGroups() throws IOException {
        IdentityImport.Result result = run(Optional.empty());
        assertThat(result).isEqualTo(new IdentityImport.Result(1, 2, 1, 2, List.of(), List.of()));
        assertThat(calls)
                .containsExactly(
                        "CreatePolicy{Path=/minio/, PolicyDocument=" + READ + ", PolicyName=photos}",
                        "CreateUser{Path=/minio/, UserName=old}",
                        "CreateUser{Path=/minio/, UserName=web}",
                        "AttachUserPolicy{PolicyArn=arn:aws:iam::1234:policy/minio/photos, UserName=web}",
                        "AttachUserPolicy{PolicyArn=arn:aws:iam::aws:policy/readwrite, UserName=web}",
                        "CreateGroup{GroupName=staff, Path=/minio/}",
                        "AddUserToGroup{GroupName=staff, UserName=web}",
                        "AttachGroupPolicy{GroupName=staff, PolicyArn=arn:aws:iam::aws:policy/readonly}",
                        "ImportAccessKey{AccessKeyId=old, SecretAccessKey=old-secret, Status=Inactive, UserName=old}",
                        "ImportAccessKey{AccessKeyId=web, SecretAccessKey=web-secret, Status=Active, UserName=web}");
    }

    @Test
    void serviceAccountIsAnotherKeyOfItsUser() throws IOException {
        files.put("svcaccts", serviceAccount("key", "web", "null", "1970-01-01T00:00:00Z"));
        run(Optional.empty());
        assertThat(calls)
                .last()
                .isEqualTo("ImportAccessKey{AccessKeyId=key, Description=, Expires=, Label=tool, PolicyDocument=,"
                        + " SecretAccessKey=key-secret,"
                        + " Status=Active, UserName=web}");
    }

    @Test
    void policyOfAServiceAccountLimitsThePermissionsOfItsUser() throws IOException {
        files.put("svcaccts", serviceAccount("key", "web", READ, "2027-03-01T00:00:00Z"));
        run(Optional.empty());
        assertThat(calls)
                .last()
                .isEqualTo("ImportAccessKey{AccessKeyId=key, Description=, Expires=2027-03-01T00:00:00Z,"
                        + " Label=tool, PolicyDocument="
                        + READ + ", SecretAccessKey=key-secret, Status=Active, UserName=web}");
    }

    @Test
    void serviceAccountOfADisabledUserIsDisabled() throws IOException {
        files.put("svcaccts", serviceAccount("key", "old", "null", "1970-01-01T00:00:00Z"));
        run(Optional.empty());
        assertThat(calls).last().asString().contains("Status=Inactive, UserName=old");
    }

    @Test
    void serviceAccountOfTheRootUserIsAnAdministratorWithoutTheRootPassword() throws IOException {
        files.put("svcaccts", serviceAccount("key", "root", READ, "1970-01-01T00:00:00Z"));
        run(Optional.empty());
        assertThat(calls)
                .endsWith(
                        "CreateUser{Path=/minio/, UserName=key}",
                        "AttachUserPolicy{PolicyArn=arn:aws:iam::aws:policy/consoleAdmin, UserName=key}",
                        "ImportAccessKey{AccessKeyId=key, Description=, Expires=, Label=tool, PolicyDocument=" + READ
                                + ", SecretAccessKey=key-secret, Status=Active, UserName=key}");
    }

    @Test
    void rootUserIsAnAdministrator() throws IOException {
        files.put("svcaccts", serviceAccount("key", "root", "null", "1970-01-01T00:00:00Z"));
        run(Optional.of("root-secret"));
        assertThat(calls)
                .containsSubsequence(
                        "CreateUser{Path=/minio/, UserName=root}",
                        "AttachUserPolicy{PolicyArn=arn:aws:iam::aws:policy/consoleAdmin, UserName=root}",
                        "ImportAccessKey{AccessKeyId=root, SecretAccessKey=root-secret, Status=Active, UserName=root}",
                        "ImportAccessKey{AccessKeyId=key, Description=, Expires=, Label=tool, PolicyDocument=,"
                                + " SecretAccessKey=key-secret,"
                                + " Status=Active, UserName=root}");
    }

    /** A user of an identity provider may have fewer permissions than any user in the file. */
    @Test
    void keyOfAnUnknownUserIsNotCopied() throws IOException {
        files.put("svcaccts", serviceAccount("key", "uid=eve,dc=example", "null", "1970-01-01T00:00:00Z"));
        assertThat(run(Optional.empty()).problems())
                .singleElement()
                .asString()
                .startsWith("access key key: its user uid=eve,dc=example");
        assertThat(calls).noneMatch(call -> call.contains("AccessKeyId=key,"));
    }

    /** For example because the name is in use. The groups and access keys must not go to that other user. */
    @Test
    void refusedUserIsReportedAndNotUsed() throws IOException {
        files.put("users", "{\"refused\":{\"secretKey\":\"secret\",\"status\":\"enabled\"}}");
        files.put("groups", "{\"staff\":{\"status\":\"enabled\",\"members\":[\"refused\"]}}");
        files.put("svcaccts", serviceAccount("key", "refused", "null", "1970-01-01T00:00:00Z"));
        IdentityImport.Result result = run(Optional.empty());
        assertThat(result.problems())
                .containsExactly(
                        "user refused: no",
                        "access key key: its user refused was not copied, and is not the root user root");
        assertThat(result.users()).isZero();
        assertThat(calls).noneMatch(call -> call.startsWith("AddUserToGroup") || call.startsWith("ImportAccessKey"));
    }

    @Test
    void exportWithoutUsersIsRefused() throws IOException {
        files.remove("users");
        assertThatThrownBy(() -> run(Optional.empty()))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("no users");
    }

    /** MinIO writes statements for its administration without resources, as in its policy consoleAdmin. */
    @Test
    void policiesAreCopiedWithoutTheAdministrationOfMinio() throws IOException {
        files.put("policies", """
                {"ours":{"Statement":[{"Effect":"Allow","Action":["admin:*","kms:*"]},
                {"Effect":"Allow","Action":["s3:GetObject","admin:Heal"],"Resource":["*"]}]},
                "admins":{"Statement":[{"Effect":"Allow","Action":"admin:*"}]}}""");
        files.put("user_mappings", "{\"web\":{\"version\":1,\"policy\":\"ours,admins\"}}");
        IdentityImport.Result result = run(Optional.empty());
        assertThat(result.problems()).isEmpty();
        assertThat(result.leftOut())
                .containsExactly("policy admins: admin:*", "policy ours: admin:*, admin:Heal, kms:*");
        assertThat(calls)
                .contains("CreatePolicy{Path=/minio/, PolicyDocument={\"Statement\":[{\"Effect\":\"Allow\",\"Action\":"
                        + "[\"s3:GetObject\"],\"Resource\":[\"*\"]}]}, PolicyName=ours}")
                .noneMatch(call -> call.contains("admins"));
    }

    /** Otherwise its users could create access keys, which they could not in MinIO. */
    @Test
    void denialsOfTheAdministrationOfMinioAreCopied() throws IOException {
        files.put("policies", """
                {"ours":{"Statement":[{"Effect":"Deny","Action":["admin:CreateServiceAccount"]}]}}""");
        assertThat(run(Optional.empty()).leftOut()).isEmpty();
        assertThat(calls).anyMatch(call -> call.contains("[\"admin:CreateServiceAccount\"],\"Resource\":\"*\""));
    }

    /** Otherwise the access key would have all permissions of its user. */
    @Test
    void accessKeyForTheAdministrationOfMinioHasNoPermissions() throws IOException {
        String policy = "{\"Statement\":[{\"Effect\":\"Allow\",\"Action\":[\"admin:*\"]}]}";
        files.put("svcaccts", serviceAccount("key", "web", policy, "1970-01-01T00:00:00Z"));
        run(Optional.empty());
        assertThat(calls).last().asString().contains("\"Effect\":\"Deny\",\"Action\":\"*\"");
    }

    private void definePolicy(String name, String statement) {
        files.put("policies", ("{'" + name + "':{'Statement':[{" + statement + "}]}}").replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource({"*, aws:policy/readonly", "photos/*, 1234:policy/minio/readonly"})
    void predefinedPolicyIsUsedOnlyIfItIsUnchanged(String resource, String arn) throws IOException {
        definePolicy(
                "readonly",
                "'Effect':'Allow','Action':['s3:GetObject','s3:GetBucketLocation']," + "'Resource':['arn:aws:s3:::"
                        + resource + "']");

        assertThat(run(Optional.empty()).problems()).isEmpty();
        assertThat(calls).contains("AttachGroupPolicy{GroupName=staff, PolicyArn=arn:aws:iam::" + arn + "}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "user  | refused | 'Effect':'Deny','Action':'s3:*'",
                "group | refused | 'Effect':'Deny','Action':'s3:*'",
                "user  | age     | 'Effect':'Deny','Action':'s3:*','Condition':{'Null':{'s3:signatureAge':false}}",
                "user  | folder  | 'Effect':'Deny','Action':'s3:*','Resource':'arn:aws:s3:::${aws:groups}'",
                "user  | most    | 'Effect':'Allow','NotAction':'admin:*','Resource':'*'",
                "group | limited | 'Effect':'Deny','Action':'admin:CreateUser'"
            })
    void keysAreInactiveIfAPolicyCannotBeCopiedExactly(String kind, String policy, String statement)
            throws IOException {
        definePolicy(policy, statement);
        files.put(
                kind + "_mappings",
                "{\"%s\":{\"policy\":\"consoleAdmin,%s\"}}".formatted(kind.equals("user") ? "web" : "staff", policy));
        files.put("svcaccts", serviceAccount("key", "web", "null", "1970-01-01T00:00:00Z"));

        assertThat(run(Optional.empty()).problems())
                .filteredOn(problem -> problem.contains("it is inactive"))
                .hasSize(2)
                .allMatch(problem -> problem.endsWith("policy " + policy));
        assertThat(calls).noneMatch(call -> call.contains("Status=Active"));
    }

    @Test
    void keysAreInactiveIfAGroupIsRefused() throws IOException {
        files.put("groups", "{\"refused\":{\"status\":\"enabled\",\"members\":[\"web\"]}}");

        assertThat(run(Optional.empty()).problems())
                .contains("access key web: it is inactive, because its user web is not in the group refused");
        assertThat(calls).noneMatch(call -> call.contains("Status=Active"));
    }

    @Test
    void keyWhoseLimitsAreRefusedDoesNotKeepThoseOfAnEarlierImport() throws IOException {
        files.put(
                "svcaccts",
                serviceAccount("key", "web", READ, "1970-01-01T00:00:00Z").replace("tool", "refused"));

        run(Optional.empty());

        assertThat(calls).last().asString().contains("AccessKeyId=key", MinioPolicy.NOTHING, "Status=Inactive");
    }

    @Test
    void denialAlsoAppliesToRequestsThatNameAVersion() throws IOException {
        definePolicy("photos", "'Effect':'Deny','Action':'s3:*Object'");

        run(Optional.empty());

        assertThat(calls.getFirst()).contains("[\"s3:*Object\",\"s3:DeleteObjectVersion\",\"s3:GetObjectVersion\"]");
    }
}
