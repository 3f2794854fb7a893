package dev.anvil.console.browser;

import dev.anvil.console.ConsoleApplication;
import dev.anvil.testkit.Checkout;
import dev.anvil.testkit.ChildProcess;
import dev.anvil.testkit.FreePorts;
import dev.anvil.testkit.Instance;
import dev.anvil.testkit.Tool;
import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A console in a process of its own, with the smallest heap that it accepts. */
record SmallConsole(ChildProcess child, int port) implements AutoCloseable {
    static SmallConsole start(Instance instance) {
        int port = FreePorts.one();
        Map<String, String> settings = Map.of(
                "ANVIL_CONSOLE_BIND", "127.0.0.1",
                "ANVIL_CONSOLE_PORT", String.valueOf(port),
                "ANVIL_CONSOLE_S3_ENDPOINT", instance.value("ANVIL_S3_ENDPOINT"),
                "ANVIL_CONSOLE_API_ENDPOINT", instance.value("ANVIL_ENDPOINT"),
                "ANVIL_CLUSTER_SECRET", instance.value("ANVIL_CLUSTER_SECRET"));
        ChildProcess child = new Tool(Checkout.root(), settings)
                .start(List.of(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-Xmx128m",
                        "-cp",
                        classPath(),
                        ConsoleApplication.class.getName()));
        child.awaitOutput("Started ConsoleApplication");
        return new SmallConsole(child, port);
    }

    /** Returns the class path without Spring Security, which would configure itself in the console. */
    private static String classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !Path.of(entry).getFileName().toString().contains("security"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    String host() {
        return "127.0.0.1";
    }

    String address() {
        return host() + ":" + port;
    }

    String url() {
        return "http://" + address();
    }

    boolean isRunning() {
        return child.process().isAlive();
    }

    @Override
    public void close() {
        child.close();
    }
}
