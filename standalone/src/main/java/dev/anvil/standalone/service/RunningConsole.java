package dev.anvil.standalone.service;

import dev.anvil.console.ConsoleApplication;
import dev.anvil.console.limit.EvictingHttp11Protocol;
import dev.anvil.console.session.OneTimeSignInLink;
import dev.anvil.console.session.SessionKey;
import dev.anvil.datafolder.InstanceVariables;
import dev.anvil.runtime.credential.ClusterSecret;
import dev.anvil.runtime.http.SharedListener;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.standalone.meter.ConsoleMetrics;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.UpSettings;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.springframework.boot.tomcat.TomcatConnectorCustomizer;
import org.springframework.context.ApplicationEvent;
import org.springframework.web.context.support.RequestHandledEvent;

/** The web console inside its own process: starts it, and checks that it answers. */
public final class RunningConsole implements AutoCloseable {
    private static final String BIND = "server.address";
    private static final String PORT = "server.port";

    private static final String SESSION_KEY = "ANVIL_CONSOLE_SESSION_KEY";

    private final RunningService service;
    private final LongAdder requests;
    private final ConsoleLivenessCheck liveness;

    private RunningConsole(RunningService service, LongAdder requests, HostPort address) {
        this.liveness = new ConsoleLivenessCheck(address, requests::sum);
        this.service = service;
        this.requests = requests;
    }

    /**
     * Returns the properties that depend on the instance. The only secret is the key of the cookies.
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
                "anvil.console.s3-endpoint",
                settings.s3Url(),
                "anvil.console.api-endpoint",
                settings.apiUrl(),
                "anvil.console.region",
                settings.region().value()));
        variables.putAll(settings.https().variables(settings.folder()));
        variables.putAll(BrowserFilters.properties(settings));
        variables.put(InstanceVariables.PUBLIC_URL, settings.publicUrl().orElse(""));
        if (environment.getOrDefault(SESSION_KEY, "").isEmpty()) {
            variables.put(
                    "anvil.console.session-key",
                    HexFormat.of().formatHex(SessionKey.derivedFrom(ClusterSecret.of(secrets.cluster()))));
        }
        return variables;
    }

    /** @param link the link that the instance has printed */
    public static RunningConsole start(
            Map<String, String> environment,
            Map<String, String> variables,
            Optional<OneTimeSignInLink.Link> link,
            SharedListener listener) {
        OneTimeSignInLink links = new OneTimeSignInLink(link, InstantSource.system());
        TomcatConnectorCustomizer socket =
                connector -> ((EvictingHttp11Protocol) connector.getProtocolHandler()).useInheritedSocket(listener);
        LongAdder requests = new LongAdder();
        return new RunningConsole(
                RunningService.start("console", ConsoleApplication.class, environment, variables, context -> {
                    RunningService.register(context, "signInLinks", OneTimeSignInLink.class, () -> links);
                    RunningService.register(context, "inheritedSocket", TomcatConnectorCustomizer.class, () -> socket);
                    context.addApplicationListener((ApplicationEvent event) -> {
                        if (event instanceof RequestHandledEvent) {
                            requests.increment();
                        }
                    });
                }),
                requests,
                new HostPort(variables.getOrDefault(BIND, ""), Integer.parseInt(variables.getOrDefault(PORT, ""))));
    }

    /** See {@link ConsoleLivenessCheck#isAnswering}. */
    public boolean isAnswering(Duration timeout) {
        return liveness.isAnswering(timeout);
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
