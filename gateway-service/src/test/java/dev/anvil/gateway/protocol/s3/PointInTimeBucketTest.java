package dev.anvil.gateway.protocol.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.ShortPolicy;
import dev.anvil.s3.http.Method;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The catalogue of this test has no past, so requests that are authorized find no bucket. */
class PointInTimeBucketTest {
    private final MemoryGateway gateway = new MemoryGateway();

    @BeforeEach
    void createPublicBucket() {
        gateway.send("PUT", "/photos");
        gateway.send("PUT", "/photos/cat", "meow");
        gateway.send("PUT", "/photos?policy", """
                {"Statement":[{"Effect":"Allow","Principal":"*","Action":"s3:*",
                "Resource":["arn:aws:s3:::photos","arn:aws:s3:::photos/*"]},
                {"Effect":"Deny","Principal":"*","Action":"s3:GetObject","Resource":"arn:aws:s3:::photos/secret"}]}""");
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.MATCH_NONE,
            names = {"LIST_BUCKETS", ".*ACCOUNT.*", "PREFLIGHT.*"})
    void pastOfAPublicBucketIsPrivateAndReadOnly(S3Operation operation) {
        boolean reads = operation.method() == Method.GET
                || operation.method() == Method.HEAD
                || operation == S3Operation.SELECT_OBJECT_CONTENT;
        if (!reads) {
            assertThat(perform(operation).text()).contains("read-only");
        }
        for (Caller caller : new Caller[] {
            new Caller.Anonymous(),
            MemoryGateway.user("globex", new ShortPolicy("*", "*")),
            MemoryGateway.user("acme", new ShortPolicy("object:read", "*"), new ShortPolicy("object:list", "*"))
        }) {
            gateway.as(caller);
            assertThat(perform(operation).code()).isIn("AccessDenied", "MethodNotAllowed");
        }
    }

    @Test
    void unknownSnapshotIsNotAnsweredWithThePresent() {
        assertThat(gateway.send("GET", "/photos--at-daily").code()).isEqualTo("NoSuchBucket");
        assertThat(gateway.send("HEAD", "/photos--at-daily").code()).isEqualTo("NoSuchBucket");
        assertThat(gateway.send("GET", "/photos/cat", "x-anvil-at", "daily").code())
                .isEqualTo("NoSuchBucket");
    }

    @Test
    void policiesOfTheBucketApplyToItsPast() {
        assertThat(gateway.send("GET", "/photos--at-daily/secret").code()).isEqualTo("AccessDenied");
        assertThat(gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "photos--at-daily/secret")
                        .code())
                .isEqualTo("AccessDenied");
        gateway.as(
                MemoryGateway.user("acme", new ShortPolicy("object:read", "*"), new ShortPolicy("object:write", "*")));
        assertThat(gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "photos--at-daily/cat")
                        .text())
                .contains("s3:GetObjectHistory");
    }

    @Test
    void pastOfABucketWithVersioningNeedsThePermissionForVersions() {
        gateway.send(
                "PUT",
                "/photos?versioning",
                "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        gateway.send("PUT", "/photos?policy", """
                {"Statement":{"Effect":"Deny","Principal":"*","Action":"s3:GetObjectVersion","Resource":"*"}}""");

        assertThat(gateway.send("GET", "/photos--at-daily/cat").text()).contains("s3:GetObjectVersion");
    }

    /** The past has the tags of then, so an object that was marked later could be read there. */
    @Test
    void denialThatDependsOnTagsAppliesToTheWholePast() {
        gateway.send("PUT", "/photos?policy", """
                {"Statement":{"Effect":"Deny","Principal":"*","Action":"s3:GetObject","Resource":"*",
                "Condition":{"StringEquals":{"s3:ExistingObjectTag/secret":"yes"}}}}""");

        assertThat(gateway.send("GET", "/photos/cat").text()).isEqualTo("meow");
        assertThat(gateway.send("GET", "/photos--at-daily/cat").code()).isEqualTo("AccessDenied");
        assertThat(gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "photos--at-daily/cat")
                        .code())
                .isEqualTo("AccessDenied");
    }

    @Test
    void invalidOrAmbiguousPointsAreRefused() {
        assertThat(gateway.send("GET", "/photos--at-2026").code()).isEqualTo("InvalidArgument");
        assertThat(gateway.send("GET", "/photos--at-daily", "x-anvil-at", "weekly")
                        .code())
                .isEqualTo("InvalidArgument");
        assertThat(gateway.send("GET", "/photos/cat?Signature=a", "x-anvil-at", "daily")
                        .text())
                .contains("version 2");
    }

    @Test
    void misspeltHeaderDoesNotReachThePresent() {
        for (String method : new String[] {"GET", "PUT", "DELETE"}) {
            assertThat(gateway.send(method, "/photos/cat", "x-anvil-as-of", "daily")
                            .code())
                    .isEqualTo("NotImplemented");
            assertThat(gateway.send(method, "/photos/cat?x-anvil-at=daily").code())
                    .isEqualTo("InvalidArgument");
        }
        assertThat(gateway.send("GET", "/photos/cat").text()).isEqualTo("meow");
    }

    private Reply perform(S3Operation operation) {
        return gateway.perform(operation, "/photos--at-daily", "/photos--at-daily/cat");
    }
}
