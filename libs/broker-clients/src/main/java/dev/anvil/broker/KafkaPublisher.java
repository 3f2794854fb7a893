package dev.anvil.broker;

import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.setting.HostPort;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.X509TrustManager;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** Publishes to Kafka. The events of an object have the same key, and therefore the same partition. */
public final class KafkaPublisher implements Publisher {
    private static final int BUFFER_BYTES = 2 << 20;
    private static final int PROBE_TIMEOUT_MILLIS = 3_000;
    private static final int MAX_PROBE_RESPONSE_BYTES = 1 << 16;

    /** The request ApiVersions in version 0, which every broker answers before authentication. */
    private static final String PROBE = "0000000a" + "0012" + "0000" + "00000001" + "0000";

    private final KafkaProducer<String, String> producer;
    private final String topic;

    /** The client reports only a timeout if the name of a broker is refused or does not exist. */
    private volatile @Nullable UnknownHostException unusableBroker;

    public KafkaPublisher(
            String clientId,
            Broker broker,
            String topic,
            String mechanism,
            DnsResolver addresses,
            TrustedAuthorities authorities)
            throws IOException, GeneralSecurityException {
        int timeout = (int) TIMEOUT.toMillis();
        Map<String, Object> options = new HashMap<>();
        options.put(
                ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                findServer(broker, addresses, authorities).toString());
        options.put(ProducerConfig.CLIENT_ID_CONFIG, clientId);
        options.put(ProducerConfig.ACKS_CONFIG, "all");
        options.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        options.put(ProducerConfig.BUFFER_MEMORY_CONFIG, BUFFER_BYTES);
        options.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, timeout);
        options.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, timeout);
        options.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, timeout);
        // The client would compress its own metrics, with libraries that Anvil does not contain.
        options.put(ProducerConfig.ENABLE_METRICS_PUSH_CONFIG, false);
        String protocol = broker.tls() ? "SSL" : "PLAINTEXT";
        if (broker.tls()) {
            options.put(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, "PEM");
            options.put(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG, pem(authorities));
        }
        if (!broker.user().isEmpty()) {
            protocol = "SASL_" + protocol;
            Class<?> login = mechanism.equals("PLAIN") ? PlainLoginModule.class : ScramLoginModule.class;
            options.put(SaslConfigs.SASL_MECHANISM, mechanism);
            options.put(
                    SaslConfigs.SASL_JAAS_CONFIG,
                    "%s required username=%s password=%s;"
                            .formatted(login.getName(), quote(broker.user()), quote(broker.password())));
        }
        options.put(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, protocol);
        options.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
        options.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
        this.topic = topic;
        this.producer = KafkaProducers.create(new ProducerConfig(options), host -> {
            try {
                return addresses.resolve(host);
            } catch (UnknownHostException e) {
                unusableBroker = e;
                throw e;
            }
        });
    }

    /** Returns a server that speaks Kafka's protocol. For any other, the client would report only a timeout. */
    private static HostPort findServer(Broker broker, DnsResolver addresses, TrustedAuthorities authorities)
            throws IOException {
        List<String> problems = new ArrayList<>();
        for (Broker.Endpoint endpoint : broker.resolve(addresses)) {
            HostPort server = endpoint.server();
            try (Socket plain = new Socket()) {
                plain.connect(new InetSocketAddress(endpoint.address(), server.port()), PROBE_TIMEOUT_MILLIS);
                plain.setSoTimeout(PROBE_TIMEOUT_MILLIS);
                Socket socket = broker.tls()
                        ? authorities
                                .context()
                                .getSocketFactory()
                                .createSocket(plain, server.host(), server.port(), true)
                        : plain;
                socket.getOutputStream().write(HexFormat.of().parseHex(PROBE));
                int size = new DataInputStream(socket.getInputStream()).readInt();
                if (size > 0 && size <= MAX_PROBE_RESPONSE_BYTES) {
                    return server;
                }
                problems.add(server + " does not answer like Kafka: check the port and the field tls");
            } catch (IOException e) {
                problems.add(server + ": " + FailureMessage.of(e));
            }
        }
        throw new IOException(String.join("; ", problems));
    }

    private static String pem(TrustedAuthorities authorities) throws GeneralSecurityException {
        StringBuilder pem = new StringBuilder();
        for (X509Certificate authority : ((X509TrustManager) authorities.trustManagers()[0]).getAcceptedIssuers()) {
            pem.append("-----BEGIN CERTIFICATE-----\n")
                    .append(Base64.getEncoder().encodeToString(authority.getEncoded()))
                    .append("\n-----END CERTIFICATE-----\n");
        }
        return pem.toString();
    }

    private static String quote(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    @Override
    public void publish(Publisher.Message message) throws IOException, InterruptedException {
        try {
            producer.send(new ProducerRecord<>(topic, message.key(), message.json()))
                    .get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            if (cause instanceof RecordTooLargeException || cause instanceof InvalidRecordException) {
                throw new Publisher.RefusedException(String.valueOf(cause.getMessage()));
            }
            if (cause instanceof TimeoutException && unusableBroker != null) {
                throw new IOException("the cluster advertises a broker that cannot be used", unusableBroker);
            }
            throw new IOException(cause);
        }
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
