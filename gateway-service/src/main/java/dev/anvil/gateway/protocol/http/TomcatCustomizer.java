package dev.anvil.gateway.protocol.http;

import dev.anvil.gateway.security.admission.ClientMemory;
import dev.anvil.runtime.memory.MemoryAccount;
import dev.anvil.runtime.memory.MemoryArea;
import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.tls.PublicTlsBundleName;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.core.StandardHost;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.core.Ordered;
import org.springframework.stereotype.Component;

/**
 * Configures Tomcat for S3: keys are passed on unchanged, and errors are sent before the body is read.
 */
@Component
final class TomcatCustomizer implements WebServerFactoryCustomizer<TomcatServletWebServerFactory>, Ordered {
    private static final String PASS_THROUGH = "passthrough";
    private static final String RELAXED_CHARACTERS = "\"<>[\\]^`{|}";

    private static final int MAX_HEADER_BYTES = 32 * 1024;

    /** Responses return the stored headers of an upload and add their own. */
    static final int MAX_RESPONSE_HEADER_BYTES = 2 * MAX_HEADER_BYTES;

    private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(75);

    private final InetAddress address;
    private final int port;
    private final ClientConnectionSettings connectionSettings;
    private final ConcurrencyLimits limits;
    private final ClientMemory memory;
    private final SslBundles bundles;
    private final LoopbackConnector loopbackConnector;
    private final List<Connector> connectors = new CopyOnWriteArrayList<>();

    TomcatCustomizer(
            ListenAddresses addresses,
            HttpSettings settings,
            ClientConnectionSettings connectionSettings,
            SslBundles bundles,
            LoopbackConnector loopbackConnector,
            ConcurrencyLimits limits,
            ClientMemory memory,
            MemoryBudget budget) {
        this.address = addresses.s3();
        this.port = settings.s3Listen().port();
        this.connectionSettings = connectionSettings;
        this.bundles = bundles;
        this.loopbackConnector = loopbackConnector;
        this.limits = limits;
        this.memory = memory;
        MemoryAccount account = budget.open("requests", MemoryArea.HEAP, memory.totalBytes());
        account.countOutside(memory::usedBytes);
        account.whenIdle(this::emptyPools);
    }

    private void emptyPools() {
        for (Connector connector : connectors) {
            if (connector.getProtocolHandler() instanceof S3Http11Protocol protocol) {
                protocol.emptyPools();
            }
        }
    }

    static boolean usesTls(SslBundles bundles) {
        return bundles.getBundleNames().contains(PublicTlsBundleName.BUNDLE);
    }

    @Override
    public void customize(TomcatServletWebServerFactory factory) {
        factory.setAddress(address);
        factory.setPort(port);
        factory.setProtocol(S3Http11Protocol.class.getName());
        factory.setRegisterDefaultServlet(false);
        factory.addConnectorCustomizers(connector -> configure(connector, limits.connections(), 1));
        factory.addContextValves(new TomcatInternalsValve());
        factory.addContextCustomizers(context -> {
            if (context.getParent() instanceof StandardHost host) {
                host.setErrorReportValveClass(TomcatErrorReport.class.getName());
            }
        });
        if (usesTls(bundles)) {
            factory.setSslBundles(bundles);
            factory.setSsl(Ssl.forBundle(PublicTlsBundleName.BUNDLE));
        }
        Connector loopback = loopbackConnector.create(usesTls(bundles));
        configure(loopback, limits.relayed(), limits.relayWeight());
        factory.addAdditionalConnectors(loopback);
    }

    private void configure(Connector connector, int connections, int weight) {
        ((S3Http11Protocol) connector.getProtocolHandler()).chargeTo(memory, weight);
        connectors.add(connector);
        connector.setEncodedSolidusHandling(PASS_THROUGH);
        connector.setEncodedReverseSolidusHandling(PASS_THROUGH);
        connector.setAllowBackslash(true);
        set(connector, "relaxedPathChars", RELAXED_CHARACTERS);
        set(connector, "relaxedQueryChars", RELAXED_CHARACTERS);
        int maxConnections = connections + S3Http11Protocol.SPARE_CONNECTIONS;
        set(connector, "maxConnections", String.valueOf(maxConnections));
        set(connector, "acceptCount", String.valueOf(ClientConnectionSettings.ACCEPT_QUEUE));
        set(connector, "maxHttpRequestHeaderSize", String.valueOf(MAX_HEADER_BYTES));
        // Only for the output buffer that S3HttpOutputBuffer replaces.
        set(connector, "maxHttpResponseHeaderSize", "1");
        set(connector, "continueResponseTiming", "onRead");
        set(connector, "maxSwallowSize", String.valueOf(GatewayServlet.MAX_SWALLOWED_BYTES));
        set(connector, "keepAliveTimeout", String.valueOf(KEEP_ALIVE_TIMEOUT.toMillis()));
        set(
                connector,
                "connectionTimeout",
                String.valueOf(connectionSettings.timeout().toMillis()));
        connector.setEnableLookups(false);
        connector.setXpoweredBy(false);
    }

    private static void set(Connector connector, String name, String value) {
        if (!connector.setProperty(name, value)) {
            throw new IllegalStateException("this version of Tomcat does not support the setting " + name);
        }
    }

    /** Runs after Boot's own customizers, since server.port is not used. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }
}
