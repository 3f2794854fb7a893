package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.gateway.protocol.minio.MinioAdminClient;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.SharedInstance;
import java.io.IOException;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** The requests of {@code mc admin}. */
@ExtendWith(SharedInstance.class)
class MinioAdminIT {
    private static final String POLICY =
            "{\"Version\":\"2012-10-17\",\"Statement\":[{\"Effect\":\"Allow\",\"Action\":[%s],"
                    + "\"Resource\":[\"arn:aws:s3:::minio/${aws:username}/*\"]}]}";

    private static MinioAdminClient client(Instance up, String accessKey, String secret) throws IOException {
        return new MinioAdminClient(up.value("ANVIL_S3_ENDPOINT"), accessKey, secret);
    }

    private static MinioAdminClient administrator(Instance up) throws IOException {
        return client(up, up.value("AWS_ACCESS_KEY_ID"), up.value("AWS_SECRET_ACCESS_KEY"));
    }

    private static void put(Instance up, String accessKey, String secret, String key) throws IOException {
        try (S3Client s3 = S3Client.builder()
                .endpointOverride(URI.create(up.value("ANVIL_S3_ENDPOINT")))
                .region(Region.of(up.value("AWS_DEFAULT_REGION")))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(accessKey, secret)))
                .httpClient(UrlConnectionHttpClient.create())
                .forcePathStyle(true)
                .build()) {
            s3.putObject(put -> put.bucket("minio").key(key), RequestBody.fromString("x"));
        }
    }

    private static void requireRefusal(int status, Instance up, String accessKey, String secret, String key) {
        assertThatThrownBy(() -> put(up, accessKey, secret, key))
                .isInstanceOfSatisfying(
                        S3Exception.class,
                        refusal -> assertThat(refusal.statusCode()).isEqualTo(status));
    }

    @Test
    void usersAndTheirFurtherAccessKeysHaveExactlyTheirPermissions(Instance up) throws Exception {
        try (S3Client s3 = up.client()) {
            s3.createBucket(create -> create.bucket("minio"));
            // A key that looks like a path of the administration API.
            s3.putObject(
                    put -> put.bucket("minio").key("admin/v3/list-users"),
                    RequestBody.fromString("an ordinary object"));
            assertThat(s3.getObjectAsBytes(get -> get.bucket("minio").key("admin/v3/list-users"))
                            .asUtf8String())
                    .isEqualTo("an ordinary object");
        }
        MinioAdminClient admin = administrator(up);
        assertThat(admin.sendEncrypted(SdkHttpMethod.PUT, "add-user?accessKey=mary", "{\"secretKey\":\"marysecret\"}"))
                .isEqualTo("200");
        requireRefusal(403, up, "mary", "marysecret", "mary/a");
        assertThat(admin.send(
                        SdkHttpMethod.PUT, "add-canned-policy?name=own-folder", POLICY.formatted("\"s3:PutObject\"")))
                .isEqualTo("200");
        assertThat(admin.sendEncrypted(
                        SdkHttpMethod.POST,
                        "idp/builtin/policy/attach",
                        "{\"policies\":[\"own-folder\"],\"user\":\"mary\"}"))
                .startsWith("200");
        put(up, "mary", "marysecret", "mary/a");
        requireRefusal(403, up, "mary", "marysecret", "john/a");
        assertThat(admin.getEncrypted("list-users"))
                .contains("\"mary\":{\"policyName\":\"own-folder\",\"status\":\"enabled\",\"memberOf\":[]}");

        assertThat(admin.sendEncrypted(
                        SdkHttpMethod.PUT,
                        "add-service-account",
                        "{\"targetUser\":\"mary\",\"accessKey\":\"mary-tool\",\"secretKey\":\"toolsecret\"}"))
                .startsWith("200");
        put(up, "mary-tool", "toolsecret", "mary/b");
        requireRefusal(403, up, "mary-tool", "toolsecret", "mary-tool/b");
        assertThat(admin.sendEncrypted(
                        SdkHttpMethod.POST,
                        "update-service-account?accessKey=mary-tool",
                        "{\"newPolicy\":" + POLICY.formatted("\"s3:GetObject\"") + "}"))
                .isEqualTo("204");
        requireRefusal(403, up, "mary-tool", "toolsecret", "mary/b");

        assertThat(admin.send(SdkHttpMethod.DELETE, "remove-user?accessKey=mary", ""))
                .isEqualTo("200");
        requireRefusal(403, up, "mary-tool", "toolsecret", "mary/b");
        assertThat(admin.send(SdkHttpMethod.DELETE, "remove-canned-policy?name=own-folder", ""))
                .isEqualTo("200");
    }

    @Test
    void requestsWithoutTheSignatureOfAnAdministratorAreRefused(Instance up) throws Exception {
        assertThat(client(up, up.value("AWS_ACCESS_KEY_ID"), "wrong-secret").send(SdkHttpMethod.GET, "info", ""))
                .startsWith("403{\"Code\":\"SignatureDoesNotMatch\"");
        MinioAdminClient admin = administrator(up);
        assertThat(admin.sendEncrypted(
                        SdkHttpMethod.PUT, "add-user?accessKey=guest", "{\"secretKey\":\"guestsecret\"}"))
                .isEqualTo("200");
        MinioAdminClient guest = client(up, "guest", "guestsecret");
        assertThat(guest.send(SdkHttpMethod.GET, "user-info?accessKey=guest", ""))
                .startsWith("403");
        assertThat(admin.send(SdkHttpMethod.GET, "info", "")).startsWith("200{").contains("\"onlineDisks\":6");
        assertThat(admin.send(SdkHttpMethod.POST, "service?action=restart", ""))
                .startsWith("501{\"Code\":\"NotImplemented\"")
                .contains("POST service", "anvil up");
        assertThat(admin.send(SdkHttpMethod.DELETE, "remove-user?accessKey=guest", ""))
                .isEqualTo("200");
    }
}
