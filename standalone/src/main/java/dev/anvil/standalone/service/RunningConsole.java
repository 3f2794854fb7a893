package dev.anvil.standalone.service;

import dev.anvil.console.ConsoleApplication;
import dev.anvil.console.session.OneTimeSignInLink;
import dev.anvil.console.session.SessionKey;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.meter.ConsoleMetrics;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.UpSettings;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.springframework.context.ApplicationEvent;
import org.springframework.web.context.support.RequestHandledEvent;

/** The web console inside its own process: starts it, and checks that it answers. */
public final class RunningConsole implements AutoCloseable {
    private static final String BIND = "ANVIL_CONSOLE_BIND";
    private static final String PORT = "ANVIL_CONSOLE_PORT";

    /** The console refuses it without a session, before any page is loaded. */
    private static final byte[] PROBE = "HEAD / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private static final String SESSION_KEY = "ANVIL_CONSOLE_SESSION_KEY";

    private final RunningService service;
    private final LongAdder requests;
    private final HostPort address;
    private long requestsAtLastCheck;

    private RunningConsole(RunningService service, LongAdder requests, HostPort address) {
        this.address = address;
        this.service = service;
        this.requests = requests;
    }

    /**
     * Returns the variables that depend on the instance. The only secret is the key of the cookies.
     *
     * @param environment contains the settings of the user
     */
    public static Map<String, String> variables(UpSettings settings, Secrets secrets, Map<String, String> environment) {
        HostPort address = settings.console().orElseThrow();
        Map<String, String> variables = new HashMap<>(Map.of(
                BIND,
                address.host(),
                PORT,
                String.valueOf(address.port()),
                "ANVIL_CONSOLE_S3_ENDPOINT",
                settings.s3Url(),
                "ANVIL_CONSOLE_API_ENDPOINT",
                settings.apiUrl(),
                "REGION",
                settings.region().value()));
        if (environment.getOrDefault(SESSION_KEY, "").isEmpty()) {
            variables.put(
                    SESSION_KEY, HexFormat.of().formatHex(SessionKey.derivedFrom(ClusterSecret.of(secrets.cluster()))));
        }
        return variables;
    }

    /** @param links contains the link that will be printed */
    public static RunningConsole start(Map<String, String> variables, OneTimeSignInLink links) {
        LongAdder requests = new LongAdder();
        return new RunningConsole(
                RunningService.start("console", ConsoleApplication.class, variables, context -> {
                    RunningService.register(context, "signInLinks", OneTimeSignInLink.class, () -> links);
                    context.addApplicationListener((ApplicationEvent event) -> {
                        if (event instanceof RequestHandledEvent) {
                            requests.increment();
                        }
                    });
                }),
                requests,
                new HostPort(variables.getOrDefault(BIND, ""), Integer.parseInt(variables.getOrDefault(PORT, ""))));
    }

    /** Returns whether the console has completed a request since the last call, or else answers one in time. */
    public boolean isAnswering(Duration timeout) {
        long before = requestsAtLastCheck;
        requestsAtLastCheck = requests.sum();
        if (requestsAtLastCheck > before) {
            return true;
        }
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            socket.getOutputStream().write(PROBE);
            // A connection that is closed in favour of another one is an answer too.
            int _ = socket.getInputStream().read();
            return true;
        } catch (SocketTimeoutException | ConnectException _) {
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    /** Returns the line with which the console reports its metrics to the instance. */
    public String metrics() {
        return ConsoleMetrics.line(service.context().getBean(MemoryBudget.class), requests.sum());
    }

    @Override
    public void close() {
        service.close();
    }
}
