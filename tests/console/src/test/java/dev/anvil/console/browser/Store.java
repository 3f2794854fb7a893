package dev.anvil.console.browser;

import dev.anvil.client.GatewayConnection;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Instance;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An instance with the console. */
record Store(Instance instance) implements AutoCloseable {
    private static final Pattern LINK = Pattern.compile("http://\\S+/sign-in/link\\S+");

    /** @param settings environment variables */
    static Store start(Path data, int drives, Map<String, String> settings) {
        return new Store(Instance.up(
                        data,
                        settings,
                        "--drives",
                        Integer.toString(drives),
                        "--console",
                        "127.0.0.1:" + FreePorts.one())
                .awaitConsole());
    }

    String value(String name) {
        return instance.value(name);
    }

    String console() {
        return value("ANVIL_CONSOLE");
    }

    /** Returns the link that the start has printed. */
    String link() {
        Matcher link = LINK.matcher(instance.output());
        if (!link.find()) {
            throw new AssertionError("no link in:\n" + instance.output());
        }
        return link.group();
    }

    GatewayConnection api() {
        URI api = instance.apiEndpoint();
        return new GatewayConnection(
                api.getHost(), api.getPort(), false, value("AWS_ACCESS_KEY_ID"), value("AWS_SECRET_ACCESS_KEY"));
    }

    @Override
    public void close() {
        instance.close();
    }
}
