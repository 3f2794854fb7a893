package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Suite;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * An object that is much larger than the heap is uploaded and downloaded in one request each.
 * {@code -Danvil.large-object-bytes} sets its size.
 */
@RunsIn(Level.TRANSFERS)
class LargeObjectIT {
    private static final long BYTES = Long.getLong("anvil.large-object-bytes", 1L << 30);

    @TempDir
    Path folder;

    @Test
    void objectMayBeLargerThanTheMemory() throws Exception {
        Path file = RandomBytes.file(folder.resolve("large"), 5, BYTES);
        try (Suite suite = Instance.up(folder.resolve("data"), Map.of("ANVIL_JAVA_OPTS", "-Xmx384m"));
                S3Client s3 = suite.client()) {
            s3.createBucket(b -> b.bucket("large"));
            s3.putObject(b -> b.bucket("large").key("one"), RequestBody.fromFile(file));
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            long length = 0;
            try (InputStream in = s3.getObject(b -> b.bucket("large").key("one"))) {
                byte[] chunk = new byte[1 << 20];
                for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
                    digest.update(chunk, 0, read);
                    length += read;
                }
            }
            assertThat(length).isEqualTo(BYTES);
            assertThat(HexFormat.of().formatHex(digest.digest())).isEqualTo(RandomBytes.sha256(file));
        }
    }
}
