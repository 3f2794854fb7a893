package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Seed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Damages all six drives of a store with 4+2, which is far beyond its promise, but leaves each stripe decodable. Every
 * object must be read back, and end with full redundancy.
 *
 * <p>In each round, the stripes with a given number may be hit on two of the drives, and those with other numbers on
 * other drives. A drive has at most one shard of a blob, so no stripe loses more than two units, wherever repairs and
 * compaction move them. Files that are away for one start are chosen without that restriction, because they return.
 */
@Timeout(1_800)
@RunsIn(Level.DRIVES)
class DamageCampaignIT {
    private static final int ROUNDS = Integer.getInteger("anvil.damage.rounds", 1);
    private static final int DRIVES = 6;
    private static final int HITS_PER_DRIVE = 12;
    private static final int HEADER = 64;
    private static final int SECTOR = 512;
    private static final int[] SIZES = {1, 4_096, 65_537, 300_000, (2 << 20) + 11, 7 << 20, 16 << 20};

    private static final Map<String, String> SETTINGS = Map.of(
            "ANVIL_STORAGE_SEGMENT_SIZE", "2MB",
            "ANVIL_AUDIT_ASK_EVERY", "1s",
            "ANVIL_HISTORY_RETENTION", "0s",
            "ANVIL_RECLAIM_DELAY", "1s");

    @TempDir
    Path folder;

    private final Random random = Seed.random();
    private final StoredObjects objects = new StoredObjects("kept");
    private final List<Integer> order =
            new ArrayList<>(IntStream.rangeClosed(1, DRIVES).boxed().toList());

    private interface Work {
        void run(Instance store, S3Client s3);
    }

    @Test
    void objectsWithDecodableStripesSurviveDamageToAllDrives() throws IOException {
        run((_, s3) -> objects.createBucket(s3));
        for (int round = 0; round < ROUNDS; round++) {
            String prefix = "round-" + round;
            Collections.shuffle(order, random);
            run((_, s3) -> change(s3, prefix + "-first"));
            damageAllDrives();

            Map<Path, Path> away = takeFilesAway();
            run((_, s3) -> change(s3, prefix + "-second"));
            for (Map.Entry<Path, Path> file : away.entrySet()) {
                Files.move(file.getValue(), file.getKey());
            }
            damageAllDrives();

            run((store, s3) -> {
                objects.allReadBack(s3, "from damaged drives");
                awaitFullRedundancy(store);
            });
        }
        Collections.shuffle(order, random);
        order.subList(0, 2).forEach(drives()::pull);
        run((_, s3) -> objects.allReadBack(s3, "without two of the repaired drives"));
    }

    private DriveFolders drives() {
        return new DriveFolders(folder.resolve("data/drives"));
    }

    /** Starts the store, and ends it by a crash, or sometimes by a stop. */
    private void run(Work work) {
        try (Instance store = Instance.up(folder.resolve("data"), SETTINGS);
                S3Client s3 = store.client()) {
            work.run(store, s3);
            if (random.nextInt(4) > 0) {
                store.kill();
            }
        }
    }

    /** The deletions make the drives compact segments and reuse their files. */
    private void change(S3Client s3, String prefix) {
        objects.keys().stream().filter(_ -> random.nextInt(3) == 0).forEach(key -> objects.delete(s3, key));
        for (int size : SIZES) {
            objects.put(s3, prefix + "-" + size, size);
        }
        objects.putInParts(s3, prefix + "-parts");
    }

    private static void awaitFullRedundancy(Instance store) {
        Waiting.until("all contents are intact", Duration.ofSeconds(60), () -> {
            JsonNode blobs = JsonMapper.shared()
                    .readTree(store.anvil("admin", "verify", "--contents", "--json")
                            .output())
                    .path("blobs");
            assertThat(blobs.path("lost").asLong()).as("lost blobs").isZero();
            return blobs.path("fine").asLong() == blobs.path("total").asLong();
        });
    }

    private Map<Path, Path> takeFilesAway() throws IOException {
        Map<Path, Path> away = new HashMap<>();
        for (int drive = 1; drive <= DRIVES; drive++) {
            Path file = someSegment(drive);
            away.put(file, Files.move(file, folder.resolve("away-" + drive)));
        }
        return away;
    }

    /** Prefers the last segment, which has no footer after a crash. */
    private Path someSegment(int drive) {
        List<Path> segments = drives().segments(drive);
        return random.nextInt(3) == 0 ? segments.getLast() : segments.get(random.nextInt(segments.size()));
    }

    private void damageAllDrives() throws IOException {
        for (int drive = 1; drive <= DRIVES; drive++) {
            int hits = 0;
            for (int attempt = 0; hits < HITS_PER_DRIVE; attempt++) {
                assertThat(attempt).as("attempts to damage drive %d", drive).isLessThan(1_000);
                hits += tryToDamage(drive, someSegment(drive)) ? 1 : 0;
            }
        }
    }

    /** Flips a bit or zeroes sectors, in the header of the file, its footer, or a record's header or payload. */
    private boolean tryToDamage(int drive, Path segment) throws IOException {
        byte[] file = Files.readAllBytes(segment);
        List<Unit> units = unitsIn(file);
        if (units.isEmpty()) {
            return false;
        }
        Unit unit = units.get(random.nextInt(units.size()));
        int at = switch (random.nextInt(6)) {
            case 0 -> random.nextInt(HEADER);
            case 1 -> file.length - 1 - random.nextInt(HEADER);
            case 2 -> unit.from() + random.nextInt(HEADER);
            default -> random.nextInt(unit.from(), Math.min(file.length, unit.upTo()));
        };
        boolean flip = random.nextBoolean();
        int from = flip ? at : at / SECTOR * SECTOR;
        int upTo = flip ? at + 1 : Math.min(file.length, from + SECTOR * random.nextInt(1, 9));
        if (units.stream().anyMatch(hit -> hit.from() < upTo && hit.upTo() > from && !mayLose(drive, hit.stripe()))) {
            return false;
        }
        Arrays.fill(file, from, upTo, flip ? (byte) (file[at] ^ 1 << random.nextInt(8)) : 0);
        Files.write(segment, file, StandardOpenOption.WRITE);
        return true;
    }

    private boolean mayLose(int drive, int stripe) {
        return order.indexOf(drive) / 2 == stripe % (DRIVES / 2);
    }

    private record Unit(int stripe, int from, int upTo) {}

    /** Finds everything that looks like a unit or a seal, by the offsets in drive-format.md. */
    private static List<Unit> unitsIn(byte[] file) {
        ByteBuffer numbers = ByteBuffer.wrap(file);
        List<Unit> units = new ArrayList<>();
        for (int at = 0; at + HEADER <= file.length; at += HEADER) {
            boolean isUnit = new String(file, at, 4, StandardCharsets.ISO_8859_1).equals("ANVR")
                    && file[at + 4] >= 2
                    && file[at + 4] <= 4
                    && numbers.getLong(at + 40) == at;
            if (isUnit) {
                int length = Math.clamp(numbers.getInt(at + 28), 0, file.length);
                units.add(new Unit(numbers.getInt(at + 24), at, at + HEADER + length));
            }
        }
        return units;
    }
}
