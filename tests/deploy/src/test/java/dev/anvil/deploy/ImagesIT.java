package dev.anvil.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the images of a release, with a read-only file system and without privileges. Requires podman, and the images
 * that {@code tests/deploy/images/build} creates.
 */
@RunsIn(Level.IMAGES)
class ImagesIT {
    private static final Duration START_LIMIT = Duration.ofMinutes(5);
    private static final String IMAGE = "localhost/anvil:it";
    private static final String CONTAINER = "anvil-images-it";
    private static final String NETWORK = "anvil-images-it";

    /** The libraries for Kafka, NATS and AMQP. */
    private static final int BROKER_CLIENTS_MEGABYTES = 32;

    /** Micrometer Tracing and OpenTelemetry. */
    private static final int TRACING_MEGABYTES = 4;

    /** The prepared databases for ephemeral stores. */
    private static final int DATABASES_MEGABYTES = 4;

    /** The AOT cache of a separate service. */
    private static final int CACHE_MEGABYTES = 140;

    private static final List<String> SERVICES =
            List.of("membership", "metadata", "storage-node", "gateway", "gc-worker", "console");

    private static final String KEY_ID = "ABCDEFGHIJKLMNOPQRST";
    private static final String SECRET_KEY = "abcdefghijklmnopqrstabcdefghijklmnopqrst";
    private static final String SERVICE_VARIABLES = """
            REGION=us-east-1
            ANVIL_CLUSTER_SECRET=these containers share this secret
            JWT_SECRET=%1$s
            ANVIL_SECRET_ENCRYPTION_KEY=%1$s
            ANVIL_ADMIN_CLIENT_ID=%2$s
            ANVIL_ADMIN_CLIENT_SECRET=%3$s
            GLOBAL_DATABASE_URL=postgres://anvil:unused@127.0.0.1:5432/anvil_global
            REGIONAL_DATABASE_URL=postgres://anvil:unused@127.0.0.1:5432/anvil_regional
            MEMBERSHIP_ADDRS=localhost:50081
            METADATA_ADDRS=localhost:50061
            ENABLE_MDNS=false
            ANVIL_MEMBERSHIP_DATA=/data
            ANVIL_STORAGE_DRIVES=/drives/1
            ANVIL_CONSOLE_S3_ENDPOINT=http://127.0.0.1:9000
            ANVIL_CONSOLE_API_ENDPOINT=http://127.0.0.1:50051
            JDK_JAVA_OPTIONS=-Xmx384m -XX:TieredStopAtLevel=1 -XX:AOTMode=on
            """.formatted("0123456789abcdef".repeat(4), KEY_ID, SECRET_KEY);

    private static final String POSTGRESQL = """
            PATH=/app/postgresql/bin:$PATH PGDATA=/data/postgresql
            export PGDATA
            initdb --username=anvil --encoding=UTF8 --no-locale --no-sync
            echo 'host all all samenet trust' >> $PGDATA/pg_hba.conf
            printf 'create database %s;\\n' anvil_global anvil_regional | postgres --single postgres
            exec postgres -c listen_addresses='*'""";

    /** Docker mounts a tmpfs with noexec, and podman only on request. */
    private static final List<String> RESTRICTIONS =
            List.of("--read-only", "--tmpfs=/tmp:noexec", "--cap-drop=ALL", "--security-opt=no-new-privileges");

    @Test
    void imageReplacesMinioWithoutPrivileges() throws Exception {
        // With AOTMode=on, the JVM refuses to start without a valid cache.
        assertThat(podman(
                        "run",
                        "--rm",
                        "--entrypoint=java",
                        IMAGE,
                        "@/app/jvm-options",
                        "-XX:AOTCache=/app/service.aot",
                        "-XX:AOTMode=on",
                        "-jar",
                        "/app/service.jar",
                        "--version"))
                .contains("anvil ");
        podman("rm", "-f", "-v", CONTAINER);
        start(
                CONTAINER,
                "--net=none",
                "--init",
                "--volume=/data",
                "--env=MINIO_ROOT_USER=minioadmin",
                "--env=MINIO_ROOT_PASSWORD=minio-secret",
                "--env=MINIO_DEFAULT_BUCKETS=photos",
                IMAGE,
                "server",
                "/data",
                "--console-address",
                ":9001");
        try {
            awaitStart(CONTAINER);
            assertThat(inContainer("id -u").strip()).isEqualTo("10001");
            assertThat(inContainer("cat /data/anvil.env"))
                    .contains("AWS_ACCESS_KEY_ID=minioadmin", "AWS_SECRET_ACCESS_KEY=minio-secret");
            inContainer("mc ready local && echo hello | anvil cp - s3://photos/hello");
            assertThat(inContainer("anvil cp s3://photos/hello -")).contains("hello");
            assertThat(inContainer("echo hello | anvil cp - s3://photos/$(printf '\\303\\244') && anvil ls photos"))
                    .contains("ä");
            assertThat(inContainer("anvil status --verbose")).containsPattern("coder +isa-l");
            await(CONTAINER, "curl -fsS -o /dev/null http://127.0.0.1:9001/sign-in");
            assertThat(logs(CONTAINER)).doesNotContain("not found", "is not restarted");
            // Without systemd podman does not execute health checks.
            podman("healthcheck", "run", CONTAINER);
        } finally {
            podman("rm", "-f", "-v", CONTAINER);
        }
    }

    /** Uses the command and the variables of {@code AnvilContainer}. */
    @Test
    void imageRunsAnEphemeralStore() throws Exception {
        podman("rm", "-f", "-v", CONTAINER);
        start(
                CONTAINER,
                "--net=none",
                "--env=ANVIL_ADMIN_CLIENT_ID=" + KEY_ID,
                "--env=ANVIL_ADMIN_CLIENT_SECRET=" + SECRET_KEY,
                "--env=ANVIL_BUCKETS=photos",
                "--env=ANVIL_SEED=/seed",
                "--volume=" + Checkout.root().resolve("deploy") + "/compose:/seed/fixtures:ro",
                IMAGE,
                "up",
                "--ephemeral");
        try {
            await(CONTAINER, "curl -fsS http://127.0.0.1:9000/ready && cat /tmp/anvil-ephemeral-*/*/anvil.env");
            inContainer("echo hello | anvil cp - s3://photos/hello");
            assertThat(inContainer("anvil status")).contains("keeps nothing");
            assertThat(inContainer("anvil ls fixtures")).contains("all-in-one.yml");
            assertThat(inContainer("cat /tmp/anvil-ephemeral-*/*/postgres/postgres.log"))
                    .as("the output of initdb")
                    .doesNotContain("running bootstrap script");
            assertThat(logs(CONTAINER))
                    .as("the line for which AnvilContainer waits")
                    .contains("  environment file ");
        } finally {
            podman("rm", "-f", "-v", CONTAINER);
        }
    }

    @Test
    void imagesAreSmallAndShareTheirLowerLayers() throws Exception {
        List<String> shared = layers(IMAGE).subList(0, 2);
        assertThat(megabytes(IMAGE))
                .isLessThan(700 + BROKER_CLIENTS_MEGABYTES + TRACING_MEGABYTES + DATABASES_MEGABYTES);
        for (String service : SERVICES) {
            assertThat(layers(imageOf(service))).as(service).hasSize(3).startsWith(shared.toArray(String[]::new));
            assertThat(megabytes(imageOf(service)))
                    .as(service)
                    .isLessThan(350 + CACHE_MEGABYTES + (service.equals("gateway") ? BROKER_CLIENTS_MEGABYTES : 0));
        }
    }

    /**
     * The containers share the network of the first one, which runs PostgreSQL and the client. With AOTMode=on, a
     * service refuses to start without a valid cache.
     */
    @Test
    void imagesOfTheServicesFormAStore() throws Exception {
        String database = CONTAINER + "-database";
        try {
            start(database, "--net=none", "--entrypoint=sh", IMAGE, "-ec", POSTGRESQL);
            for (String service : SERVICES) {
                List<String> arguments = new ArrayList<>(List.of("--net=container:" + database));
                SERVICE_VARIABLES.lines().forEach(variable -> arguments.add("--env=" + variable));
                arguments.addAll(List.of("--volume=/data", "--volume=/drives/1", imageOf(service)));
                start(CONTAINER + "-" + service, arguments.toArray(String[]::new));
            }
            for (int port : new int[] {20052, 20062, 20072, 20082, 20092, 9001}) {
                await(database, "curl -fsS http://127.0.0.1:" + port + "/actuator/health/readiness");
            }
            for (String service : SERVICES) {
                podman("healthcheck", "run", CONTAINER + "-" + service);
                assertThat(podman("top", CONTAINER + "-" + service, "huser")).contains("10001");
            }
            assertThat(exec(database, """
                            export ANVIL_ENDPOINT=http://127.0.0.1:50051 AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s
                            unset ANVIL_DATA
                            anvil mb photos && seq 100000 | anvil cp - s3://photos/numbers \\
                                && anvil cp s3://photos/numbers - | tail -1""".formatted(KEY_ID, SECRET_KEY))).contains("100000");
        } finally {
            podman("rm", "-f", "-v", "--depend", "--time=0", database);
        }
    }

    /** The commands of docs/operations/scaling.md. The addresses of the containers stand for those of their hosts. */
    @Test
    void containerJoinsAnotherOne() throws Exception {
        podman("network", "create", "--subnet=10.91.8.0/24", NETWORK);
        try {
            node(1, "-d", "--env=ANVIL_NETWORK=10.91.8.11", IMAGE);
            awaitStart(nodeName(1));
            exec(nodeName(1), "anvil mb photos && echo hello | anvil cp - s3://photos/hello");
            String token = exec(nodeName(1), "anvil admin nodes invite | sed -n 's/^ *anvil join //p'")
                    .strip();

            node(2, "--rm", IMAGE, "join", token, "--network", "10.91.8.12", "--no-start");
            node(2, "-d", IMAGE);
            awaitStart(nodeName(2));

            assertThat(exec(nodeName(2), "anvil cp s3://photos/hello -")).contains("hello");
            assertThat(exec(nodeName(1), "anvil admin nodes list")).contains("10.91.8.11:50051", "10.91.8.12:50051");
        } finally {
            podman("rm", "-f", nodeName(1), nodeName(2));
            podman("volume", "rm", "-f", nodeName(1), nodeName(2));
            podman("network", "rm", "-f", NETWORK);
        }
    }

    /** Two nodes share a PostgreSQL of the operator, and find each other by variables alone. */
    @Test
    void publicAddressesAreEnoughToFormACluster() throws Exception {
        String database = nodeName(3);
        podman("network", "create", "--subnet=10.91.8.0/24", NETWORK);
        try {
            node(3, "-d", "--entrypoint=sh", IMAGE, "-ec", POSTGRESQL);
            await(database, "cat /data/postgresql/postmaster.pid | grep ready");
            for (int number = 1; number <= 2; number++) {
                List<String> arguments = new ArrayList<>(List.of("-d"));
                """
                REGION=europe-west-1
                GLOBAL_DATABASE_URL=postgres://anvil:unused@10.91.8.13:5432/anvil_global
                REGIONAL_DATABASE_URL=postgres://anvil:unused@10.91.8.13:5432/anvil_regional
                JWT_SECRET=%1$s
                ANVIL_SECRET_ENCRYPTION_KEY=%1$s
                ANVIL_CLUSTER_SECRET=%1$s
                PUBLIC_ADDRS=/ip4/10.91.8.1%2$d/udp/7443/quic-v1
                PUBLIC_GRPC_ADDR=http://10.91.8.1%2$d:50051
                ENABLE_MDNS=false
                """.formatted("0123456789abcdef".repeat(4), number)
                        .lines()
                        .forEach(variable -> arguments.add("--env=" + variable));
                arguments.addAll(
                        number == 1
                                ? List.of(IMAGE, "anvil", "--init-cluster")
                                : List.of("--env=BOOTSTRAP_ADDRS=/ip4/10.91.8.11/udp/7443/quic-v1", IMAGE));
                node(number, arguments.toArray(String[]::new));
                awaitStart(nodeName(number));
            }
            await(nodeName(1), "anvil admin nodes list | grep '10.91.8.12:50051'");
            exec(nodeName(1), "anvil mb photos && seq 500000 | anvil cp - s3://photos/numbers");
            assertThat(exec(nodeName(1), "anvil status")).contains("2 up");
        } finally {
            podman("rm", "-f", "--time=0", nodeName(1), nodeName(2), database);
            podman("volume", "rm", "-f", nodeName(1), nodeName(2), database);
            podman("network", "rm", "-f", NETWORK);
        }
    }

    /** Follows what drives.md, https.md, settings.md and apply.md say about containers, with another user id. */
    @Test
    void containerUsesDisksHttpsSettingsAndAManifest(@TempDir Path host) throws Exception {
        Files.writeString(
                host.resolve("anvil.yml"),
                Document.read("docs/operations/apply.md").code("yaml").getFirst());
        String data = "--volume=" + host + "/data:/data";
        String curl = "curl -fsS --cacert /tls/fullchain.pem https://localhost:";
        onHost(host, """
                mkdir data mnt tls
                openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=anvil -addext subjectAltName=DNS:localhost \
                    -keyout tls/privkey.pem -out tls/fullchain.pem
                chown -R 4711 data tls anvil.yml
                mount --bind --make-shared mnt mnt""");
        try {
            for (int disk = 1; disk <= 6; disk++) {
                mountDisk(host, disk);
            }
            podman(
                    "run",
                    "--rm",
                    "--net=none",
                    "--user=4711",
                    data,
                    IMAGE,
                    "config",
                    "set",
                    "ANVIL_JAVA_OPTS=-XX:TieredStopAtLevel=1");
            start(
                    CONTAINER,
                    "--net=none",
                    "--init",
                    "--user=4711",
                    // Unlike Docker, podman would add the user to /etc/passwd.
                    "--passwd=false",
                    data,
                    "--volume=" + host + "/mnt:/mnt:rslave",
                    "--volume=" + host + "/tls:/tls:ro",
                    "--volume=" + host + "/anvil.yml:/anvil.yml:ro",
                    "--env=ANVIL_DRIVES=/mnt/d{1...6}",
                    "--env=ANVIL_TLS_CERTIFICATE=/tls/fullchain.pem",
                    "--env=ANVIL_TLS_KEY=/tls/privkey.pem",
                    "--env=ANVIL_APPLY=/anvil.yml",
                    "--env=ANVIL_APPLY_ALLOW=SHOP_SECRET",
                    "--env=SHOP_SECRET=" + SECRET_KEY,
                    IMAGE);
            awaitStart(CONTAINER);
            assertThat(inContainer("cat /proc/$(cat /data/anvil.pid)/cmdline")).contains("TieredStopAtLevel");
            inContainer("mc ready local && anvil config check && echo hello | anvil cp - s3://homepage/hello");
            assertThat(inContainer("anvil rotate admin-key && anvil apply /anvil.yml && anvil export"))
                    .contains("id: shop-key");
            await(CONTAINER, curl + "9001/sign-in");

            mountDisk(host, 8);
            inContainer("anvil admin drives replace /mnt/d2 /mnt/d8 --yes");
            onHost(host, "timeout 300 sh -c 'until umount mnt/d2; do sleep 1; done'");
            assertThat(inContainer(curl + "9000/homepage/hello")).contains("hello");
        } finally {
            podman("rm", "-f", "--time=0", CONTAINER);
            onHost(host, "umount --recursive mnt");
        }
    }

    private static void mountDisk(Path host, int number) throws IOException, InterruptedException {
        onHost(host, "mount --mkdir -t tmpfs -o size=2g,mode=755,uid=4711 disk mnt/d" + number);
    }

    private static void onHost(Path folder, String script) throws IOException, InterruptedException {
        Commands.run("env", "--chdir=" + folder, "sh", "-ec", script);
    }

    private static String imageOf(String service) {
        return "localhost/anvil/" + service + "-service:it";
    }

    private static List<String> layers(String image) throws IOException, InterruptedException {
        return List.of(podman("image", "inspect", "--format={{range .RootFS.Layers}}{{.}} {{end}}", image)
                .strip()
                .split(" "));
    }

    private static long megabytes(String image) throws IOException, InterruptedException {
        return Long.parseLong(
                        podman("image", "inspect", "--format={{.Size}}", image).strip())
                / 1_000_000;
    }

    private static void start(String container, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("run", "-d", "--name=" + container));
        command.addAll(RESTRICTIONS);
        command.addAll(Arrays.asList(arguments));
        podman(command.toArray(String[]::new));
    }

    private static String nodeName(int number) {
        return CONTAINER + "-" + number;
    }

    private static void node(int number, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                "run",
                "--name=" + nodeName(number),
                "--net=" + NETWORK,
                "--ip=10.91.8.1" + number,
                "--init",
                "--volume=" + nodeName(number) + ":/data"));
        command.addAll(Arrays.asList(arguments));
        podman(command.toArray(String[]::new));
    }

    private static void awaitStart(String container) throws IOException, InterruptedException {
        await(container, "[ -e /data/anvil.env ]");
    }

    /** Repeats a command until it succeeds. */
    private static void await(String container, String command) throws IOException, InterruptedException {
        String script = "for _ in $(seq %d); do %s && echo succeeded && break; sleep 1; done"
                .formatted(START_LIMIT.toSeconds(), command);
        assertThat(exec(container, script))
                .as(() -> command + ":\n" + logs(container))
                .contains("succeeded");
    }

    private static String exec(String container, String command) throws IOException, InterruptedException {
        return podman("exec", container, "sh", "-c", command);
    }

    private static String inContainer(String command) throws IOException, InterruptedException {
        return exec(CONTAINER, command);
    }

    private static String logs(String container) {
        try {
            return podman("logs", container);
        } catch (Exception e) {
            return "no logs: " + e;
        }
    }

    private static String podman(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("podman"));
        command.addAll(Arrays.asList(arguments));
        return Commands.run(command.toArray(String[]::new));
    }
}
