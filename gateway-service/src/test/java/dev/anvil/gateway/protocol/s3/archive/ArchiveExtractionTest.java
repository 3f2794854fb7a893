package dev.anvil.gateway.protocol.s3.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import dev.anvil.gateway.security.auth.Caller;
import dev.anvil.model.BucketName;
import dev.anvil.model.Quota;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ArchiveExtractionTest {
    private final MemoryGateway gateway = new MemoryGateway();

    @BeforeEach
    void createBucket() {
        gateway.send("PUT", "/site");
    }

    @AfterEach
    void close() {
        try (gateway) {
            assertThat(gateway.staging.isEmpty())
                    .as("no staging bucket remains")
                    .isTrue();
        }
    }

    @Test
    void filesBecomeObjectsWithTheHeadersOfTheRequest() throws IOException {
        String large = "x".repeat(300_000);
        byte[] archive =
                gzip(tar("./", "", "./index.html", "old", "./a/large", large, "index.html", "new", "empty", ""));

        Reply reply = upload(
                archive,
                "x-amz-meta-minio-snowball-prefix",
                "v2",
                "cache-control",
                "no-cache",
                "content-type",
                "application/gzip");

        assertThat(reply.code()).isEmpty();
        Reply index = gateway.send("GET", "/site/v2/index.html");
        assertThat(index.text()).isEqualTo("new");
        assertThat(index.headers())
                .containsEntry("content-type", "text/html")
                .containsEntry("cache-control", "no-cache")
                .doesNotContainKeys("x-amz-meta-snowball-auto-extract", "x-amz-meta-minio-snowball-prefix");
        assertThat(gateway.send("GET", "/site/v2/a/large").text()).isEqualTo(large);
        assertThat(gateway.send("GET", "/site?list-type=2").element("KeyCount")).isEqualTo("3");
    }

    /** The file was written by klauspost/compress 1.17.9 with the options of minio-go, and has two blocks. */
    @Test
    void readsTheCompressionAndMetadataOfMinioGo() throws IOException {
        assertThat(upload(s2()).code()).isEmpty();

        Reply lines = gateway.send("GET", "/site/lines.txt");
        assertThat(lines.text().lines()).hasSize(300).endsWith("line 0299 of the text");
        assertThat(lines.header("x-amz-meta-color")).isEqualTo("red");
        assertThat(gateway.send("GET", "/site/repeated").text()).isEqualTo("abc".repeat(500_000));
    }

    @Test
    void damagedCompressionIsRefused() throws IOException {
        byte[] valid = s2();
        for (int index = 0; index < valid.length; index += 29) {
            byte[] damaged = valid.clone();
            damaged[index] ^= 0x55;
            assertRefused(upload(damaged), "InvalidRequest");
            assertRefused(upload(Arrays.copyOf(valid, index)), "InvalidRequest");
        }
        byte[] gzip = gzip(tar("a", "1"));
        gzip[gzip.length - 6] ^= 1;
        assertRefused(upload(gzip), "InvalidRequest");
    }

    @Test
    void wrongDigestOfTheBodyPublishesNothing() throws IOException {
        assertRefused(upload(tar("a", "1"), "content-md5", "1B2M2Y8AsgTpgAmY7PhCfg=="), "BadDigest");
        assertRefused(upload(gzip(tar("a", "1")), "x-amz-checksum-crc32", "AAAAAA=="), "BadDigest");
        byte[] withUnreadEnd = Arrays.copyOf(gzip(tar("a", "1")), 1 << 20);
        assertRefused(upload(withUnreadEnd, "x-amz-checksum-crc32", "AAAAAA=="), "BadDigest");
    }

    @Test
    void everyKeyIsAuthorized() throws IOException {
        gateway.send("PUT", "/site?policy", """
                {"Statement":{"Effect":"Deny","Principal":"*","Action":"s3:PutObject",
                "Resource":"arn:aws:s3:::site/secret/*"}}""");

        assertRefused(upload(tar("open", "1", "secret/a", "2")), "AccessDenied");
        assertRefused(upload(tar("a", "1"), "x-amz-meta-minio-snowball-prefix", "secret"), "AccessDenied");
    }

    @Test
    void anonymousWritersCannotExtract() throws IOException {
        gateway.send("PUT", "/site?acl", "x-amz-acl", "public-read-write");
        gateway.as(new Caller.Anonymous());

        assertRefused(upload(tar("a", "1")), "AccessDenied");
    }

    @Test
    void quotaCountsTheExtractedSize() throws IOException {
        gateway.buckets.limit(new BucketName("site"), new Bucket.Quotas(new Quota(10_000L, null), Quota.NONE));

        assertRefused(upload(gzip(tar("a", "x".repeat(10_001)))), "QuotaExceeded");
    }

    @Test
    void defaultEncryptionApplies() throws IOException {
        gateway.send(
                "PUT",
                "/site?encryption",
                "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>AES256"
                        + "</SSEAlgorithm></ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>");
        upload(tar("a", "secret"));

        Reply reply = gateway.send("GET", "/site/a");
        assertThat(reply.header("x-amz-server-side-encryption")).isEqualTo("AES256");
        assertThat(reply.text()).isEqualTo("secret");
    }

    @Test
    void archivesThatCannotBeStoredCompletelyAreRefused() throws IOException {
        assertRefused(upload("not an archive".repeat(512).getBytes(StandardCharsets.UTF_8)), "InvalidRequest");
        assertRefused(upload(Arrays.copyOf(tar("a", "1", "b", "2"), 1_100)), "InvalidRequest");
        assertRefused(upload(tar("a", "1", "../b", "2")), "InvalidRequest");
        assertRefused(upload(tar("k".repeat(1_025), "1")), "KeyTooLongError");
        assertRefused(upload(entries(1, new TarArchiveEntry("link", TarConstants.LF_SYMLINK))), "InvalidRequest");
        assertRefused(upload(tar("a", "1"), "if-none-match", "*"), "NotImplemented");
        TarArchiveEntry open = new TarArchiveEntry("a");
        open.addPaxHeader("minio.metadata.x-amz-acl", "public-read");
        assertRefused(upload(entries(1, open)), "NotImplemented");
    }

    @Test
    void entriesHeadersAndExpansionAreLimited() throws IOException {
        assertRefused(upload(entries(ArchiveReader.MAX_ENTRIES + 1, new TarArchiveEntry("folder/"))), "EntityTooLarge");
        assertRefused(upload(gzip(Arrays.copyOf(tar("a", "1"), 40 << 20))), "EntityTooLarge");
        assertThat(upload(tar("k".repeat(40_000), "1")).text()).contains("headers of an entry");
        TarArchiveEntry global = new TarArchiveEntry("global", TarConstants.LF_PAX_GLOBAL_EXTENDED_HEADER);
        global.addPaxHeader("comment", "a");
        assertThat(upload(entries(2, global)).text()).contains("more than one global header");
    }

    @Test
    void manyEmptyMembersOfGzipAreRefused() throws IOException {
        ByteArrayOutputStream members = new ByteArrayOutputStream();
        byte[] empty = gzip(new byte[0]);
        for (int i = 0; i < 100_000; i++) {
            members.write(empty);
        }

        assertRefused(upload(members.toByteArray()), "InvalidRequest");
    }

    private void assertRefused(Reply reply, String code) {
        assertThat(reply.code()).as(reply.text()).isEqualTo(code);
        assertThat(gateway.send("GET", "/site?list-type=2").element("KeyCount")).isEqualTo("0");
    }

    private Reply upload(byte[] archive, String... headers) {
        return gateway.send(
                "PUT",
                "/site/upload.tar",
                archive,
                Stream.concat(Stream.of("x-amz-meta-snowball-auto-extract", "true"), Stream.of(headers))
                        .toArray(String[]::new));
    }

    private static byte[] tar(String... namesAndContents) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            for (int i = 0; i < namesAndContents.length; i += 2) {
                TarArchiveEntry entry = new TarArchiveEntry(namesAndContents[i]);
                entry.setSize(namesAndContents[i + 1].length());
                tar.putArchiveEntry(entry);
                tar.write(namesAndContents[i + 1].getBytes(StandardCharsets.US_ASCII));
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] entries(int count, TarArchiveEntry entry) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            for (int i = 0; i < count; i++) {
                tar.putArchiveEntry(entry);
                if (!entry.isGlobalPaxHeader()) {
                    tar.closeArchiveEntry();
                }
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    private static byte[] s2() throws IOException {
        try (InputStream in = ArchiveExtractionTest.class.getResourceAsStream("/archives/better-compression.tar.s2")) {
            return Objects.requireNonNull(in).readAllBytes();
        }
    }
}
