package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** The commands of an operator whose drives are missing. */
@RunsIn(Level.LOST_DRIVES)
@Timeout(400)
class MissingDriveCommandsIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    @Test
    void aLostDriveIsGivenUpByItsIdAndItsSuccessorIsNot() {
        try (Instance up = up("6")) {
            put(up, 3);
        }
        Tool.Outcome unconfirmed = new Tool(folder, Map.of())
                .run(Checkout.anvil(), "recover", "--discard-copies", "--data", folder + "/data");
        assertThat(unconfirmed.output()).contains("This gives up the copies", "nothing was changed", "--yes");
        shell("rm -r data/drives/drive-[123]/*");

        try (Instance up = up("6")) {
            await().atMost(LIMIT).until(() -> lostDrives(up).size() == 3);
            String id = lostDrives(up).getFirst();
            String removal = "drives remove " + id + " --accept-loss";

            assertThat(admin(up, 1, "drives remove drive-1 --accept-loss --even-if-unreadable --yes"))
                    .contains("It works");
            assertThat(admin(up, 1, removal + " --yes")).contains("3 unreadable objects");
            assertThat(admin(up, 0, removal + " --even-if-unreadable --dry-run"))
                    .contains("3 shards", "3 objects cannot be read");
            assertThat(admin(up, 1, removal + " --even-if-unreadable")).contains("--yes");
            assertThat(lostDrives(up)).contains(id);

            admin(up, 0, removal + " --even-if-unreadable --yes");
            assertThat(lostDrives(up)).hasSize(2).doesNotContain(id);
        }
    }

    private void refusedCommandsChangeNothing(Instance up) throws IOException {
        Path spare = Files.createDirectory(folder.resolve("spare"));
        Path alias = Files.createSymbolicLink(folder.resolve("alias"), spare);

        assertThat(admin(up, 1, "drives add " + spare + " " + alias)).contains("the same folder");
        assertThat(admin(up, 1, "drives replace drive-2 " + spare)).contains("7 remaining drives", "--yes");

        assertThat(spare).isEmptyDirectory();
        assertThat(admin(up, 0, "drives list")).doesNotContain("spare", "draining");
    }

    @Test
    void maintenanceSurvivesARestartAndHoldsRepairsBack() throws IOException {
        String node;
        try (Instance up = up("7")) {
            put(up, 10);
            node = admin(up, 0, "nodes list").lines().toList().getLast().replaceFirst(" .*", "");
            assertThat(admin(up, 1, "nodes maintenance " + node + " --for 4d")).contains("at most 3 days");
            admin(up, 0, "nodes maintenance " + node + " --for 1h");
        }
        shell("rm data/drives/drive-1/superblock-*");

        try (Instance up = up("7")) {
            await().atMost(LIMIT)
                    .during(Duration.ofSeconds(10))
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(up.anvil("status").output())
                            .contains("is in maintenance until", "waiting for a missing drive"));
            refusedCommandsChangeNothing(up);

            admin(up, 0, "nodes maintenance " + node + " --end");
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(() ->
                            assertThat(up.anvil("admin", "verify").output()).contains("10 fine"));
            assertThat(admin(up, 0, "drives replace drive-1 " + folder.resolve("spare")))
                    .contains("is removed");
        }
    }

    /** The node still has the files of the drive open, and so can list its shards. */
    @Test
    void verifyNamesADriveThatHasFailedWhileItWasOpen() {
        try (Instance up = up("6")) {
            put(up, 1);
            shell("rm -r data/drives/drive-1");
            await().atMost(LIMIT)
                    .pollInterval(Duration.ofSeconds(2))
                    .untilAsserted(
                            () -> assertThat(admin(up, 3, "verify")).contains("cannot rely on drive", "it has failed"));
        }
    }

    private Instance up(String drives) {
        return Instance.up(
                folder.resolve("data"), Map.of("ANVIL_DRIVE_ABSENCE", "1s"), "--drives", drives, "--console", "off");
    }

    private void shell(String command) {
        new Tool(folder, Map.of()).run("sh", "-c", command).succeeded();
    }

    private static void put(Instance up, int objects) {
        try (S3Client s3 = up.client()) {
            s3.createBucket(create -> create.bucket("kept"));
            for (int i = 0; i < objects; i++) {
                String key = "object-" + i;
                s3.putObject(put -> put.bucket("kept").key(key), RequestBody.fromBytes(new byte[300_000]));
            }
        }
    }

    private static List<String> lostDrives(Instance up) {
        return Pattern.compile("(\\S+) +no node has it")
                .matcher(admin(up, 0, "drives list"))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static String admin(Instance up, int status, String command) {
        Tool.Outcome outcome = up.anvil(("admin " + command).split(" "));
        assertThat(outcome.status()).as(outcome.output()).isEqualTo(status);
        return outcome.output();
    }
}
