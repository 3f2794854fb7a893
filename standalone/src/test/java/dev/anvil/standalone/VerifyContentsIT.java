package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Corrupt units on the drives of a running instance with 4+2, which only a read of the contents can find. */
@RunsIn(Level.CI)
class VerifyContentsIT {
    private static final int UNIT = 256 << 10;
    private static final int STRIPE = 4 * UNIT;

    @TempDir
    private Path folder;

    @Test
    void objectsAreJudgedAndRepairedByTheirStripes() throws IOException {
        Random random = Seed.random();
        byte[] decodable = new byte[4 * STRIPE];
        byte[] lost = new byte[3 * STRIPE];
        random.nextBytes(decodable);
        random.nextBytes(lost);
        Map<String, String> cache =
                Map.of("XDG_CACHE_HOME", folder.resolve("cache").toString());
        try (Instance up = Instance.up(folder.resolve("data"), Map.of("ANVIL_STORAGE_SEGMENT_SIZE", "16MB"));
                S3Client s3 = up.client()) {
            s3.createBucket(create -> create.bucket("photos"));
            s3.putObject(put -> put.bucket("photos").key("decodable"), RequestBody.fromBytes(decodable));
            s3.putObject(put -> put.bucket("photos").key("lost"), RequestBody.fromBytes(lost));
            for (int slot = 0; slot < 3; slot++) {
                corruptUnit(up, decodable, slot, slot);
                corruptUnit(up, lost, 1, slot);
            }
            assertThat(up.anvil("admin", "verify").output()).contains("The contents were not read");

            Tool.Outcome found = up.anvil(cache, "admin", "verify", "--contents");

            assertThat(found.status()).as(found.output()).isEqualTo(3);
            assertThat(found.output())
                    .contains("0 uncertain, 1 lost")
                    .containsPattern("photos/lost .* lost")
                    .doesNotContain("were not read");
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(up.anvil("admin", "verify").output())
                            .contains("1 fine, 0 reduced, 1 uncertain, 0 lost"));
            assertThat(read(s3, "decodable", "0-")).isEqualTo(decodable);
            assertThat(read(s3, "lost", "0-" + (STRIPE - 1))).isEqualTo(Arrays.copyOf(lost, STRIPE));
            assertThat(read(s3, "lost", 2 * STRIPE + "-")).isEqualTo(Arrays.copyOfRange(lost, 2 * STRIPE, lost.length));
            assertThatThrownBy(() -> read(s3, "lost", STRIPE + "-"))
                    .isInstanceOfSatisfying(
                            S3Exception.class, e -> assertThat(e.statusCode()).isEqualTo(410));
            assertThat(up.anvil(cache, "admin", "verify", "--resume").output()).contains("no interrupted verification");
        }
    }

    private static byte[] read(S3Client s3, String key, String range) {
        return s3.getObjectAsBytes(get -> get.bucket("photos").key(key).range("bytes=" + range))
                .asByteArray();
    }

    /** Data units are stored as they are, so their first bytes show where they lie. */
    private static void corruptUnit(Instance up, byte[] content, int stripe, int slot) throws IOException {
        String beginning = new String(content, stripe * STRIPE + slot * UNIT, 32, StandardCharsets.ISO_8859_1);
        List<Path> segments;
        try (Stream<Path> files = Files.walk(up.data().resolve("drives"))) {
            segments =
                    files.filter(file -> file.toString().contains("segment-")).toList();
        }
        for (Path segment : segments) {
            int position =
                    Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf(beginning);
            if (position >= 0) {
                try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rwd")) {
                    file.seek(position);
                    file.write(beginning.charAt(0) ^ 1);
                }
                return;
            }
        }
        throw new AssertionError("none of " + segments + " has unit " + slot + " of stripe " + stripe);
    }
}
