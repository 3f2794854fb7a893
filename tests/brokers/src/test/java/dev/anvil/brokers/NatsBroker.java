package dev.anvil.brokers;

import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Tool;
import io.nats.client.Connection;
import io.nats.client.JetStreamManagement;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.api.StreamConfiguration;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

@SuppressWarnings("try") // Closing a connection can be interrupted.
record NatsBroker(Path folder, int port) implements TestBroker {
    private static final String STREAM = "uploads";

    NatsBroker(Path folder) {
        this(folder, FreePorts.one());
    }

    @Override
    public ChildProcess start() {
        ChildProcess broker = new Tool(folder, Map.of())
                .start(List.of(
                        "nats-server",
                        "--addr=127.0.0.1",
                        "--port=" + port,
                        "--jetstream",
                        "--store_dir=nats",
                        "--user=" + USER,
                        "--pass=" + PASSWORD,
                        "--tls",
                        "--tlscert=cert.pem",
                        "--tlskey=key.pem"));
        broker.awaitOutput("Server is ready");
        return broker;
    }

    @Override
    public void createDestination() throws Exception {
        try (Connection connection = connect()) {
            connection
                    .jetStreamManagement()
                    .addStream(StreamConfiguration.builder()
                            .name(STREAM)
                            .subjects("anvil.uploads")
                            .build());
        }
    }

    @Override
    public List<String> messages() throws Exception {
        try (Connection connection = connect()) {
            JetStreamManagement streams = connection.jetStreamManagement();
            long last = streams.getStreamInfo(STREAM).getStreamState().getLastSequence();
            List<String> messages = new ArrayList<>();
            for (long number = 1; number <= last; number++) {
                messages.add(new String(
                        Objects.requireNonNull(
                                streams.getMessage(STREAM, number).getData()),
                        StandardCharsets.UTF_8));
            }
            return messages;
        }
    }

    private Connection connect() throws Exception {
        return Nats.connect(Options.builder()
                .server("nats://127.0.0.1:" + port)
                .opentls()
                .connectionTimeout(Duration.ofSeconds(30))
                .userInfo(USER, PASSWORD)
                .build());
    }
}
