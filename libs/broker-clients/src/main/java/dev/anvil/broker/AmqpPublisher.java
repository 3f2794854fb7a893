package dev.anvil.broker;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ListAddressResolver;
import com.rabbitmq.client.ResolvedInetAddress;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.hc.client5.http.DnsResolver;

/** Publishes persistent messages by AMQP 0-9-1, and waits until a queue has confirmed each of them. */
public final class AmqpPublisher implements Publisher {
    private static final int PERSISTENT = 2;
    private static final int MAX_RETURNED_BYTES = 1 << 20;
    private static final int TIMEOUT_MILLIS = (int) TIMEOUT.toMillis();

    private final String exchange;
    private final String routingKey;
    private final Connection connection;

    /** A channel serves one thread at a time, so there are as many as messages were published at the same time. */
    private final Queue<Channel> idle = new ConcurrentLinkedQueue<>();

    public AmqpPublisher(
            Broker broker,
            String virtualHost,
            String exchange,
            String routingKey,
            DnsResolver addresses,
            TrustedAuthorities authorities)
            throws IOException, TimeoutException {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setVirtualHost(virtualHost);
        factory.setConnectionTimeout(TIMEOUT_MILLIS);
        factory.setChannelRpcTimeout(TIMEOUT_MILLIS);
        factory.setMaxInboundMessageBodySize(MAX_RETURNED_BYTES);
        factory.setRequestedFrameMax(MAX_RETURNED_BYTES);
        factory.setAutomaticRecoveryEnabled(false);
        factory.setThreadFactory(Thread.ofPlatform().daemon().name("amqp").factory());
        if (broker.tls()) {
            factory.useSslProtocol(authorities.context());
            factory.enableHostnameVerification();
        }
        if (!broker.user().isEmpty()) {
            factory.setUsername(broker.user());
            factory.setPassword(broker.password());
        }
        List<Address> servers = broker.resolve(addresses).stream()
                .<Address>map(endpoint -> new ResolvedInetAddress(
                        endpoint.server().host(),
                        endpoint.address(),
                        endpoint.server().port()))
                .toList();
        this.exchange = exchange;
        this.routingKey = routingKey;
        this.connection = factory.newConnection(null, new ListAddressResolver(servers), "anvil");
    }

    @Override
    public void publish(Publisher.Message message) throws IOException, InterruptedException {
        Channel channel = idle.poll();
        if (channel == null) {
            channel = connection.openChannel().orElseThrow(() -> new IOException("the broker allows no more channels"));
            channel.confirmSelect();
        }
        // The broker also confirms a message that reaches no queue, but returns it first.
        AtomicBoolean returned = new AtomicBoolean();
        channel.clearReturnListeners();
        channel.addReturnListener(_ -> returned.set(true));
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .contentType("application/json")
                .deliveryMode(PERSISTENT)
                .messageId(message.id())
                .build();
        channel.basicPublish(exchange, routingKey, true, properties, message.body());
        try {
            if (!channel.waitForConfirms(TIMEOUT_MILLIS)) {
                throw new IOException("the broker did not store the message; its queue may be full");
            }
        } catch (TimeoutException e) {
            throw new IOException("the broker did not confirm the message within " + TIMEOUT.toSeconds() + " s", e);
        }
        if (returned.get()) {
            throw new IOException(
                    "no queue receives the routing key '" + routingKey + "' from the exchange '" + exchange + "'");
        }
        idle.add(channel);
    }

    @Override
    public void close() {
        connection.abort(TIMEOUT_MILLIS);
    }
}
