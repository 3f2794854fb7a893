package dev.anvil.gateway.protocol.s3.object;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.model.BucketName;
import dev.anvil.model.RegionName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class CopyTest {
    private final MemoryGateway gateway = new MemoryGateway();

    @BeforeEach
    void putSource() {
        gateway.send("PUT", "/photos");
        gateway.send(
                "PUT",
                "/photos/my%20cat",
                "meow",
                "content-type",
                "image/jpeg",
                "x-amz-meta-mood",
                "lazy",
                "x-amz-storage-class",
                "STANDARD_IA");
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    @Test
    void copySharesBlobsAndMetadata() {
        int before = gateway.drives.shards();
        Reply copy = gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "photos/my%20cat");
        assertThat(copy.status()).isEqualTo(200);
        assertThat(copy.element("ETag")).isEqualTo("\"4a4be40c96ac6314e91d93f38043a634\"");
        assertThat(gateway.drives.shards()).isEqualTo(before);
        Reply got = gateway.send("GET", "/photos/copy");
        assertThat(got.text()).isEqualTo("meow");
        assertThat(got.headers())
                .containsEntry("content-type", "image/jpeg")
                .containsEntry("x-amz-meta-mood", "lazy")
                .doesNotContainKey("x-amz-storage-class");
    }

    @Test
    void plusInTheSourceIsASpace() {
        assertThat(gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "photos/my+cat")
                        .status())
                .isEqualTo(200);
        gateway.send("PUT", "/photos/c++", "plus");
        assertThat(gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "photos/c%2B%2B")
                        .status())
                .isEqualTo(200);
        assertThat(gateway.send("GET", "/photos/copy").text()).isEqualTo("plus");
    }

    @Test
    void copyHasTheRequestedChecksum() {
        String source = "/photos/my%20cat";
        Reply copy =
                gateway.send("PUT", "/photos/copy", "x-amz-copy-source", source, "x-amz-checksum-algorithm", "SHA1");
        assertThat(copy.element("ChecksumSHA1")).isEqualTo("fVwqLWE2+/FmIR1Rg79mIUokfzE=");
        assertThat(gateway.send("HEAD", "/photos/copy", "x-amz-checksum-mode", "ENABLED")
                        .header("x-amz-checksum-sha1"))
                .isEqualTo("fVwqLWE2+/FmIR1Rg79mIUokfzE=");
        assertThat(gateway.send("PUT", source, "x-amz-copy-source", source, "x-amz-checksum-algorithm", "CRC32")
                        .element("ChecksumCRC32"))
                .isNotEmpty();
        assertThat(gateway.send("GET", source).text()).isEqualTo("meow");
        assertThat(gateway.send("PUT", source, "x-amz-copy-source", "/photos/none", "x-amz-checksum-algorithm", "CRC")
                        .code())
                .isEqualTo("InvalidRequest");
    }

    @Test
    void refusesInvalidSources() {
        assertThat(gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "/photos/%zz")
                        .code())
                .isEqualTo("InvalidArgument");
        assertThat(gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "192.168.1.1/cat")
                        .code())
                .isEqualTo("InvalidArgument");
    }

    /** Encoded by JavaScript's encodeURIComponent. */
    @Test
    void acceptsAnEncodedVersionId() {
        assertThat(gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "photos%2Fmy%20cat%3FversionId%3Dnull")
                        .status())
                .isEqualTo(200);
        assertThat(gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "photos/my%20cat%3FversionId%3D..%2F")
                        .code())
                .isEqualTo("InvalidArgument");
    }

    @Test
    void replacesMetadata() {
        gateway.send(
                "PUT",
                "/photos/copy",
                "x-amz-copy-source",
                "/photos/my%20cat",
                "x-amz-metadata-directive",
                "REPLACE",
                "x-amz-meta-mood",
                "wild");
        Reply got = gateway.send("GET", "/photos/copy");
        assertThat(got.header("x-amz-meta-mood")).isEqualTo("wild");
        assertThat(got.header("content-type")).isEqualTo("binary/octet-stream");
    }

    /** A source in another region must not be reported as missing. */
    @Test
    void refusesSourcesInOtherRegions() {
        gateway.send("PUT", "/far");
        gateway.buckets.moveTo(new RegionName("far-1"), new BucketName("far"));
        Reply copy = gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "far/cat");
        assertThat(copy.status()).isEqualTo(501);
        assertThat(copy.code()).isEqualTo("NotImplemented");
        assertThat(copy.text()).contains("far-1", MemoryGateway.REGION.value());
        assertThat(gateway.send("GET", "/photos/copy").status()).isEqualTo(404);
    }

    @Test
    void copyOntoItselfMustChangeSomething() {
        assertThat(gateway.send("PUT", "/photos/my%20cat", "x-amz-copy-source", "/photos/my%20cat")
                        .code())
                .isEqualTo("InvalidRequest");
        assertThat(gateway.send(
                                "PUT",
                                "/photos/my%20cat",
                                "x-amz-copy-source",
                                "/photos/my%20cat",
                                "x-amz-metadata-directive",
                                "REPLACE")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void failedConditionsAreNeverNotModified() {
        String etag = gateway.send("HEAD", "/photos/my%20cat").header("etag");
        assertThat(gateway.send(
                                "PUT",
                                "/photos/copy",
                                "x-amz-copy-source",
                                "/photos/my%20cat",
                                "x-amz-copy-source-if-none-match",
                                etag)
                        .status())
                .isEqualTo(412);
        assertThat(gateway.send(
                                "PUT",
                                "/photos/copy",
                                "x-amz-copy-source",
                                "/photos/my%20cat",
                                "x-amz-copy-source-if-match",
                                etag)
                        .status())
                .isEqualTo(200);
    }

    /** Content and metadata of the copy must belong to the same version. */
    @Test
    void copyOfAnOverwrittenSourceIsConsistent() {
        gateway.objects.afterLookUp(() -> gateway.send(
                "PUT", "/photos/my%20cat", "woof", "content-type", "image/png", "x-amz-meta-mood", "wild"));
        assertThat(gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "/photos/my%20cat")
                        .status())
                .isEqualTo(200);
        Reply got = gateway.send("GET", "/photos/copy");
        assertThat(got.text()).isEqualTo("woof");
        assertThat(got.headers()).containsEntry("content-type", "image/png").containsEntry("x-amz-meta-mood", "wild");
    }

    @Test
    void conditionsApplyToTheCopiedVersion() {
        String etag = gateway.send("HEAD", "/photos/my%20cat").header("etag");
        gateway.objects.afterLookUp(() -> gateway.send("PUT", "/photos/my%20cat", "woof"));
        assertThat(gateway.send(
                                "PUT",
                                "/photos/copy",
                                "x-amz-copy-source",
                                "/photos/my%20cat",
                                "x-amz-copy-source-if-match",
                                etag)
                        .status())
                .isEqualTo(412);
        assertThat(gateway.send("GET", "/photos/copy").status()).isEqualTo(404);
    }

    /** If the source is encrypted after the look-up, its ciphertext must not be copied as plain text. */
    @Test
    void copyUsesTheKeyOfTheSource() {
        String source = "/photos/my%20cat";
        gateway.objects.afterLookUp(
                () -> gateway.send("PUT", source, "woof", "x-amz-server-side-encryption", "AES256"));
        assertThat(gateway.send("PUT", "/photos/copy", "x-amz-copy-source", source, "x-amz-checksum-algorithm", "SHA1")
                        .status())
                .isEqualTo(200);
        assertThat(gateway.send("GET", "/photos/copy").text()).isEqualTo("woof");
    }

    @Test
    void refusesMissingSources() {
        assertThat(gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "photos")
                        .code())
                .isEqualTo("InvalidArgument");
        assertThat(gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "photos/none")
                        .code())
                .isEqualTo("NoSuchKey");
        assertThat(gateway.send("PUT", "/photos/copy", "x-amz-copy-source", "nowhere/none")
                        .code())
                .isEqualTo("NoSuchBucket");
    }
}
