package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.admin.v1.AddDriveRequest;
import dev.anvil.client.AdminClient;
import dev.anvil.client.CatalogueVerifier;
import dev.anvil.client.GatewayConnection;
import dev.anvil.client.Listings;
import dev.anvil.client.StoreHealth;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.LoopDisk;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Follows docs/operations/drives.md with real file systems, without a restart until the last step. */
@RunsIn(Level.OPERATIONS)
class DriveCommandsIT {
    private static final String BUCKET = "photos";
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final List<LoopDisk> disks = new ArrayList<>();
    private final Map<String, byte[]> objects = new HashMap<>();

    @TempDir
    private Path folder;

    private Instance up;

    @BeforeEach
    void start() {
        LoopDisk.assumeLoopDevices();
        for (int number = 0; number <= 8; number++) {
            disks.add(new LoopDisk(folder.resolve("image-" + number), folder.resolve("d" + number)));
            disks.getLast().mount();
        }
        up = Instance.up(
                folder.resolve("d0/data"),
                Map.of(),
                "--drives",
                folder + "/d{1...6}",
                "--buckets",
                BUCKET,
                "--console",
                "off");
    }

    @AfterEach
    void unmount() {
        if (up != null) {
            up.close();
        }
        disks.forEach(LoopDisk::unmount);
    }

    @Test
    @Timeout(1200)
    void disksAreAddedReplacedAndRemovedWhileTheStoreRuns() throws IOException {

        assertThat(documented("list")).contains(path(1), path(6));
        put();

        replaceDeadDisk();
        replaceWorkingDiskInPlace();
        addDisk();
        documented("replace /mnt/d2 /mnt/d8");
        disks.get(2).unmount();
        documented("remove /mnt/d7");
        disks.get(7).unmount();
        disks.get(7).mount();
        assertThat(refusalOf("add", path(7))).contains("was removed");
        assertThat(up.anvil("admin", "audit").output()).contains("drive.add", "drive.release", "drive.state");
        awaitRedundancy();

        recoverAfterTheLossOfTheSystemDisk();
    }

    private void replaceDeadDisk() throws IOException {
        int number = diskWithCatalogue();
        LoopDisk disk = disks.get(number);
        LoopDisk.destroy(List.of(disk));
        put();
        disk.unmount();
        awaitState(number, "down");
        assertThat(refusalOf("add", path(number))).contains("has no disk of its own");
        assertThat(refusalOf("replace", path(number % 6 + 1))).contains("objects may depend on");
        assertThat(disk.folder()).isEmptyDirectory();
        mountNewDisk(number);
    }

    private void replaceWorkingDiskInPlace() throws IOException {
        documented("replace /mnt/d1");
        awaitState(1, "down");
        up.anvil("admin", "drives", "add", path(1)).succeeded();
        awaitRedundancy();

        int number = diskWithCatalogue();
        up.anvil("admin", "drives", "replace", "d" + number).succeeded();
        put();
        disks.get(number).unmount();
        awaitState(number, "down");
        mountNewDisk(number);
    }

    private void addDisk() throws IOException {
        Path letter = Files.createFile(folder.resolve("d7/letter.txt"));
        assertThatThrownBy(() -> ask(admin -> admin.nodes()
                        .addDrive(AddDriveRequest.newBuilder()
                                .setNodeId(Listings.nodes(admin).getFirst().nodeId())
                                .setPath(path(7))
                                .build())
                        .getDriveId()))
                .as("a mount point needs no cluster secret")
                .hasMessageContaining(path(7) + " is not empty");
        Files.delete(letter);
        documented("add /mnt/d7");
        put();
        await().atMost(LIMIT).until(() -> Files.exists(folder.resolve("d7/recovery")));
    }

    private void recoverAfterTheLossOfTheSystemDisk() {
        String key = "ANVIL_SECRET_ENCRYPTION_KEY";
        Map<String, String> environment = Map.of(key, up.value(key));
        LoopDisk.destroy(List.of(disks.getFirst(), disks.get(4)));
        assertThat(up.anvil("down").succeeded().output()).contains("has failed");
        disks.getFirst().unmount();
        disks.get(4).unmount();
        disks.getFirst().replace();
        disks.getFirst().mount();

        up.anvil(environment, "recover", path(8), path(1), folder + "/d{3...6}").succeeded();
        up = Instance.up(up.data(), Map.of(), "--console", "off");
        awaitState(4, "down");
        mountNewDisk(4);
        assertThat(up.anvil("admin", "verify").succeeded().output()).contains(path(8) + " of ");
    }

    private void mountNewDisk(int number) {
        disks.get(number).replace();
        disks.get(number).mount();
        awaitState(number, "up");
        awaitRedundancy();
    }

    private int diskWithCatalogue() {
        return IntStream.rangeClosed(1, 6)
                .filter(number -> Files.exists(Path.of(path(number), "catalogue/data/postmaster.pid")))
                .findFirst()
                .orElseThrow();
    }

    private String documented(String arguments) {
        String command = "admin drives " + arguments;
        Document.read("docs/operations/drives.md").command("anvil " + command + " --data DIR");
        return up.anvil(command.replace("/mnt", folder.toString()).split(" "))
                .succeeded()
                .output();
    }

    private String refusalOf(String verb, String path) {
        Tool.Outcome outcome = up.anvil("admin", "drives", verb, path);
        assertThat(outcome.status()).as(outcome.output()).isNotZero();
        return outcome.output();
    }

    private void awaitState(int number, String state) {
        await().atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(ask(Listings::nodes).getFirst().drives())
                        .anyMatch(drive -> drive.folder().equals(path(number))
                                && drive.state().toString().equals(state)));
    }

    private void awaitRedundancy() {
        await().atMost(LIMIT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            assertThat(ask(admin -> new CatalogueVerifier(admin, 1, _ -> {}).run())
                            .blobs()
                            .damaged())
                    .isEmpty();
            assertThat(ask(StoreHealth::redundancy).summary()).contains("2 disks");
        });
        try (S3Client s3 = up.client()) {
            objects.forEach((key, content) -> assertThat(
                            s3.getObjectAsBytes(get -> get.bucket(BUCKET).key(key))
                                    .asByteArray())
                    .isEqualTo(content));
        }
    }

    private void put() {
        try (S3Client s3 = up.client()) {
            for (int size : List.of(100, 200_000, 3_000_000)) {
                String key = "object-" + objects.size();
                byte[] content = key.repeat(size / key.length()).getBytes(StandardCharsets.UTF_8);
                // Requests may be refused while the failure of a disk is being noticed.
                await().atMost(LIMIT)
                        .ignoreExceptionsInstanceOf(S3Exception.class)
                        .untilAsserted(
                                () -> s3.putObject(put -> put.bucket(BUCKET).key(key), RequestBody.fromBytes(content)));
                objects.put(key, content);
            }
        }
    }

    private <T> T ask(Function<AdminClient, T> call) {
        try (GatewayConnection server = new GatewayConnection(
                up.apiEndpoint().getHost(),
                up.apiEndpoint().getPort(),
                false,
                up.keys().id(),
                up.keys().secret())) {
            return call.apply(server.administration());
        }
    }

    private String path(int number) {
        return disks.get(number).folder().toString();
    }
}
