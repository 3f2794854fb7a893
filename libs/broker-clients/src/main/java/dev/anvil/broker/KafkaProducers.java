package dev.anvil.broker;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.Map;
import javax.security.auth.Subject;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.HostResolver;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.internals.ProducerInterceptors;
import org.apache.kafka.clients.producer.internals.ProducerMetadata;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.internals.ClusterResourceListeners;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ConnectionMode;
import org.apache.kafka.common.network.SaslChannelBuilder;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.network.TransportLayer;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.authenticator.SaslClientAuthenticator;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.springframework.aop.support.AopUtils;

/**
 * Creates producers that resolve every broker with a given resolver, and limit the size of its answers. Kafka has no
 * options for either (<a href="https://issues.apache.org/jira/browse/KAFKA-4090">KAFKA-4090</a>), so this class
 * assembles the network client as the producer would, and passes it to a constructor that is not public.
 */
final class KafkaProducers {
    /** The largest answer describes the topic, with about 50 bytes for each partition. */
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private KafkaProducers() {}

    @SuppressWarnings("unchecked") // The configuration names the serializers.
    static KafkaProducer<String, String> create(ProducerConfig config, HostResolver names) throws IOException {
        LogContext log = new LogContext();
        ApiVersions versions = new ApiVersions();
        ProducerMetadata metadata = new ProducerMetadata(
                config.getLong(ProducerConfig.RETRY_BACKOFF_MS_CONFIG),
                config.getLong(ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG),
                config.getLong(ProducerConfig.METADATA_MAX_AGE_CONFIG),
                config.getLong(ProducerConfig.METADATA_MAX_IDLE_CONFIG),
                log,
                new ClusterResourceListeners());
        metadata.bootstrap(ClientUtils.parseAndValidateAddresses(
                config.getList(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG),
                config.getString(ProducerConfig.CLIENT_DNS_LOOKUP_CONFIG)));
        KafkaClient client = client(config, metadata, versions, names, log);
        try {
            Constructor<?> constructor = KafkaProducer.class.getDeclaredConstructor(
                    ProducerConfig.class,
                    Serializer.class,
                    Serializer.class,
                    ProducerMetadata.class,
                    KafkaClient.class,
                    ProducerInterceptors.class,
                    ApiVersions.class,
                    Time.class);
            constructor.setAccessible(true);
            return (KafkaProducer<String, String>)
                    constructor.newInstance(config, null, null, metadata, client, null, versions, Time.SYSTEM);
        } catch (ReflectiveOperationException e) {
            client.close();
            throw new IOException("the client of Kafka cannot be created", e);
        }
    }

    private static KafkaClient client(
            ProducerConfig config,
            ProducerMetadata metadata,
            ApiVersions versions,
            HostResolver names,
            LogContext log) {
        Selector selector = new Selector(
                MAX_RESPONSE_BYTES,
                config.getLong(ProducerConfig.CONNECTIONS_MAX_IDLE_MS_CONFIG),
                new Metrics(),
                Time.SYSTEM,
                "producer",
                Map.of(),
                false,
                channels(config, log),
                log);
        return new NetworkClient(
                null,
                metadata,
                selector,
                config.getString(ProducerConfig.CLIENT_ID_CONFIG),
                config.getInt(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION),
                config.getLong(ProducerConfig.RECONNECT_BACKOFF_MS_CONFIG),
                config.getLong(ProducerConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG),
                config.getInt(ProducerConfig.SEND_BUFFER_CONFIG),
                config.getInt(ProducerConfig.RECEIVE_BUFFER_CONFIG),
                config.getInt(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG),
                config.getLong(ProducerConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG),
                config.getLong(ProducerConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG),
                Time.SYSTEM,
                true,
                versions,
                null,
                log,
                names,
                null,
                Long.MAX_VALUE,
                // After a failure the gateway creates a new producer, which begins with the configured servers.
                MetadataRecoveryStrategy.NONE,
                BootstrapConfiguration.DISABLED,
                false);
    }

    /** The limit of the selector does not apply during authentication. */
    private static ChannelBuilder channels(ProducerConfig config, LogContext log) {
        if (config.getPassword(SaslConfigs.SASL_JAAS_CONFIG) == null) {
            return ClientUtils.createChannelBuilder(config, Time.SYSTEM, log);
        }
        String mechanism = config.getString(SaslConfigs.SASL_MECHANISM);
        var logins = Map.of(mechanism, JaasContext.loadClientContext(config.values()));
        var protocol = SecurityProtocol.forName(config.getString(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG));
        ChannelBuilder channels =
                new SaslChannelBuilder(
                        ConnectionMode.CLIENT,
                        logins,
                        protocol,
                        null,
                        false,
                        mechanism,
                        null,
                        null,
                        null,
                        Time.SYSTEM,
                        log,
                        null) {
                    @Override
                    protected SaslClientAuthenticator buildClientAuthenticator(
                            Map<String, ?> options,
                            AuthenticateCallbackHandler callbacks,
                            String id,
                            String host,
                            String principal,
                            TransportLayer transport,
                            Subject subject) {
                        return super.buildClientAuthenticator(
                                options, callbacks, id, host, principal, limited(transport), subject);
                    }
                };
        channels.configure(config.values());
        return channels;
    }

    /** The authenticator reads the size of each answer into a buffer of four bytes, and then allocates that much. */
    private static TransportLayer limited(TransportLayer transport) {
        InvocationHandler check = (_, method, arguments) -> {
            Object result = AopUtils.invokeJoinpointUsingReflection(transport, method, arguments);
            if (method.getName().equals("read")
                    && arguments[0] instanceof ByteBuffer size
                    && size.capacity() == Integer.BYTES
                    && size.getInt(0) > MAX_RESPONSE_BYTES) {
                throw new IOException("the answer of the broker is longer than " + MAX_RESPONSE_BYTES + " bytes");
            }
            return result;
        };
        return (TransportLayer) Proxy.newProxyInstance(
                TransportLayer.class.getClassLoader(), new Class<?>[] {TransportLayer.class}, check);
    }
}
