package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * With six drives and 4+2, any two drives may be lost without losing an object. The test moves their folders away.
 * Every pair needs a start of the suite, so a run tests one random pair of the fifteen; {@code -Danvil.lost-pairs=15}
 * tests all. {@link FaultyDrivesIT} removes pairs while the suite is running.
 */
@RunsIn(Level.LOST_DRIVES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LostDrivesIT {
    private static final int DRIVES = 6;
    private static final int[] SIZES = {1, 4_096, 65_536, 65_537, 1 << 20, (3 << 20) + 11};
    private static final int OF_EACH = 4;

    @TempDir
    static Path folder;

    private static Map<String, byte[]> objects = new LinkedHashMap<>();

    @BeforeAll
    static void putObjects() {
        try (Instance suite = up();
                S3Client s3 = suite.client()) {
            s3.createBucket(b -> b.bucket("kept"));
            for (int size : SIZES) {
                for (int i = 0; i < OF_EACH; i++) {
                    put(s3, "size-" + size + "-" + i, RandomBytes.of(size * 31L + i, size));
                }
            }
        }
        new Tool(folder, Map.of()).run("mv", "data", "original").succeeded();
    }

    /** Repairs move shards to the empty replacement drives at once, so removing those would be a further loss. */
    @BeforeEach
    void resetData() {
        Tool tool = new Tool(folder, Map.of());
        tool.run("rm", "-rf", "data").succeeded();
        tool.run("cp", "-a", "original", "data").succeeded();
    }

    @AfterAll
    static void forget() {
        objects = new LinkedHashMap<>();
    }

    @Test
    @Order(1)
    void anyTwoDrivesMayBeLostAtTheStart() throws IOException {
        for (List<Integer> pair : somePairs()) {
            try (Missing missing = new Missing(pair);
                    Instance suite = up();
                    S3Client s3 = suite.client()) {
                allReadBack(s3, "without drives " + missing.drives);
                byte[] meanwhile = RandomBytes.of(pair.hashCode(), 100_000);
                s3.putObject(b -> b.bucket("kept").key("meanwhile"), RequestBody.fromBytes(meanwhile));
                assertThat(s3.getObjectAsBytes(b -> b.bucket("kept").key("meanwhile"))
                                .asByteArray())
                        .isEqualTo(meanwhile);
            }
            resetData();
        }
    }

    @Test
    @Order(2)
    void anyTwoDrivesMayBeLostWhileRunning() throws IOException {
        try (Instance suite = up();
                S3Client s3 = suite.client()) {
            allReadBack(s3, "with all drives");
            try (Missing missing = new Missing(List.of(2, 5))) {
                allReadBack(s3, "while these drives were removed: " + missing.drives);
            }
        }
    }

    @Test
    @Order(3)
    void threeLostDrivesFailFast() throws IOException {
        try (Missing missing = new Missing(List.of(1, 3, 5));
                Instance suite = up();
                S3Client s3 = suite.client()) {
            assertThat(missing.drives).hasSize(3);
            String sharded = "size-" + (1 << 20) + "-0";
            assertThatThrownBy(() -> s3.getObjectAsBytes(b -> b.bucket("kept").key(sharded)))
                    .isInstanceOf(S3Exception.class);
        }
        try (Instance suite = up();
                S3Client s3 = suite.client()) {
            allReadBack(s3, "after the drives returned");
        }
    }

    private static List<List<Integer>> somePairs() {
        List<List<Integer>> pairs = new ArrayList<>();
        for (int first = 1; first <= DRIVES; first++) {
            for (int second = first + 1; second <= DRIVES; second++) {
                pairs.add(List.of(first, second));
            }
        }
        Collections.shuffle(pairs, Seed.random());
        return pairs.subList(0, Integer.getInteger("anvil.lost-pairs", 1));
    }

    private static Instance up() {
        return Instance.up(folder.resolve("data"), Map.of());
    }

    private static void put(S3Client s3, String key, byte[] bytes) {
        s3.putObject(b -> b.bucket("kept").key(key), RequestBody.fromBytes(bytes));
        objects.put(key, bytes);
    }

    private static void allReadBack(S3Client s3, String when) {
        objects.forEach((key, bytes) -> assertThat(
                        s3.getObjectAsBytes(b -> b.bucket("kept").key(key)).asByteArray())
                .as("%s %s", key, when)
                .isEqualTo(bytes));
    }

    /** Moves the folders of drives away until it is closed. */
    private static final class Missing implements AutoCloseable {
        private final List<Integer> drives;
        private final List<Path> moved = new ArrayList<>();

        Missing(List<Integer> drives) throws IOException {
            this.drives = drives;
            for (int drive : drives) {
                Path from = folder.resolve("data/drives/drive-" + drive);
                Path to = folder.resolve("missing-" + drive);
                Files.move(from, to);
                moved.add(from);
            }
        }

        @Override
        public void close() throws IOException {
            for (Path from : moved) {
                String name = from.getFileName().toString();
                if (Files.exists(from)) {
                    // A new drive in the place of the lost one is moved away.
                    Files.move(from, folder.resolve("new-" + name + "-" + System.nanoTime()));
                }
                Files.move(folder.resolve("missing-" + name.substring("drive-".length())), from);
            }
        }
    }
}
