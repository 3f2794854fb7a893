package dev.anvil.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.anvil.cli.AnvilCli;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.SharedInstance;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.services.s3.model.ServerSideEncryptionRule;
import software.amazon.awssdk.services.s3.model.Tag;

/** The commands for files and objects, with an S3 client that checks the results. */
@ExtendWith(SharedInstance.class)
class ObjectCommandsIT {
    private final Instance up;
    private final S3Client s3;
    private final Path folder;

    ObjectCommandsIT(Instance up, @TempDir Path folder) throws IOException {
        this.up = up;
        this.s3 = up.client();
        this.folder = folder;
    }

    @AfterEach
    void close() {
        s3.close();
    }

    /** A word that begins with ~ is a path in the temporary folder. */
    private String run(int status, String line, StringWriter output) {
        List<String> arguments = new ArrayList<>();
        Stream.of(line.split(" ")).forEach(word -> arguments.add(word.replace("~", folder.toString())));
        arguments.addAll(List.of("--data", up.data().toString()));
        String[] all = arguments.toArray(String[]::new);
        PrintWriter writer = new PrintWriter(output);
        assertThat(AnvilCli.commandLine(all).setOut(writer).setErr(writer).execute(all))
                .as(() -> line + ": " + output)
                .isEqualTo(status);
        return output.toString().replace(folder.toString(), "~");
    }

    private String anvil(String line) {
        return run(0, line, new StringWriter());
    }

    private String refused(String line) {
        return run(1, line, new StringWriter());
    }

    /** Each object contains its key. */
    private void bucket(String bucket, String... keys) {
        s3.createBucket(create -> create.bucket(bucket));
        Stream.of(keys).forEach(key -> put(bucket, key, key.endsWith("/") ? "" : key));
    }

    private String put(String bucket, String key, String content) {
        return s3.putObject(put -> put.bucket(bucket).key(key), RequestBody.fromString(content))
                .versionId();
    }

    private String get(String bucket, String key) {
        return s3.getObjectAsBytes(get -> get.bucket(bucket).key(key)).asUtf8String();
    }

    private List<String> keys(String bucket) {
        return s3.listObjectsV2Paginator(list -> list.bucket(bucket)).contents().stream()
                .map(S3Object::key)
                .toList();
    }

    private void write(String name, String content) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), content);
    }

    private Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path path : paths.filter(each -> Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS))
                    .toList()) {
                files.put(folder.relativize(path).toString(), Files.readString(path));
            }
        }
        return files;
    }

    @Test
    void foldersAreCopiedListedMovedAndDeleted() throws IOException {
        bucket("cli-folders", "docs2/other");
        write("docs/a.txt", "one");
        write("docs/sub/b.txt", "");
        assertThat(refused("cp ~/docs s3://cli-folders/docs")).contains("~/docs is a folder", "-r");
        assertThat(anvil("cp -r ~/docs s3://cli-folders/docs")).contains("2 objects copied (3 B)");
        assertThat(anvil("ls")).contains("cli-folders");
        assertThat(anvil("ls cli-folders/docs/")).contains("docs/sub/", "docs/a.txt", "1 folder, 1 object, 3 B");
        assertThat(anvil("ls cli-folders/docs/sub")).contains("docs/sub/b.txt");
        assertThat(anvil("ls -r cli-folders --limit 1"))
                .contains("increase --limit")
                .doesNotContain("b.txt");

        assertThat(refused("mv -r s3://cli-folders/docs s3://cli-folders/docs/sub"))
                .contains("overlap");
        refused("mv s3://cli-folders/docs/a.txt s3://cli-folders/docs/");
        anvil("mv -r s3://cli-folders/docs s3://cli-folders/moved");
        assertThat(keys("cli-folders")).containsExactly("docs2/other", "moved/a.txt", "moved/sub/b.txt");
        anvil("mv -r s3://cli-folders/moved ~/back");
        anvil("mv -r ~/docs s3://cli-folders/docs");
        assertThat(files()).containsOnly(entry("back/a.txt", "one"), entry("back/sub/b.txt", ""));
        assertThat(folder.resolve("docs")).isEmptyDirectory();

        assertThat(anvil("rm -r -n cli-folders/docs")).contains("remove s3://cli-folders/docs/a.txt", "dry run");
        assertThat(anvil("rm -r cli-folders/docs")).contains("2 objects removed");
        assertThat(keys("cli-folders")).containsExactly("docs2/other");
    }

    @Test
    void syncCopiesOnlyDifferencesInEachDirection() throws IOException {
        bucket("cli-sync", "extra", "kept.tmp");
        bucket("cli-sync-copy", "\uff21", Character.toString(0x1f600));
        write("from/a-b", "1");
        write("from/a/b", "2");
        write("from/new.tmp", "3");
        assertThat(anvil("sync ~/from s3://cli-sync --delete --exclude *.tmp -n"))
                .contains("dry run: 2 objects copied");
        assertThat(keys("cli-sync")).containsExactly("extra", "kept.tmp");
        assertThat(anvil("sync ~/from s3://cli-sync --delete --exclude *.tmp"))
                .contains("2 objects copied", "1 object removed");
        assertThat(keys("cli-sync")).containsExactly("a-b", "a/b", "kept.tmp");
        write("from/a/b", "4");
        assertThat(anvil("sync ~/from s3://cli-sync --exclude *.tmp")).contains("1 object copied", "1 unchanged");

        put("cli-sync", "empty/", "");
        write("to/old/extra", "5");
        anvil("sync s3://cli-sync ~/to --delete");
        assertThat(folder.resolve("to/a/b")).hasContent("4");
        assertThat(folder.resolve("to/empty")).isEmptyDirectory();
        assertThat(folder.resolve("to/old")).doesNotExist();
        assertThat(anvil("sync s3://cli-sync ~/to --delete").strip()).isEqualTo("3 unchanged");
        assertThat(anvil("sync ~/to s3://cli-sync --delete").strip()).isEqualTo("3 unchanged");

        put("cli-sync", Character.toString(0x1f600), Character.toString(0x1f600));
        assertThat(anvil("sync s3://cli-sync s3://cli-sync-copy --delete")).contains("1 unchanged", "1 object removed");
        assertThat(keys("cli-sync-copy")).isEqualTo(keys("cli-sync"));
    }

    @Test
    void syncRecognizesAFileThatWasUploadedInParts() throws IOException {
        bucket("cli-parts");
        byte[] content = new byte[11 << 20];
        new Random(1).nextBytes(content);
        Files.write(folder.resolve("large"), content);
        anvil("sync ~ s3://cli-parts --part-size 5MiB");
        assertThat(s3.headObject(head -> head.bucket("cli-parts").key("large")).eTag())
                .endsWith("-3\"");
        assertThat(anvil("sync ~ s3://cli-parts")).contains("1 unchanged");
        content[content.length - 1]++;
        Files.write(folder.resolve("large"), content);
        assertThat(anvil("sync ~ s3://cli-parts -n")).contains("1 object copied");
    }

    @Test
    void largeObjectIsCopiedInPartsIfItsEncryptionChanges() throws IOException {
        bucket("cli-plain");
        bucket("cli-encrypted");
        ServerSideEncryptionRule rule = ServerSideEncryptionRule.builder()
                .applyServerSideEncryptionByDefault(by -> by.sseAlgorithm(ServerSideEncryption.AES256))
                .build();
        s3.putBucketEncryption(
                put -> put.bucket("cli-encrypted").serverSideEncryptionConfiguration(it -> it.rules(rule)));
        byte[] content = new byte[11 << 20];
        new Random(3).nextBytes(content);
        Files.write(folder.resolve("large"), content);
        anvil("cp ~/large s3://cli-plain/large --part-size 5MiB --content-type text/cat");
        Tag tag = Tag.builder().key("kind").value("pet").build();
        s3.putObjectTagging(put -> put.bucket("cli-plain").key("large").tagging(it -> it.tagSet(tag)));

        anvil("sync s3://cli-plain s3://cli-encrypted --part-size 5MiB");

        var copy = s3.getObjectAsBytes(get -> get.bucket("cli-encrypted").key("large"));
        assertThat(Arrays.mismatch(copy.asByteArray(), content)).isEqualTo(-1);
        assertThat(copy.response().eTag()).endsWith("-3\"");
        assertThat(copy.response().serverSideEncryption()).isEqualTo(ServerSideEncryption.AES256);
        assertThat(copy.response().contentType()).isEqualTo("text/cat");
        assertThat(copy.response().tagCount()).isOne();
        assertThat(anvil("sync s3://cli-plain s3://cli-encrypted")).contains("1 unchanged");
    }

    @Test
    void downloadsStayInsideTheTargetAndRefusedObjectsAreNotDeleted() throws IOException {
        bucket("cli-keys", "good");
        write("outside/file", "mine");
        write("bait", "hostile");
        List<String> hostile =
                List.of("../outside/file", "/absolute", "a/../../outside/new", "a//b", "link/file", "x/..");
        hostile.forEach(key -> anvil("cp ~/bait s3://cli-keys/" + key));
        Files.createSymbolicLink(
                Files.createDirectory(folder.resolve("to")).resolve("link"), folder.resolve("outside"));
        Files.createSymbolicLink(folder.resolve("to/good"), folder.resolve("outside/file"));

        assertThat(refused("cp -r s3://cli-keys ~/to"))
                .contains("1 object copied", "6 failed", "s3://cli-keys/../outside/file");
        refused("cp s3://cli-keys/x/.. ~/to");
        assertThat(refused("mv -r s3://cli-keys ~/to")).contains("7 failed", "mv does not replace files");
        assertThat(files())
                .containsOnly(entry("bait", "hostile"), entry("outside/file", "mine"), entry("to/good", "good"));
        assertThat(keys("cli-keys")).hasSize(7);
    }

    @Test
    void syncDeletesNothingAfterAFailureOrWithAnEmptySource() throws IOException {
        bucket("cli-careful", "extra", "link/file");
        assertThat(refused("sync ~/typo s3://cli-careful --delete")).contains("~/typo is empty or does not exist");
        assertThat(refused("sync ~ s3://cli-careful --delete")).contains("is empty");
        write("from/file", "1");
        assertThat(refused("sync s3://cli-careful/typo ~/from --delete")).contains("is empty");
        Files.createSymbolicLink(folder.resolve("from/link"), folder.resolve("unmounted"));
        assertThat(refused("sync ~/from s3://cli-careful --delete")).contains("~/from/link", "nothing is deleted");
        assertThat(keys("cli-careful")).containsExactly("extra", "file", "link/file");
    }

    @Test
    void syncDeletesNothingIfTheSourceHasOnlyEmptyFolders() throws IOException {
        bucket("cli-markers", "photos/", "photos/2026/");
        write("to/only-copy", "1");
        assertThat(refused("sync s3://cli-markers/photos ~/to --delete")).contains("has only empty folders");
        assertThat(files()).containsOnlyKeys("to/only-copy");
    }

    @Test
    void onlyTheNamesOfPartialDownloadsAreReserved() throws IOException {
        bucket("cli-reserved", ".anvil-notes.part", "file");
        anvil("sync s3://cli-reserved ~");
        anvil("sync ~ s3://cli-reserved --delete");
        assertThat(keys("cli-reserved")).containsExactly(".anvil-notes.part", "file");
    }

    @Test
    void anObjectCannotTakeThePlaceOfAPartialDownload() throws IOException {
        bucket("cli-planted", "file");
        String etag = s3.headObject(head -> head.bucket("cli-planted").key("file"))
                .eTag()
                .replace("\"", "");
        String partial =
                ".anvil-" + UUID.nameUUIDFromBytes(("file/" + etag).getBytes(StandardCharsets.UTF_8)) + ".part";
        put("cli-planted", partial, "evil");
        assertThat(refused("mv -r --parallel 1 s3://cli-planted ~")).contains("reserved");
        assertThat(files()).containsOnly(entry("file", "file"));
        assertThat(keys("cli-planted")).containsExactly(partial);
    }

    @Test
    void simultaneousDownloadsToOneFileDoNotMix() throws IOException {
        bucket("cli-twice");
        byte[] content = new byte[8 << 20];
        new Random(2).nextBytes(content);
        s3.putObject(put -> put.bucket("cli-twice").key("large"), RequestBody.fromBytes(content));
        Path file = folder.resolve("large");
        String[] line = {
            "cp", "s3://cli-twice/large", file.toString(), "--data", up.data().toString()
        };
        PrintWriter ignored = new PrintWriter(new StringWriter());
        List<CompletableFuture<Integer>> downloads = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> AnvilCli.commandLine(line)
                                .setOut(ignored)
                                .setErr(ignored)
                                .execute(line),
                        Thread::startVirtualThread))
                .limit(3)
                .toList();
        assertThat(downloads).map(CompletableFuture::join).contains(0);
        assertThat(Files.size(file)).isEqualTo(content.length);
        assertThat(Arrays.mismatch(Files.readAllBytes(file), content)).isEqualTo(-1);
    }

    @Test
    void anObjectThatWasOverwrittenAfterItWasListedIsNotDownloaded() throws IOException {
        bucket("cli-stale", "a", "b");
        AtomicBoolean first = new AtomicBoolean(true);
        String output = run(1, "mv -r -v --parallel 1 s3://cli-stale ~", new StringWriter() {
            @Override
            public void flush() {
                if (first.getAndSet(false)) {
                    put("cli-stale", "b", "newer");
                }
            }
        });
        assertThat(output).contains("s3://cli-stale/b: the object was overwritten");
        assertThat(files()).containsOnly(entry("a", "a"));
        assertThat(get("cli-stale", "b")).isEqualTo("newer");
    }

    @Test
    void moveKeepsAnObjectThatWasOverwrittenAfterItWasListed() {
        bucket("cli-race", "from/a", "from/b");
        AtomicBoolean first = new AtomicBoolean(true);
        String output = run(1, "mv -r -v --parallel 1 s3://cli-race/from s3://cli-race/to", new StringWriter() {
            @Override
            public void flush() {
                if (first.getAndSet(false)) {
                    put("cli-race", "from/b", "newer");
                }
            }
        });
        assertThat(output).contains("s3://cli-race/from/b: it was copied, but not deleted");
        assertThat(get("cli-race", "from/b")).isEqualTo("newer");
        assertThat(keys("cli-race")).containsExactly("from/b", "to/a", "to/b");
    }

    @Test
    void versionsAreListedSharedRestoredAndDeleted() throws IOException {
        bucket("cli-versions");
        s3.putBucketVersioning(put ->
                put.bucket("cli-versions").versioningConfiguration(it -> it.status(BucketVersioningStatus.ENABLED)));
        String key = "a+b%&?#\u00e4.txt";
        String object = "s3://cli-versions/" + key;
        String first = put("cli-versions", key, "first");
        String second = put("cli-versions", key, "second");
        assertThat(download(anvil("share " + object))).isEqualTo("second");
        assertThat(download(anvil("share " + object + " --expires 1m --version-id " + first)))
                .isEqualTo("first");

        anvil("rm " + object);
        assertThat(refused("rm " + object)).contains("does not exist");
        assertThat(anvil("ls --versions cli-versions")).containsSubsequence("deleted", second, first, "3 versions");
        anvil("cp " + object + " " + object + " --version-id " + first);
        assertThat(get("cli-versions", key)).isEqualTo("first");
        anvil("cp " + object + " ~/second --version-id " + second);
        assertThat(folder.resolve("second")).hasContent("second");
        assertThat(anvil("rm " + object + " --version-id " + second)).contains("1 version removed");
        assertThat(refused("rm " + object + " --version-id " + second)).contains("has no version " + second);

        s3.putBucketPolicy(put -> put.bucket("cli-versions").policy("""
                {"Statement": {"Effect": "Deny", "Principal": "*", "Action": "s3:ListBucketVersions",
                  "Resource": "arn:aws:s3:::cli-versions"}}"""));
        anvil("ls cli-versions");
        assertThat(refused("ls --versions cli-versions")).contains("s3:ListBucketVersions");
    }

    private static String download(String output) throws IOException {
        try (InputStream body =
                URI.create(output.lines().findFirst().orElseThrow()).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void messagesNameTheKeyThePathAndThePort() throws IOException {
        bucket("cli-messages", "docs/a");
        write("file", "1");
        assertThat(refused("rm cli-messages/nope")).contains("s3://cli-messages/nope does not exist", "0 objects");
        assertThat(refused("cp s3://cli-messages/nope.jpg ~")).contains("s3://cli-messages/nope.jpg does not exist");
        assertThat(refused("rm cli-messages/docs")).contains("is a folder");
        assertThat(refused("cp ~/file s3://cli-no-such-bucket/"))
                .contains("~/file to s3://cli-no-such-bucket/file: unknown bucket");
        assertThat(refused("cp ~/file cli-messages/")).contains("write s3://cli-messages");
        assertThat(refused("cp s3://cli-messages/docs/a ~/file/a")).contains("cannot create the folder ~/file");
        assertThat(refused("ls --endpoint 127.0.0.1:1")).contains("http://127.0.0.1:1: the server is unreachable");
        for (String command : List.of("ls", "admin tenants list", "cp -r ~ s3://cli-messages")) {
            assertThat(refused(command + " --endpoint " + up.value("ANVIL_S3_ENDPOINT")))
                    .contains("port of S3 alone", "50051");
        }
    }
}
