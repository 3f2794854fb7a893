package dev.anvil.gateway.protocol.s3.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.model.RegionName;
import dev.anvil.model.ShortPolicy;
import dev.anvil.s3.xml.XmlElement;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BucketsTest {
    private final MemoryGateway gateway = new MemoryGateway();

    @AfterEach
    void close() {
        gateway.close();
    }

    @Test
    void createsFindsAndDeletesABucket() {
        Reply made = gateway.send("PUT", "/photos", location("eu-west-1"));
        assertThat(made.status()).isEqualTo(200);
        assertThat(made.header("location")).isEqualTo("/photos");
        assertThat(gateway.send("HEAD", "/photos").header("x-amz-bucket-region"))
                .isEqualTo("eu-west-1");
        assertThat(gateway.send("GET", "/photos?location").xml().text()).isEqualTo("eu-west-1");
        assertThat(gateway.send("DELETE", "/photos").status()).isEqualTo(204);
        assertThat(gateway.send("HEAD", "/photos").status()).isEqualTo(404);
    }

    @Test
    void oneResponseListsSeveralPagesOfTheCatalogue() {
        List<String> all =
                IntStream.rangeClosed(1_000, 2_001).mapToObj(i -> "bucket-" + i).toList();
        all.forEach(name -> gateway.send("PUT", "/" + name));
        assertThat(names(gateway.send("GET", "/"))).isEqualTo(all);
        String token = gateway.send("GET", "/?max-buckets=1000").element("ContinuationToken");
        assertThat(names(gateway.send("GET", "/?continuation-token=" + token))).isEqualTo(all.subList(1_000, 1_002));
        gateway.as(MemoryGateway.user("acme", new ShortPolicy("bucket:read", "bucket-2001")));
        assertThat(names(gateway.send("GET", "/"))).containsExactly("bucket-2001");
    }

    private static String location(String region) {
        return "<CreateBucketConfiguration xmlns=\"http://s3.amazonaws.com/doc/2006-03-01/\"><LocationConstraint>"
                + region + "</LocationConstraint></CreateBucketConfiguration>";
    }

    @Test
    void createsABucketWithTags() {
        Reply made = gateway.send(
                "PUT",
                "/photos",
                "<CreateBucketConfiguration><Tags><Tag><Key>team</Key><Value>pets</Value></Tag></Tags>"
                        + "</CreateBucketConfiguration>");
        assertThat(made.status()).isEqualTo(200);
        assertThat(made.header("x-amz-bucket-arn")).isEqualTo("arn:aws:s3:::photos");
        assertThat(gateway.send("GET", "/photos?tagging").text())
                .contains("<Tag><Key>team</Key><Value>pets</Value></Tag>");
        assertThat(gateway.send(
                                "PUT",
                                "/films",
                                "<CreateBucketConfiguration><Tags><Tag><Key>te*m</Key><Value/></Tag></Tags>"
                                        + "</CreateBucketConfiguration>")
                        .code())
                .isEqualTo("InvalidTag");
    }

    @Test
    void refusesOtherRegionsAndInvalidDocuments() {
        assertThat(gateway.send("PUT", "/photos", location("mars-1")).code()).isEqualTo("InvalidLocationConstraint");
        assertThat(gateway.send("PUT", "/photos", "<nonsense").code()).isEqualTo("MalformedXML");
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "eu-central-1", "EU"})
    void defaultRegionAcceptsAnyLocationAndKeepsTheBucket(String location) {
        try (MemoryGateway unnamed = new MemoryGateway(RegionName.DEFAULT)) {
            assertThat(unnamed.send("PUT", "/photos", location(location)).status())
                    .isEqualTo(200);
            assertThat(unnamed.send("HEAD", "/photos").header("x-amz-bucket-region"))
                    .isEqualTo("us-east-1");
            assertThat(unnamed.send("GET", "/photos?location").xml().text()).isEmpty();
        }
    }

    @Test
    void bucketCanBeCreatedAgainOnlyByRequestsForTheDefaultRegion() {
        try (MemoryGateway unnamed = new MemoryGateway(RegionName.DEFAULT)) {
            unnamed.send("PUT", "/photos");
            assertThat(unnamed.send("PUT", "/photos").status()).isEqualTo(200);
            assertThat(unnamed.send("PUT", "/photos", location("eu-central-1")).code())
                    .isEqualTo("BucketAlreadyOwnedByYou");
        }
    }

    @Test
    void bucketNamesAreGlobal() {
        gateway.send("PUT", "/photos");
        assertThat(gateway.send("PUT", "/photos").code()).isEqualTo("BucketAlreadyOwnedByYou");
        gateway.as(MemoryGateway.user("rival", new ShortPolicy("*", "*")));
        assertThat(gateway.send("PUT", "/photos").code()).isEqualTo("BucketAlreadyExists");
        assertThat(gateway.send("HEAD", "/photos").status()).isEqualTo(403);
        assertThat(gateway.send("DELETE", "/photos").code()).isEqualTo("AccessDenied");
    }

    @Test
    void verifiesTheExpectedOwner() {
        gateway.send("PUT", "/photos");
        String header = "x-amz-expected-bucket-owner";
        assertThat(gateway.send(
                                "HEAD",
                                "/photos",
                                header,
                                MemoryGateway.canonicalId(
                                        MemoryGateway.user("acme").tenant().id()))
                        .status())
                .isEqualTo(200);
        assertThat(gateway.send("HEAD", "/photos", header, "123456789012").status())
                .isEqualTo(403);
        assertThat(gateway.send("PUT", "/photos/cat", "meow", header, "123456789012")
                        .code())
                .isEqualTo("AccessDenied");
    }

    @Test
    void refusesToDeleteANonEmptyBucket() {
        gateway.send("PUT", "/photos");
        gateway.send("PUT", "/photos/cat", "meow");
        assertThat(gateway.send("DELETE", "/photos").code()).isEqualTo("BucketNotEmpty");
        assertThat(gateway.send("GET", "/photos/cat").status()).isEqualTo(200);
    }

    @Test
    void listsOnlyPermittedBuckets() {
        gateway.send("PUT", "/a-bucket");
        gateway.send("PUT", "/b-bucket");
        gateway.send("PUT", "/c-bucket");
        Reply page = gateway.send("GET", "/?max-buckets=2");
        assertThat(names(page)).containsExactly("a-bucket", "b-bucket");
        String token = page.element("ContinuationToken");
        assertThat(names(gateway.send("GET", "/?max-buckets=2&continuation-token=" + token)))
                .containsExactly("c-bucket");
        assertThat(names(gateway.send("GET", "/?prefix=b"))).containsExactly("b-bucket");

        gateway.as(MemoryGateway.user("acme", new ShortPolicy("bucket:list", "c-bucket")));
        assertThat(names(gateway.send("GET", "/"))).containsExactly("c-bucket");
        gateway.as(MemoryGateway.user("rival", new ShortPolicy("*", "*")));
        assertThat(names(gateway.send("GET", "/"))).isEmpty();
    }

    /** As in MinIO, where users have no permission for all buckets. */
    @Test
    void callersWithoutThePermissionForAllBucketsSeeThoseThatTheyMayUse() {
        List.of("a-bucket", "b-bucket", "c-bucket", "d-bucket").forEach(name -> gateway.send("PUT", "/" + name));
        gateway.as(MemoryGateway.user(
                "acme", new ShortPolicy("object:list", "b-bucket/*"), new ShortPolicy("bucket:read", "d-bucket")));
        assertThat(names(gateway.send("GET", "/"))).containsExactly("b-bucket", "d-bucket");
        Reply page = gateway.send("GET", "/?max-buckets=1");
        assertThat(names(page)).containsExactly("b-bucket");
        assertThat(names(
                        gateway.send("GET", "/?max-buckets=1&continuation-token=" + page.element("ContinuationToken"))))
                .containsExactly("d-bucket");
        gateway.as(MemoryGateway.user("acme", new ShortPolicy("object:write", "a-bucket/*")));
        assertThat(gateway.send("GET", "/").code()).isEqualTo("AccessDenied");
    }

    private static List<String> names(Reply reply) {
        XmlElement buckets = reply.xml().child("Buckets").orElseThrow();
        return buckets.children("Bucket").stream()
                .map(bucket -> bucket.text("Name").orElseThrow())
                .toList();
    }

    @Test
    void enablesAndSuspendsVersioning() {
        gateway.send("PUT", "/photos");
        assertThat(gateway.send("GET", "/photos?versioning").xml().children()).isEmpty();
        gateway.send("PUT", "/photos?versioning", versioning("Enabled"));
        assertThat(gateway.send("PUT", "/photos/cat", "meow").header("x-amz-version-id"))
                .hasSize(32);
        gateway.send("PUT", "/photos?versioning", versioning("Suspended"));
        assertThat(gateway.send("PUT", "/photos/cat", "meow").header("x-amz-version-id"))
                .isEmpty();
        assertThat(gateway.send("PUT", "/photos?versioning", versioning("Perhaps"))
                        .code())
                .isEqualTo("MalformedXML");
    }

    @Test
    void refusesMfaDelete() {
        gateway.send("PUT", "/photos");
        String some = versioning("Enabled</Status><ExcludeFolders>true</ExcludeFolders><Status>");
        assertThat(gateway.send("PUT", "/photos?versioning", some).code()).isEqualTo("NotImplemented");
        assertThat(gateway.send("GET", "/photos?versioning").xml().children()).isEmpty();
    }

    private static String versioning(String status) {
        return "<VersioningConfiguration><Status>" + status + "</Status></VersioningConfiguration>";
    }
}
