package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.datafolder.EnvFile;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.DriveReader;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Suite;
import dev.anvil.testkit.Tool;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/**
 * Opens the data folders and restores the backups that releases have written, and refuses the folder of an unreleased
 * build. The script {@code create} saves the data of a new release. Never create that of a published one again.
 */
@RunsIn(Level.CI)
class PreviousVersionsIT {
    private static final Path FOLDERS = Path.of("src/test/resources/data-folders");
    private static final String BUCKET = "kept";
    private static final String KEY = "ANVIL_SECRET_ENCRYPTION_KEY";
    private static final Suite.Keys READER =
            new Suite.Keys("READEROFTHESAVEDDATA", "secret-of-the-reader-of-the-saved-data");
    private static final Map<String, String> CONTENTS = Map.of(
            "small.txt",
            "second\n",
            "kms.txt",
            "second\n",
            "encrypted.txt",
            numbers(66_001),
            "multipart.txt",
            numbers(9_000_001));
    private static final Tool TOOL = new Tool(Path.of("").toAbsolutePath(), Map.of());

    @TempDir
    Path unpacked;

    static List<Path> archives() throws IOException {
        return filesIn(FOLDERS).stream()
                .filter(file -> file.toString().endsWith(".tar.xz"))
                .toList();
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("archives")
    void dataFolderOfAReleaseCanBeUsed(Path archive) throws IOException, GeneralSecurityException {
        unpack(archive);
        Map<UUID, DriveReader> drives = readDrives();
        try (Suite suite = Instance.up(unpacked.resolve("data"), Map.of())) {
            assertThat(suite.anvil("admin", "verify").succeeded().output())
                    .as("no shard is missing, and no deleted one has returned")
                    .contains("no problems found");
            requireContent(suite);
            for (String key : List.of("small.txt", "encrypted.txt", "multipart.txt")) {
                assertThat(readAsDocumented(suite, drives, key).equals(CONTENTS.get(key)))
                        .as(key)
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("archives")
    void backupOfAReleaseCanBeRestoredOnANewMachine(Path archive, @TempDir Path fresh) throws IOException {
        unpack(archive);
        Files.move(unpacked.resolve("data/drives"), fresh.resolve("drives"));
        Path backups = unpacked.resolve("backups");
        String name = filesIn(backups).getFirst().getFileName().toString();
        String key = Objects.requireNonNull(
                EnvFile.valuesIn(unpacked.resolve("data/secrets.env")).get(KEY));

        new Tool(fresh, Map.of(KEY, key))
                .run(Checkout.anvil(), "backup", "restore", name, "--from=" + backups, "--data=" + fresh, "--yes")
                .succeeded();

        try (Suite suite = Instance.up(fresh, Map.of())) {
            requireContent(suite);
        }
    }

    @Test
    @RunsIn(Level.UPGRADES)
    void dataCanBeUsedAfterAnUpgrade(@TempDir Path work) throws IOException {
        Upgrade upgrade = Upgrade.prepare(work);
        Path archive = work.resolve("data.tar.xz");
        TOOL.run(FOLDERS + "/create", upgrade.from() + "/anvil", archive.toString())
                .succeeded();
        unpack(archive);

        try (Suite suite = Instance.up(upgrade.to() + "/anvil", unpacked.resolve("data"), Map.of())) {
            requireContent(suite);
            upgrade.requireApplied(suite);
        }
    }

    @Test
    void dataOfAnUnreleasedBuildIsRefusedUntouched(@TempDir Path fresh) throws IOException {
        unpack(FOLDERS.resolveSibling("unreleased-build.tar.xz"));
        Map<Path, Long> before = modificationTimes();

        requireRefusal(unpacked, "up", "--detach");
        requireRefusal(unpacked, "recover", "--replace");
        requireRefusal(unpacked, "backup", "create", "--to", fresh.toString());
        requireRefusal(unpacked, "config", "set", "ANVIL_LOG_LEVEL=debug");
        requireRefusal(fresh, "recover", unpacked + "/drives/drive-{1...6}");

        assertThat(modificationTimes()).isEqualTo(before);
        assertThat(fresh).isEmptyDirectory();
    }

    private static void requireRefusal(Path folder, String... arguments) {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.addFirst(Checkout.anvil());
        command.addAll(List.of("--data", folder.toString()));
        Tool.Outcome outcome = TOOL.run(command);
        assertThat(outcome.status()).as(outcome.output()).isEqualTo(1);
        assertThat(outcome.output()).contains("unreleased build", "rclone sync").doesNotContain("Exception");
    }

    private Map<Path, Long> modificationTimes() throws IOException {
        try (Stream<Path> files = Files.walk(unpacked)) {
            return files.collect(
                    Collectors.toMap(file -> file, file -> file.toFile().lastModified()));
        }
    }

    private void unpack(Path archive) {
        TOOL.run("tar", "-xJf", archive.toString(), "-C", unpacked.toString()).succeeded();
    }

    private static void requireContent(Suite suite) {
        try (S3Client s3 = suite.client();
                S3Client reader = suite.client(suite.s3Endpoint(), READER, suite.region())) {
            CONTENTS.forEach((key, expected) ->
                    assertThat(content(reader, key).equals(expected)).as(key).isTrue());
            assertThat(s3.getObjectAsBytes(
                                    get -> get.bucket(BUCKET + "--at-early").key("small.txt"))
                            .asUtf8String())
                    .isEqualTo("first\n");

            GetObjectResponse encrypted = s3.getObjectAsBytes(
                            get -> get.bucket(BUCKET).key("encrypted.txt"))
                    .response();
            assertThat(encrypted.serverSideEncryption()).isEqualTo(ServerSideEncryption.AES256);
            assertThat(encrypted.objectLockLegalHoldStatus()).isEqualTo(ObjectLockLegalHoldStatus.ON);
            assertThat(s3.headObject(head -> head.bucket(BUCKET).key("small.txt"))
                            .metadata())
                    .containsEntry("author", "somebody");

            var versions = s3.listObjectVersions(list -> list.bucket(BUCKET));
            assertThat(versions.deleteMarkers()).hasSize(1);
            ObjectVersion first = versions.versions().stream()
                    .filter(version -> version.key().equals("small.txt") && !version.isLatest())
                    .findFirst()
                    .orElseThrow();
            assertThat(s3.getObjectTagging(
                                    get -> get.bucket(BUCKET).key(first.key()).versionId(first.versionId()))
                            .tagSet())
                    .singleElement()
                    .satisfies(tag -> assertThat(tag.value()).isEqualTo("red"));
            assertThat(s3.getBucketLifecycleConfiguration(get -> get.bucket(BUCKET))
                            .rules())
                    .hasSize(1);

            s3.putObject(put -> put.bucket(BUCKET).key("new.txt"), RequestBody.fromString("new"));
            assertThat(content(s3, "new.txt")).isEqualTo("new");
        }
    }

    private Map<UUID, DriveReader> readDrives() throws IOException {
        Map<UUID, DriveReader> drives = new HashMap<>();
        for (Path folder : filesIn(unpacked.resolve("data/drives"))) {
            DriveReader reader = DriveReader.of(folder);
            drives.put(reader.drive(), reader);
        }
        return drives;
    }

    private static String readAsDocumented(Suite suite, Map<UUID, DriveReader> drives, String key)
            throws GeneralSecurityException {
        String bucket = query(suite, "GLOBAL", "select bucket_id from bucket where name = 'kept'");
        String sql = Document.read("docs/reference/drive-format.md")
                .code("sql")
                .getFirst()
                .replace(":'bucket'", "'" + bucket + "'")
                .replace(":'key'", "'" + key + "'");
        Map<String, List<String[]>> blobs = query(suite, "REGIONAL", sql)
                .lines()
                .map(line -> line.split("\\|", -1))
                .collect(Collectors.groupingBy(row -> row[0], LinkedHashMap::new, Collectors.toList()));
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (List<String[]> slots : blobs.values()) {
            List<List<byte[]>> shards = slots.stream()
                    .map(row -> Objects.requireNonNull(drives.get(UUID.fromString(row[5])))
                            .shards()
                            .getOrDefault(UUID.fromString(row[6]), List.of()))
                    .toList();
            String[] row = slots.getFirst();
            byte[] blob = DriveReader.blob(shards, Integer.parseInt(row[2]), Integer.parseInt(row[1]));
            content.writeBytes(row[7].isEmpty() ? blob : DriveReader.decrypt(blob, row[0], row[7], suite.value(KEY)));
        }
        return content.toString(StandardCharsets.UTF_8);
    }

    private static String query(Suite suite, String database, String sql) {
        return TOOL.run("psql", "-XAtc", sql, suite.value(database + "_DATABASE_URL"))
                .succeeded()
                .output()
                .strip();
    }

    private static String numbers(int length) {
        String lines = IntStream.rangeClosed(1, 1_000)
                .mapToObj(number -> number + "\n")
                .collect(Collectors.joining());
        return lines.repeat(Math.ceilDiv(length, lines.length())).substring(0, length);
    }

    private static String content(S3Client s3, String key) {
        return s3.getObjectAsBytes(get -> get.bucket(BUCKET).key(key)).asUtf8String();
    }
}
