package dev.anvil.console.object;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

class ZipControllerTest {
    /** The signature of the directory at the end, without which no program accepts a zip file. */
    private static final String END_OF_DIRECTORY = "PK\005\006";

    private static final Instant MODIFIED = Instant.parse("2024-03-04T05:06:07Z");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final List<String> aborted = new ArrayList<>();

    /** Objects contain their key. Reading the object "broken" fails. */
    private final S3Client s3 = new S3Client() {
        @Override
        public ResponseInputStream<GetObjectResponse> getObject(GetObjectRequest request) {
            InputStream content = request.key().equals("broken")
                    ? new BrokenStream()
                    : new ByteArrayInputStream(request.key().getBytes(UTF_8));
            return new ResponseInputStream<>(
                    GetObjectResponse.builder().lastModified(MODIFIED).build(),
                    AbortableInputStream.create(content, () -> aborted.add(request.key())));
        }

        @Override
        public String serviceName() {
            return "s3";
        }

        @Override
        public void close() {}
    };

    private static final class BrokenStream extends InputStream {
        @Override
        public int read() throws IOException {
            throw new IOException("connection reset");
        }
    }

    @Test
    void containsAllObjects() throws Exception {
        ZipController.write(s3, "photos", List.of("2026/a", "2026/b"), "2026/", out);
        List<String> names = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(out.toByteArray()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                names.add(entry.getName() + "=" + new String(zip.readAllBytes(), UTF_8));
            }
        }
        assertThat(names).containsExactly("a=2026/a", "b=2026/b");
    }

    @Test
    void filesKeepTheirTime() throws Exception {
        ZipController.write(s3, "photos", List.of("a"), "", out);

        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(out.toByteArray()))) {
            assertThat(zip.getNextEntry().getLastModifiedTime().toInstant()).isEqualTo(MODIFIED);
        }
    }

    @Test
    void equalNamesAreNumbered() throws Exception {
        ZipController.write(s3, "photos", List.of("a", "a_1", "./a", "/a", "b/a", "b//a", "/", "//"), "", out);
        assertThat(entries(out)).containsExactly("a", "a_1", "a_2", "a_3", "b/a", "b/a_1", "_", "__1");
    }

    /** Trying all numbers, or ever longer names, takes minutes. */
    @Test
    @Timeout(20)
    void manyEqualNamesTakeLinearTime() throws Exception {
        int files = 15_000;
        ZipController.write(s3, "photos", Collections.nCopies(files, "a"), "", out);
        assertThat(entries(out)).hasSize(files).doesNotHaveDuplicates();
    }

    private static List<String> entries(ByteArrayOutputStream file) throws IOException {
        List<String> names = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(file.toByteArray()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                names.add(entry.getName());
            }
        }
        return names;
    }

    @Test
    void aFailureLeavesTheFileIncomplete() {
        assertThatThrownBy(() -> ZipController.write(s3, "photos", List.of("a", "broken", "c"), "", out))
                .hasMessage("connection reset");
        assertThat(out.toString(ISO_8859_1)).doesNotContain(END_OF_DIRECTORY);
        assertThat(aborted).containsExactly("broken");
    }
}
