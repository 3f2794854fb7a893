package dev.anvil.brokers;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.GetResponse;
import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Tool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** RabbitMQ, with all of its files in the folder. */
record AmqpBroker(Path folder, int port) implements TestBroker {
    private static final String QUEUE = "uploads";

    AmqpBroker(Path folder) {
        this(folder, FreePorts.consecutive(4));
    }

    @Override
    public ChildProcess start() throws IOException {
        Files.writeString(folder.resolve("rabbitmq.config"), """
                [{rabbit, [
                  {ssl_listeners, [{"127.0.0.1", %1$d}]}, {tcp_listeners, [{"127.0.0.1", %2$d}]},
                  {ssl_options, [{certfile, "%3$s/cert.pem"}, {keyfile, "%3$s/key.pem"}]},
                  {default_user, <<"%4$s">>}, {default_pass, <<%5$s>>}]}].
                """.formatted(
                        port, port + 1, folder, USER, JsonMapper.shared().writeValueAsString(PASSWORD)));
        ChildProcess broker = tool().start(List.of("rabbitmq-server"));
        broker.awaitOutput("Server startup complete");
        return broker;
    }

    /** Erlang would otherwise start its port mapper as a daemon, which would outlive the test. */
    ChildProcess startPortMapper() {
        ChildProcess mapper = tool().start(List.of("epmd", "-d", "-d"));
        mapper.awaitOutput("entering the main");
        return mapper;
    }

    private Tool tool() {
        return new Tool(
                folder,
                Map.ofEntries(
                        Map.entry("HOME", folder.toString()),
                        Map.entry("ERL_EPMD_ADDRESS", "127.0.0.1"),
                        Map.entry("ERL_EPMD_PORT", String.valueOf(port + 2)),
                        Map.entry("ERL_FLAGS", "+sbwt none -kernel inet_dist_use_interface {127,0,0,1}"),
                        Map.entry("RABBITMQ_DIST_PORT", String.valueOf(port + 3)),
                        Map.entry("RABBITMQ_NODENAME", "rabbit@localhost"),
                        Map.entry("RABBITMQ_CONFIG_FILE", folder + "/rabbitmq.config"),
                        Map.entry("RABBITMQ_ENABLED_PLUGINS_FILE", folder + "/plugins"),
                        Map.entry("RABBITMQ_MNESIA_BASE", folder + "/rabbitmq"),
                        Map.entry("RABBITMQ_LOG_BASE", folder.toString()),
                        Map.entry("RABBITMQ_LOGS", "-")));
    }

    @Override
    public void createDestination() throws Exception {
        try (Connection connection = connect()) {
            connection.createChannel().queueDeclare(QUEUE, true, false, false, Map.of());
        }
    }

    /** The messages are not acknowledged, so they return to their places in the queue. */
    @Override
    public List<String> messages() throws Exception {
        try (Connection connection = connect();
                Channel channel = connection.createChannel()) {
            List<String> messages = new ArrayList<>();
            GetResponse message;
            while ((message = channel.basicGet(QUEUE, false)) != null) {
                messages.add(new String(message.getBody(), StandardCharsets.UTF_8));
            }
            return messages;
        }
    }

    private Connection connect() throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setHost("127.0.0.1");
        factory.setPort(port + 1);
        factory.setUsername(USER);
        factory.setPassword(PASSWORD);
        return factory.newConnection();
    }
}
