package dev.anvil.gateway.backend.sharedcache;

import com.github.benmanes.caffeine.cache.Ticker;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.protocol.CommandHandler;
import io.lettuce.core.protocol.ProtocolVersion;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection to Redis, which is established in the background. After a failure or timeout, all requests skip the
 * cache for {@link #RETRY_DELAY}, so a Redis that hangs delays only few requests, by {@link #COMMAND_TIMEOUT} each.
 */
final class RedisCacheConnection implements AutoCloseable {
    static final Duration COMMAND_TIMEOUT = Duration.ofMillis(100);
    /** Longer than for commands, because the first TLS handshake of a process is slow and no request waits for it. */
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(3);

    static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Logger LOG = LoggerFactory.getLogger(RedisCacheConnection.class);
    private static final String CERTIFICATE_HINT =
            " (check that the certificate of Redis is valid for this host and signed by a CA in "
                    + SharedCacheSettings.CA_SETTING + ")";
    private static final int MAX_QUEUED_COMMANDS = 1_000;

    private final RedisClient client;
    private final Ticker ticker;
    private final AtomicBoolean connecting = new AtomicBoolean();
    private volatile @Nullable StatefulRedisConnection<byte[], byte[]> connection;
    private volatile long skippedUntil;
    private volatile boolean failing;
    private volatile boolean closed;

    /** @param sslOptions the trusted authorities if the URI demands TLS */
    RedisCacheConnection(RedisURI uri, SslOptions sslOptions, Ticker ticker) {
        this.ticker = ticker;
        uri.setTimeout(HANDSHAKE_TIMEOUT);
        NettyCustomizer limit = new NettyCustomizer() {
            @Override
            public void afterChannelInitialized(Channel channel) {
                String decoder =
                        channel.pipeline().context(CommandHandler.class).name();
                channel.pipeline().addBefore(decoder, "limit", new RedisReplyLimiter());
            }
        };
        client = RedisClient.create(
                ClientResources.builder().nettyCustomizer(limit).build(), uri);
        client.setOptions(ClientOptions.builder()
                // With RESP3, a server can push messages, and move the client to another address.
                .protocolVersion(ProtocolVersion.RESP2)
                .maintNotificationsConfig(MaintNotificationsConfig.disabled())
                .autoReconnect(false)
                .sslOptions(sslOptions)
                .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
                .requestQueueSize(MAX_QUEUED_COMMANDS)
                .socketOptions(SocketOptions.builder()
                        .connectTimeout(Duration.ofSeconds(1))
                        .build())
                .build());
        skippedUntil = ticker.read();
        connect();
    }

    /** Returns null while the cache should be skipped. */
    @Nullable
    StatefulRedisConnection<byte[], byte[]> connection() {
        if (ticker.read() - skippedUntil < 0) {
            return null;
        }
        StatefulRedisConnection<byte[], byte[]> open = connection;
        if (open == null || !open.isOpen()) {
            connect();
            return null;
        }
        return open;
    }

    void failed(Exception failure) {
        skippedUntil = ticker.read() + RETRY_DELAY.toNanos();
        StatefulRedisConnection<byte[], byte[]> broken = connection;
        connection = null;
        if (broken != null) {
            broken.closeAsync();
        }
        if (!failing) {
            failing = true;
            LOG.warn("Shared cache unavailable; using the metadata service instead: {}", describe(failure));
        }
    }

    /** Includes the message of the root cause, because the outer exception only says that connecting failed. */
    private static String describe(Exception failure) {
        StringBuilder message = new StringBuilder(String.valueOf(failure.getMessage()));
        boolean tlsFailed = false;
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            tlsFailed |= cause instanceof SSLException;
            if (cause.getCause() == null) {
                message.append(": ").append(cause.getMessage());
            }
        }
        return message.append(tlsFailed ? CERTIFICATE_HINT : "").toString();
    }

    private void connect() {
        if (closed || !connecting.compareAndSet(false, true)) {
            return;
        }
        Thread.ofVirtual().name("shared-cache-connect").start(() -> {
            try {
                StatefulRedisConnection<byte[], byte[]> connected = client.connect(ByteArrayCodec.INSTANCE);
                connected.setTimeout(COMMAND_TIMEOUT);
                connection = connected;
                if (failing) {
                    LOG.info("Shared cache available again");
                    failing = false;
                }
            } catch (RuntimeException e) {
                failed(e);
            } finally {
                connecting.set(false);
            }
        });
    }

    @Override
    public void close() {
        closed = true;
        client.shutdown(Duration.ZERO, Duration.ofSeconds(1));
        var _ = client.getResources().shutdown(0, 1, TimeUnit.SECONDS);
    }
}
