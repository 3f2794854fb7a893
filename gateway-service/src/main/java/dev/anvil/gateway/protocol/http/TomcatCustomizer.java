package dev.anvil.gateway.protocol.http;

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
import org.apache.coyote.AbstractProtocol;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.core.Ordered;
import org.springframework.stereotype.Component;

/**
 * Configures Tomcat for S3: keys are passed on unchanged, errors are sent before the body is read, and buffers are
 * large.
 */
@Component
final class TomcatCustomizer implements WebServerFactoryCustomizer<TomcatServletWebServerFactory>, Ordered {
    private static final String PASS_THROUGH = "passthrough";
    private static final String RELAXED_CHARACTERS = "\"<>[\\]^`{|}";
    static final int BUFFER_BYTES = 256 * 1024;

    private static final int MAX_HEADER_BYTES = 32 * 1024;

    /** Responses return the stored headers of an upload and add their own. */
    static final int MAX_RESPONSE_HEADER_BYTES = 2 * MAX_HEADER_BYTES;

    private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(75);

    private final InetAddress address;
    private final int port;
    private final ClientConnectionSettings connectionSettings;
    private final SslBundles bundles;
    private final LoopbackConnector loopbackConnector;
    private final List<Connector> connectors = new CopyOnWriteArrayList<>();

    TomcatCustomizer(
            ListenAddresses addresses,
            HttpSettings settings,
            ClientConnectionSettings connectionSettings,
            SslBundles bundles,
            LoopbackConnector loopbackConnector,
            MemoryBudget memory) {
        this.address = addresses.s3();
        this.port = settings.s3Listen().port();
        this.connectionSettings = connectionSettings;
        this.bundles = bundles;
        this.loopbackConnector = loopbackConnector;
        int maxConnections = ports(bundles) * connectionSettings.maxConnections();
        memory.open("connections", MemoryArea.HEAP, maxConnections * ConcurrencyLimits.CONNECTION_HEAP_BYTES)
                .countOutside(() -> openConnections() * ConcurrencyLimits.CONNECTION_HEAP_BYTES);
        MemoryAccount buffers = memory.open(
                "connection-buffers", MemoryArea.DIRECT, maxConnections * ConcurrencyLimits.CONNECTION_DIRECT_BYTES);
        buffers.countOutside(() -> openConnections() * ConcurrencyLimits.CONNECTION_DIRECT_BYTES);
        buffers.whenIdle(this::emptyPools);
    }

    private void emptyPools() {
        for (Connector connector : connectors) {
            if (connector.getProtocolHandler() instanceof S3Http11Protocol protocol) {
                protocol.emptyPools();
            }
        }
    }

    /** With TLS, the shared port needs a port without TLS for its requests. */
    static int ports(SslBundles bundles) {
        return bundles.getBundleNames().contains(PublicTlsBundleName.BUNDLE) ? 2 : 1;
    }

    private long openConnections() {
        return connectors.stream()
                .map(Connector::getProtocolHandler)
                .mapToLong(protocol -> protocol instanceof AbstractProtocol<?> http ? http.getConnectionCount() : 0)
                .sum();
    }

    @Override
    public void customize(TomcatServletWebServerFactory factory) {
        factory.setAddress(address);
        factory.setPort(port);
        factory.setProtocol(S3Http11Protocol.class.getName());
        factory.setRegisterDefaultServlet(false);
        factory.addConnectorCustomizers(this::configure);
        factory.addContextValves(new TomcatInternalsValve());
        factory.addContextCustomizers(context -> {
            if (context.getParent() instanceof StandardHost host) {
                host.setErrorReportValveClass(TomcatErrorReport.class.getName());
            }
        });
        if (ports(bundles) > 1) {
            factory.setSslBundles(bundles);
            factory.setSsl(Ssl.forBundle(PublicTlsBundleName.BUNDLE));
            Connector connector = loopbackConnector.create();
            configure(connector);
            factory.addAdditionalConnectors(connector);
        }
    }

    private void configure(Connector connector) {
        connectors.add(connector);
        connector.setEncodedSolidusHandling(PASS_THROUGH);
        connector.setEncodedReverseSolidusHandling(PASS_THROUGH);
        connector.setAllowBackslash(true);
        set(connector, "relaxedPathChars", RELAXED_CHARACTERS);
        set(connector, "relaxedQueryChars", RELAXED_CHARACTERS);
        set(connector, "socket.appReadBufSize", String.valueOf(BUFFER_BYTES));
        set(connector, "socket.appWriteBufSize", String.valueOf(BUFFER_BYTES));
        set(connector, "socket.directBuffer", "true");
        int maxConnections = connectionSettings.maxConnections() + S3Http11Protocol.SPARE_CONNECTIONS;
        set(connector, "maxConnections", String.valueOf(maxConnections));
        set(connector, "acceptCount", String.valueOf(ClientConnectionSettings.ACCEPT_QUEUE));
        set(connector, "maxHttpRequestHeaderSize", String.valueOf(MAX_HEADER_BYTES));
        set(connector, "maxHttpResponseHeaderSize", String.valueOf(MAX_RESPONSE_HEADER_BYTES));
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
