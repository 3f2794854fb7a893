package dev.anvil.brokers;

import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Kafka's broker, from the class path of the tests. */
record KafkaBroker(Path folder, int port) implements TestBroker {
    private static final String TOPIC = "uploads";
    private static final int PARTITIONS = 3;

    KafkaBroker(Path folder) {
        this(folder, FreePorts.consecutive(3));
    }

    @Override
    public ChildProcess start() throws IOException {
        Files.writeString(
                folder.resolve("kafka.pem"),
                Files.readString(folder.resolve("key.pem")) + Files.readString(folder.resolve("cert.pem")));
        Files.writeString(folder.resolve("logback.xml"), """
                <configuration>
                  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
                    <encoder><pattern>%msg%n</pattern></encoder>
                  </appender>
                  <root level="info"><appender-ref ref="out"/></root>
                </configuration>""");
        Files.writeString(folder.resolve("kafka.properties"), """
                process.roles=broker,controller
                node.id=1
                listeners=SASL_SSL://127.0.0.1:%1$d,PLAINTEXT://127.0.0.1:%2$d,CONTROLLER://127.0.0.1:%3$d
                listener.security.protocol.map=SASL_SSL:SASL_SSL,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
                controller.listener.names=CONTROLLER
                controller.quorum.voters=1@127.0.0.1:%3$d
                log.dirs=kafka
                log.cleaner.dedupe.buffer.size=2097152
                auto.create.topics.enable=false
                ssl.keystore.type=PEM
                ssl.keystore.location=kafka.pem
                sasl.enabled.mechanisms=SCRAM-SHA-512
                listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=%4$s required;
                """.formatted(
                        port, port + 1, port + 2, ScramLoginModule.class.getName()));
        Tool tool = new Tool(folder, Map.of("CLASSPATH", System.getProperty("java.class.path")));
        if (!Files.exists(folder.resolve("kafka"))) {
            tool.run(java(
                            "kafka.tools.StorageTool",
                            "format",
                            "-t",
                            "YW52aWwtdGVzdC1rYWZrYQ",
                            "-c",
                            "kafka.properties"))
                    .succeeded();
        }
        ChildProcess broker = tool.start(java("kafka.Kafka", "kafka.properties"));
        broker.awaitOutput("Kafka Server started");
        return broker;
    }

    private static List<String> java(String... arguments) {
        return Stream.concat(
                        Stream.of(
                                System.getProperty("java.home") + "/bin/java",
                                "-Xmx512m",
                                "-XX:TieredStopAtLevel=1",
                                "-Dlogback.configurationFile=logback.xml"),
                        Stream.of(arguments))
                .toList();
    }

    @Override
    public void createDestination() throws Exception {
        try (Admin admin = Admin.create(options())) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1)))
                    .all()
                    .get();
            ScramCredentialInfo mechanism = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4_096);
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(USER, mechanism, PASSWORD)))
                    .all()
                    .get();
        }
    }

    @Override
    public List<String> messages() {
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(number -> new TopicPartition(TOPIC, number))
                .toList();
        try (var consumer = new KafkaConsumer<>(options(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            long stored = consumer.endOffsets(partitions).values().stream().reduce(0L, Long::sum);
            List<String> messages = new ArrayList<>();
            while (messages.size() < stored) {
                consumer.poll(Duration.ofSeconds(1)).forEach(message -> messages.add(message.value()));
            }
            return messages;
        }
    }

    private Map<String, Object> options() {
        return Map.of("bootstrap.servers", "127.0.0.1:" + (port + 1), "enable.metrics.push", false);
    }
}
