package dev.anvil.gateway.protocol.s3.acl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.ShortPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A bucket policy that allows an operation does not allow the additional settings in its request. */
class AdditionalPermissionsTest {
    private static final Caller.User OWNER = MemoryGateway.user("acme", new ShortPolicy("*", "*"));
    private static final Caller.User OTHER_TENANT = MemoryGateway.user("globex", new ShortPolicy("*", "*"));
    private static final String UNTIL = "2076-01-01T00:00:00Z";

    private final MemoryGateway gateway = new MemoryGateway();

    @BeforeEach
    void createBucket() {
        gateway.as(OWNER).send("PUT", "/photos", "x-amz-bucket-object-lock-enabled", "true");
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    @ParameterizedTest
    @CsvSource({
        "x-amz-tagging, a=b, s3:PutObjectTagging",
        "x-amz-acl, public-read, s3:PutObjectAcl",
        "x-amz-grant-read, uri=http://acs.amazonaws.com/groups/global/AllUsers, s3:PutObjectAcl",
        "x-amz-object-lock-legal-hold, ON, s3:PutObjectLegalHold",
    })
    void headersOfAnUploadNeedTheirOwnPermissions(String header, String value, String permission) {
        allow("s3:PutObject");
        gateway.as(OTHER_TENANT);
        assertThat(gateway.send("PUT", "/photos/a", "x").status()).isEqualTo(200);
        assertThat(gateway.send("PUT", "/photos/a", "x", header, value).code()).isEqualTo("AccessDenied");
        assertThat(gateway.send("POST", "/photos/a?uploads", "", header, value).code())
                .isEqualTo("AccessDenied");
        assertThat(gateway.send("PUT", "/photos/b", "", "x-amz-copy-source", "/photos/a", header, value)
                        .code())
                .isEqualTo("AccessDenied");
        allow("s3:PutObject", permission);
        gateway.as(OTHER_TENANT);
        assertThat(gateway.send("PUT", "/photos/a", "x", header, value).status())
                .isEqualTo(200);
        assertThat(gateway.send("POST", "/photos/a?uploads", "", header, value).status())
                .isEqualTo(200);
    }

    @Test
    void retentionNeedsItsOwnPermission() {
        String[] headers = {"x-amz-object-lock-mode", "COMPLIANCE", "x-amz-object-lock-retain-until-date", UNTIL};
        allow("s3:PutObject");
        assertThat(gateway.as(OTHER_TENANT)
                        .send("PUT", "/photos/a", new byte[1], headers)
                        .code())
                .isEqualTo("AccessDenied");
        allow("s3:PutObject", "s3:PutObjectRetention");
        assertThat(gateway.as(OTHER_TENANT)
                        .send("PUT", "/photos/a", new byte[1], headers)
                        .status())
                .isEqualTo(200);
    }

    /** The usual condition of policies that allow uploads by other accounts. */
    @Test
    void grantingControlToTheBucketOwnerNeedsNoFurtherPermission() {
        allow("s3:PutObject");
        gateway.as(OTHER_TENANT);
        assertThat(gateway.send("PUT", "/photos/a", "x", "x-amz-acl", "bucket-owner-full-control")
                        .status())
                .isEqualTo(200);
        String owner = "id=\"" + OWNER.tenant().canonicalId() + "\"";
        assertThat(gateway.send("PUT", "/photos/a", "x", "x-amz-grant-full-control", owner)
                        .status())
                .isEqualTo(200);
        assertThat(gateway.send("PUT", "/photos/a", "x", "x-amz-grant-full-control", owner + ", emailAddress=a@b.c")
                        .code())
                .isEqualTo("AccessDenied");
    }

    @Test
    void copyReadsAndSetsTags() {
        gateway.send("PUT", "/photos/tagged", "x", "x-amz-tagging", "a=b");
        allow("s3:PutObject", "s3:GetObject");
        assertThat(copy()).isEqualTo(403);
        allow("s3:PutObject", "s3:GetObject", "s3:GetObjectTagging");
        assertThat(copy()).isEqualTo(403);
        allow("s3:PutObject", "s3:GetObject", "s3:GetObjectTagging", "s3:PutObjectTagging");
        assertThat(copy()).isEqualTo(200);
    }

    private int copy() {
        return gateway.as(OTHER_TENANT)
                .send("PUT", "/photos/copy", "", "x-amz-copy-source", "/photos/tagged")
                .status();
    }

    @Test
    void attributesNeedThePermissionToReadAsWell() {
        gateway.send("PUT", "/photos/a", "x");
        allow("s3:GetObjectAttributes");
        assertThat(attributes()).isEqualTo(403);
        allow("s3:GetObjectAttributes", "s3:GetObject");
        assertThat(attributes()).isEqualTo(200);
    }

    private int attributes() {
        return gateway.as(OTHER_TENANT)
                .send("GET", "/photos/a?attributes", "", "x-amz-object-attributes", "ETag")
                .status();
    }

    @Test
    void bypassingGovernanceNeedsItsOwnPermission() {
        String version = gateway.send(
                        "PUT",
                        "/photos/a",
                        "x",
                        "x-amz-object-lock-mode",
                        "GOVERNANCE",
                        "x-amz-object-lock-retain-until-date",
                        UNTIL)
                .header("x-amz-version-id");
        allow("s3:DeleteObjectVersion");
        assertThat(delete(version)).isEqualTo(403);
        allow("s3:DeleteObjectVersion", "s3:BypassGovernanceRetention");
        assertThat(delete(version)).isEqualTo(204);
    }

    private int delete(String version) {
        return gateway.as(OTHER_TENANT)
                .send("DELETE", "/photos/a?versionId=" + version, "", "x-amz-bypass-governance-retention", "true")
                .status();
    }

    @Test
    void replicaThatRemovesRetentionNeedsThePermissionToBypassIt() {
        String version = gateway.send(
                        "PUT",
                        "/photos/a",
                        "x",
                        "x-amz-object-lock-mode",
                        "GOVERNANCE",
                        "x-amz-object-lock-retain-until-date",
                        UNTIL)
                .header("x-amz-version-id");
        allow("s3:PutObject", "s3:ReplicateObject", "s3:PutObjectRetention");
        Reply refused = sendWithoutRetention(version);
        assertThat(refused.code()).isEqualTo("AccessDenied");
        assertThat(refused.text()).contains("s3:BypassGovernanceRetention");
        assertThat(gateway.as(OWNER).send("GET", "/photos/a?retention").text()).contains("GOVERNANCE");

        allow("s3:PutObject", "s3:ReplicateObject", "s3:PutObjectRetention", "s3:BypassGovernanceRetention");
        assertThat(sendWithoutRetention(version).status()).isEqualTo(412);
        assertThat(gateway.as(OWNER).send("GET", "/photos/a?retention").code())
                .isEqualTo("NoSuchObjectLockConfiguration");
    }

    /** Other replicas and uploads keep all versions. */
    @Test
    void replicaThatReplacesAnObjectFromBeforeVersioningNeedsThePermissionToDeleteIt() {
        gateway.send("PUT", "/old");
        gateway.send("PUT", "/old/a", "first");
        gateway.send(
                "PUT",
                "/old?versioning",
                "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        allowIn("old", "s3:PutObject", "s3:ReplicateObject");
        assertThat(replaceNullVersion().text()).contains("s3:DeleteObjectVersion");
        assertThat(gateway.as(OWNER).send("GET", "/old/a").text()).isEqualTo("first");
        allowIn("old", "s3:PutObject", "s3:ReplicateObject", "s3:DeleteObjectVersion");
        assertThat(replaceNullVersion().status()).isEqualTo(200);
    }

    private Reply replaceNullVersion() {
        return gateway.as(OTHER_TENANT)
                .send(
                        "PUT",
                        "/old/a?versionId=null",
                        "second",
                        "x-minio-source-replication-request",
                        "true",
                        "x-minio-source-mtime",
                        "2026-11-21T10:00:00Z");
    }

    private Reply sendWithoutRetention(String version) {
        return gateway.as(OTHER_TENANT)
                .send(
                        "PUT",
                        "/photos/a?versionId=" + version,
                        "x",
                        "x-minio-source-replication-request",
                        "true",
                        "x-minio-source-replication-retention-timestamp",
                        "2026-11-21T10:00:00Z");
    }

    /** In short policies one permission covers everything that an upload can set. */
    @Test
    void writePermissionOfAUserIncludesTagsAndAcls() {
        gateway.as(MemoryGateway.user("acme", new ShortPolicy("object:write", "photos/*")));
        assertThat(gateway.send("PUT", "/photos/a", "x", "x-amz-tagging", "a=b", "x-amz-acl", "public-read")
                        .status())
                .isEqualTo(200);
    }

    private void allow(String... actions) {
        allowIn("photos", actions);
    }

    private void allowIn(String bucket, String... actions) {
        String policy = """
                {"Statement":[{"Effect":"Allow","Principal":"*","Action":["%s"],"Resource":"arn:aws:s3:::%s/*"}]}""";
        assertThat(gateway.as(OWNER)
                        .send("PUT", "/" + bucket + "?policy", policy.formatted(String.join("\",\"", actions), bucket))
                        .status())
                .isBetween(200, 204);
    }
}
