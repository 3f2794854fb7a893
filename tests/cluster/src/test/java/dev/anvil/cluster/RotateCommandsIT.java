package dev.anvil.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.anvil.status.NodeInfo;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.LoopDisk;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** Runs the commands in docs/operations/rotation.md. Requires root. */
@RunsIn(Level.OPERATIONS)
class RotateCommandsIT {
    private static final String BUCKET = "photos";
    private static final String KEY = "ANVIL_SECRET_ENCRYPTION_KEY";
    private static final String FORMER_KEYS = "ANVIL_SECRET_DECRYPTION_KEYS";
    private static final String CLUSTER_SECRET = "ANVIL_CLUSTER_SECRET";
    private static final String ADMIN_KEY = "AWS_SECRET_ACCESS_KEY";
    private static final List<String> ROTATED = List.of(KEY, CLUSTER_SECRET, "JWT_SECRET", ADMIN_KEY);
    private static final List<String> SHARED = List.of("cluster-secret", "token-secret", "encryption-key");
    private static final Duration LIMIT = Duration.ofMinutes(3);

    @TempDir
    private Path folder;

    @Test
    void serverIsRecoveredWithOnlyTheNewKeyAndStillRestoresAnOldBackup() throws Exception {
        LoopDisk.assumeLoopDevices();
        Path disks = folder.resolve("disks");
        Path backups = Files.createDirectory(folder.resolve("backups"));
        LoopDisk.mountMemory(disks);
        try (Machine machine =
                new Machine(disks, "server", 1, Map.of("ANVIL_STORAGE_SEGMENT_SIZE", "4MB"), "--buckets", BUCKET)) {
            machine.start();
            ClusterNode node = machine.node();
            Map<String, String> before = node.env();
            Consumer<S3Client> checkObjects = storeEncryptedObjects(node);
            node.run("backup", "create", "--to", backups.toString()).succeeded();
            assertThat(NodeInfo.all(node.view())).hasSize(1);
            node.run("rotate", "encryption-key", "--prepare").succeeded();
            assertThat(env(node).get(KEY)).isEqualTo(before.get(KEY));
            String saved = Files.readString(node.data().resolve("secrets.env"));

            try (S3Client s3 = ClientWithoutRetries.of(node);
                    Writers writers = new Writers(s3, BUCKET, 1)) {
                for (String secret : SHARED) {
                    assertThat(documented(node, "rotate " + secret).succeeded().output())
                            .doesNotContainPattern("[0-9a-f]{64}");
                }
                assertThat(writers.refused()).isZero();
            }
            assertThatThrownBy(node::view).hasMessageContaining("not signed by this cluster");
            assertThat(NodeInfo.all(node.view())).as("with a new token").hasSize(1);
            assertThat(bootstrap(node, before).output()).contains("ANVIL_CLUSTER_SECRET is missing or invalid");
            assertThat(bootstrap(node, env(node)).succeeded().output())
                    .contains(node.keys().secret());
            documented(node, "rotate admin-key").succeeded();
            await().until(() -> isRefused(node));
            Map<String, String> after = env(node);
            ROTATED.forEach(name -> assertThat(after.get(name)).isNotEqualTo(before.get(name)));
            assertThat(saved).contains(after.get(KEY));

            machine.cutPower();
            machine.systemDisk().replace();
            machine.mount();
            assertThat(recover(node, before).output()).contains("not the encryption key of these drives");
            recover(node, after).succeeded();
            Path secrets = node.data().resolve("secrets.env");
            List<String> complete = Files.readAllLines(secrets);
            Files.write(
                    secrets,
                    complete.stream()
                            .filter(line -> !line.startsWith(FORMER_KEYS))
                            .toList());
            // From here on, the shell has the variables from before the rotations.
            ROTATED.forEach(name -> node.set(name, before.getOrDefault(name, "")));
            machine.start();
            ROTATED.forEach(name -> assertThat(node.value(name)).isEqualTo(after.get(name)));
            assertThat(node.env()).doesNotContainKey(FORMER_KEYS);
            try (S3Client s3 = node.client()) {
                checkObjects.accept(s3);
            }

            node.close();
            Files.write(secrets, complete);
            String backup = Objects.requireNonNull(backups.toFile().list())[0];
            node.run("backup", "restore", backup, "--from", backups.toString(), "--yes")
                    .succeeded();
            node.up();
            assertThat(node.value(KEY)).isEqualTo(after.get(KEY));
            Tool byHand = new Tool(folder, node.env());
            assertThat(byHand.run(Checkout.anvil(), "rotate", "data-keys").output())
                    .contains("not the current key");
            documented(node, "admin keys reencrypt").succeeded();
            assertThat(node.run("rotate", "data-keys").succeeded().output()).contains("again: 4");
            try (S3Client s3 = node.client()) {
                checkObjects.accept(s3);
            }
        } finally {
            LoopDisk.unmountMemory(disks);
        }
    }

    @Test
    void lostKeyOfTheAdministratorReturns() throws Exception {
        try (ClusterNode node =
                new ClusterNode(folder, Map.of("CONSOLE_BIND_ADDR", "127.0.0.1:" + FreePorts.one())).up()) {
            node.run("user", "reset-secret", "--tenant", "default", "--name", "admin")
                    .succeeded();
            await().until(() -> !node.keys().secret().equals(env(node).get(ADMIN_KEY)));
            node.run("status").succeeded();

            for (String mishap : List.of("expires = now()", "admin_role = 'NONE'")) {
                URI url = URI.create(node.value("GLOBAL_DATABASE_URL"));
                String[] user = url.getUserInfo().split(":", 2);
                try (Connection connection = DriverManager.getConnection(
                                "jdbc:postgresql://127.0.0.1:" + url.getPort() + url.getPath(), user[0], user[1]);
                        Statement statement = connection.createStatement()) {
                    statement.execute("update identity set " + mishap + " where name = 'admin'");
                }
                assertThat(documented(node, "rotate admin-key").output()).contains("--recreate");
                await().atMost(LIMIT).until(() -> node.run("status").output().contains("refuses the key in anvil.env"));
                documented(node, "rotate admin-key --recreate").succeeded();
                await().atMost(LIMIT).until(() -> node.run("status").status() == 0);
            }

            documented(node, "rotate cluster-secret").succeeded();
            await().atMost(LIMIT)
                    .until(() -> Files.readString(folder.resolve("anvil.log")).contains("a new key for its sessions"));
            await().atMost(LIMIT).ignoreExceptions().until(() -> {
                try (InputStream page = URI.create(node.value("ANVIL_CONSOLE") + "/sign-in")
                        .toURL()
                        .openStream()) {
                    return page.read() >= 0;
                }
            });
        }
    }

    @Test
    void threeNodesRotateAlsoWhileOneIsDown() throws Exception {
        try (JoinedCluster cluster = new JoinedCluster(folder, "")) {
            ClusterNode first = cluster.add().node();
            documented(first, "rotate encryption-key").succeeded();
            ClusterNode second = cluster.add().node();
            Machine third = cluster.add();
            assertThat(second.value(FORMER_KEYS)).isEqualTo(first.value(KEY));
            cluster.awaitHealthy();
            try (S3Client s3 = first.client()) {
                s3.createBucket(request -> request.bucket(BUCKET));
            }
            Consumer<S3Client> checkObjects = storeEncryptedObjects(first);

            for (String secret : SHARED) {
                repeat(second, "rotate " + secret);
            }
            assertThat(env(third.node()).get(CLUSTER_SECRET))
                    .isEqualTo(env(first).get(CLUSTER_SECRET))
                    .isNotEqualTo(first.value(CLUSTER_SECRET));
            try (S3Client s3 = third.node().client()) {
                checkObjects.accept(s3);
            }

            third.cutPower();
            await().atMost(LIMIT).ignoreExceptions().until(() -> first.counts().containsKey("down"));
            Map<String, String> before = env(first);
            assertThat(documented(first, "rotate cluster-secret").output()).contains("--without node-3");
            assertThat(env(first)).isEqualTo(before);
            repeat(first, "rotate cluster-secret --without node-3");
            third.mount();
            Files.copy(
                    first.data().resolve("secrets.env"),
                    third.node().data().resolve("secrets.env"),
                    StandardCopyOption.REPLACE_EXISTING);
            third.start();
            cluster.awaitHealthy();

            repeat(third.node(), "rotate admin-key");
            await().untilAsserted(() -> assertThat(env(first).get(ADMIN_KEY))
                    .isEqualTo(env(third.node()).get(ADMIN_KEY))
                    .isNotEqualTo(before.get(ADMIN_KEY)));
        }
    }

    /** Stores keys of objects in each table that has them, and returns the check that they open their objects. */
    private static Consumer<S3Client> storeEncryptedObjects(ClusterNode node) {
        try (S3Client s3 = node.client()) {
            for (String key : List.of("own", "named", "deleted")) {
                var type = key.equals("named") ? ServerSideEncryption.AWS_KMS : ServerSideEncryption.AES256;
                s3.putObject(
                        request -> request.bucket(BUCKET).key(key).serverSideEncryption(type),
                        RequestBody.fromString(key));
            }
            node.run("snapshot", "create", BUCKET, "before").succeeded();
            s3.deleteObject(request -> request.bucket(BUCKET).key("deleted"));
            String upload = s3.createMultipartUpload(request ->
                            request.bucket(BUCKET).key("parts").serverSideEncryption(ServerSideEncryption.AES256))
                    .uploadId();
            String tag = s3.uploadPart(
                            request -> request.bucket(BUCKET)
                                    .key("parts")
                                    .uploadId(upload)
                                    .partNumber(1),
                            RequestBody.fromString("parts"))
                    .eTag();
            CompletedPart part = CompletedPart.builder().partNumber(1).eTag(tag).build();
            return reader -> {
                reader.completeMultipartUpload(request -> request.bucket(BUCKET)
                        .key("parts")
                        .uploadId(upload)
                        .multipartUpload(parts -> parts.parts(part)));
                for (String key : List.of("own", "named", "deleted", "parts")) {
                    String bucket = key.equals("deleted") ? BUCKET + "--at-before" : BUCKET;
                    assertThat(reader.getObjectAsBytes(
                                            request -> request.bucket(bucket).key(key))
                                    .asUtf8String())
                            .isEqualTo(key);
                }
            };
        }
    }

    private static Tool.Outcome documented(ClusterNode node, String command) {
        Document.read("docs/operations/rotation.md").command("anvil " + command);
        Tool.Outcome outcome = node.run(command.split(" "));
        System.out.println(outcome);
        return outcome;
    }

    /** A busy machine can cause a failover at any time, after which the document advises the same. */
    private static void repeat(ClusterNode node, String command) {
        await().atMost(LIMIT).untilAsserted(() -> documented(node, command).succeeded());
    }

    private static boolean isRefused(ClusterNode node) {
        try (S3Client s3 = node.client()) {
            s3.listBuckets();
            return false;
        } catch (S3Exception e) {
            return e.statusCode() == 403;
        }
    }

    private Tool.Outcome bootstrap(ClusterNode node, Map<String, String> secrets) {
        Map<String, String> variables = new HashMap<>(secrets);
        variables.put("METADATA_ADDRS", node.variablesIn("services.env").getOrDefault("METADATA", ""));
        // Unlike separate services, this node listens only on loopback, and without TLS.
        variables.put("ANVIL_CLUSTER_TLS", "false");
        return new Tool(folder, variables).run(Checkout.anvil(), "admin", "bootstrap");
    }

    private Tool.Outcome recover(ClusterNode node, Map<String, String> secrets) {
        return new Tool(folder, Map.of(KEY, secrets.getOrDefault(KEY, "")))
                .run(Checkout.anvil(), "recover", "--data", node.data().toString());
    }

    private static Map<String, String> env(ClusterNode node) {
        return node.variablesIn("node.env");
    }
}
