package dev.anvil.gateway.background.replication;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.anvil.catalogue.bucket.ReplicationTarget;
import dev.anvil.gateway.backend.outbound.OutboundHttpClient;
import dev.anvil.runtime.s3.S3DocumentLimit;
import dev.anvil.runtime.tls.TrustedAuthorities;
import java.time.Duration;
import org.apache.hc.client5.http.DnsResolver;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** S3 clients of other stores, which share their connections. Nothing is created before the first use. */
final class TargetClients implements AutoCloseable {
    private static final int MAX_CONNECTIONS = ReplicationSettings.MAX_CONCURRENCY * ReplicationPermits.MAX_BUSY_STORES;
    private static final int MAX_CLIENTS = 1_000;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(60);

    private final Cache<ReplicationTarget, S3Client> clients =
            Caffeine.newBuilder().maximumSize(MAX_CLIENTS).build();
    private final TrustedAuthorities authorities;
    private final DnsResolver names;
    private @Nullable SdkHttpClient http;

    TargetClients(TrustedAuthorities authorities, DnsResolver names) {
        this.authorities = authorities;
        this.names = names;
    }

    /** Returns a client for requests that are not part of S3, which the caller closes. */
    OutboundHttpClient newHttpClient(Duration timeout) {
        return new OutboundHttpClient(authorities, names, timeout);
    }

    S3Client clientOf(ReplicationTarget target) {
        return clients.get(target, this::open);
    }

    private S3Client open(ReplicationTarget target) {
        return S3Client.builder()
                .endpointOverride(target.endpoint())
                .region(Region.of(target.region()))
                .forcePathStyle(true)
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(target.accessKey(), target.secretKey())))
                // The checksums of the originals are sent.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                // The queue repeats failed versions.
                .overrideConfiguration(settings -> settings.retryStrategy(AwsRetryStrategy.doNotRetry())
                        .addExecutionInterceptor(new S3DocumentLimit()))
                .httpClient(http())
                .build();
    }

    private synchronized SdkHttpClient http() {
        SdkHttpClient existing = http;
        if (existing != null) {
            return existing;
        }
        SdkHttpClient created = Apache5HttpClient.builder()
                .dnsResolver(names)
                .maxConnections(MAX_CONNECTIONS)
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(SOCKET_TIMEOUT)
                .tlsTrustManagersProvider(authorities::trustManagers)
                .build();
        http = created;
        return created;
    }

    @Override
    public synchronized void close() {
        if (http != null) {
            http.close();
        }
    }
}
