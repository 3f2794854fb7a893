package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Suite;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
 * Opens the data folders that releases have written, and refuses that of an unreleased build. The script {@code create}
 * adds the folder of a new release.
 */
@RunsIn(Level.CI)
class PreviousVersionsIT {
    private static final Path FOLDERS = Path.of("src/test/resources/data-folders");
    private static final String BUCKET = "kept";
    private static final Tool TOOL = new Tool(Path.of("").toAbsolutePath(), Map.of());

    @TempDir
    Path data;

    static List<Path> archives() throws IOException {
        try (Stream<Path> files = Files.list(FOLDERS)) {
            return files.filter(file -> file.toString().endsWith(".tar.xz"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("archives")
    void dataOfAReleaseCanBeUsed(Path archive) {
        unpack(archive);
        try (Suite suite = Instance.up(data, Map.of())) {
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

        try (Suite suite = Instance.up(upgrade.to() + "/anvil", data, Map.of())) {
            requireContent(suite);
            upgrade.requireApplied(suite);
        }
    }

    @Test
    void dataOfAnUnreleasedBuildIsRefusedUntouched(@TempDir Path fresh) throws IOException {
        unpack(FOLDERS.resolveSibling("unreleased-build.tar.xz"));
        Map<Path, Long> before = modificationTimes();

        requireRefusal(data, "up", "--detach");
        requireRefusal(data, "recover", "--replace");
        requireRefusal(data, "backup", "create", "--to", fresh.toString());
        requireRefusal(data, "config", "set", "ANVIL_LOG_LEVEL=debug");
        requireRefusal(fresh, "recover", data + "/drives/drive-{1...6}");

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
        try (Stream<Path> files = Files.walk(data)) {
            return files.collect(
                    Collectors.toMap(file -> file, file -> file.toFile().lastModified()));
        }
    }

    private void unpack(Path archive) {
        TOOL.run("tar", "-xJf", archive.toString(), "-C", data.toString()).succeeded();
    }

    private static void requireContent(Suite suite) {
        try (S3Client s3 = suite.client()) {
            assertThat(content(s3, "small.txt")).isEqualTo("second\n");
            assertThat(content(s3, "encrypted.txt")).isEqualTo("second\n");
            assertThat(content(s3, "large.txt"))
                    .isEqualTo(IntStream.rangeClosed(1, 30_000)
                            .mapToObj(number -> number + "\n")
                            .collect(Collectors.joining()));

            GetObjectResponse encrypted =
                    s3.getObject(get -> get.bucket(BUCKET).key("encrypted.txt")).response();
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

    private static String content(S3Client s3, String key) {
        return s3.getObjectAsBytes(get -> get.bucket(BUCKET).key(key)).asUtf8String();
    }
}
