package dev.anvil.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.Document;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Level;
import dev.anvil.testkit.RunsIn;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Event;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;
import tools.jackson.databind.json.JsonMapper;

/** Each broker is defined by the command in the documentation, and receives all events in order through an outage. */
@RunsIn(Level.BROKERS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BrokersIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int KEYS = 5;
    private static final int VERSIONS = 6;

    private Path folder;
    private Instance instance;
    private S3Client s3;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        folder = temporary;
        new Tool(folder, Map.of())
                .run(
                        "bash",
                        "-c",
                        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=broker"
                                + " -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out cert.pem")
                .succeeded();
        Files.writeString(folder.resolve("broker.password"), TestBroker.PASSWORD);
        instance = Instance.up(
                folder.resolve("data"),
                Map.of("ANVIL_EVENTS_CA", folder + "/cert.pem", "ANVIL_ALLOWED_LOCAL_HOSTS", "127.0.0.1,localhost"));
        s3 = instance.client();
    }

    @AfterAll
    void stop() {
        s3.close();
        instance.close();
    }

    @Test
    void kafkaReceivesEvents() throws Exception {
        KafkaBroker broker = new KafkaBroker(folder);
        define("kafka", broker, command -> command.replace("/uploads", "/plain").replace("tls=true", "tls=false"));
        check("kafka", broker, "kafka/plain .*does not answer like Kafka", "plain");
    }

    @Test
    void natsReceivesEvents() throws Exception {
        assumeTrue(Tool.isInstalled("nats-server"), "nats-server is not installed");
        check("nats", new NatsBroker(folder), "nats/uploads .*no stream has confirmed");
    }

    @Test
    void rabbitMqReceivesEvents() throws Exception {
        assumeTrue(Tool.isInstalled("rabbitmq-server"), "rabbitmq-server is not installed");
        AmqpBroker broker = new AmqpBroker(folder);
        try (ChildProcess _ = broker.startPortMapper()) {
            check("amqp", broker, "amqp/uploads .*no queue receives");
        }
    }

    /** The bucket has the name of the type. Its further targets never work, and must not delay the one that does. */
    private void check(String type, TestBroker broker, String problemAtFirst, String... broken) throws Exception {
        define(type, broker, command -> command);
        define(
                type,
                broker,
                command -> command.replace("/uploads", "/misnamed").replace("127.0.0.1:1,127.0.0.1", "localhost"));
        subscribe(type, Stream.concat(Stream.of("uploads", "misnamed"), Stream.of(broken)));
        try (ChildProcess _ = broker.start()) {
            write(type, 0);
            awaitStatus(problemAtFirst);
            awaitStatus(type + "/misnamed .*(certificate is for none of|No name matching localhost)");
            broker.createDestination();
            awaitMessages(broker, VERSIONS);
        }
        write(type, VERSIONS);
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(metrics())
                        .containsPattern("anvil_events_lag_seconds\\{[^}]*\"" + type + "/uploads\"[^}]*} [1-9]"));
        try (ChildProcess _ = broker.start()) {
            awaitMessages(broker, 2 * VERSIONS);
            awaitStatus(type + "/uploads +1 +0 +0 s +0 +0\n");
        }
        assertThat(instance.log()).doesNotContain("quoted", "ProducerConfig");
    }

    private void define(String type, TestBroker broker, UnaryOperator<String> change) {
        String command = Document.read("docs/operations/notifications.md")
                .script("anvil admin settings set " + type)
                .replaceFirst("servers=\\S+", "servers=127.0.0.1:1,127.0.0.1:" + broker.port())
                .replace("broker.password", folder + "/broker.password");
        instance.anvil(change.apply(command)
                        .substring("anvil ".length())
                        .strip()
                        .split("[\\s\\\\]+", -1))
                .succeeded();
    }

    private void subscribe(String type, Stream<String> names) {
        List<QueueConfiguration> rules = names.map(name -> QueueConfiguration.builder()
                        .queueArn("arn:minio:sqs::" + name + ":" + type)
                        .events(Event.S3_OBJECT_CREATED)
                        .build())
                .toList();
        s3.createBucket(b -> b.bucket(type));
        s3.putBucketNotificationConfiguration(
                b -> b.bucket(type).notificationConfiguration(all -> all.queueConfigurations(rules)));
    }

    /** The size of a version is its number. */
    private void write(String bucket, int first) {
        for (int number = 0; number < KEYS * VERSIONS; number++) {
            String key = "key" + number / VERSIONS;
            s3.putObject(b -> b.bucket(bucket).key(key), RequestBody.fromBytes(new byte[first + number % VERSIONS]));
        }
    }

    private static void awaitMessages(TestBroker broker, int versions) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(2))
                .ignoreException(IOException.class)
                .untilAsserted(() -> {
                    Map<String, List<Integer>> sizes = broker.messages().stream()
                            .distinct()
                            .map(message ->
                                    JsonMapper.shared().readTree(message).at("/Records/0/s3/object"))
                            .collect(Collectors.groupingBy(
                                    object -> object.path("key").asString(),
                                    Collectors.mapping(
                                            object -> object.path("size").asInt(), Collectors.toList())));
                    assertThat(sizes.values())
                            .hasSize(KEYS)
                            .allMatch(IntStream.range(0, versions).boxed().toList()::equals);
                });
    }

    private void awaitStatus(String pattern) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(3))
                .untilAsserted(() -> assertThat(instance.anvil("admin", "events", "status")
                                .succeeded()
                                .output())
                        .containsPattern(pattern));
    }

    private String metrics() throws IOException {
        try (InputStream in = URI.create(instance.value("ANVIL_MANAGEMENT") + "/actuator/prometheus")
                .toURL()
                .openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
