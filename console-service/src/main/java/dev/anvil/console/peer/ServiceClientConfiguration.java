package dev.anvil.console.peer;

import dev.anvil.client.GatewayConnection;
import dev.anvil.console.limit.ConsoleMemoryLimits;
import dev.anvil.model.ConsoleUserAgent;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.TlsChannelCredentials;
import java.net.URI;
import java.time.Duration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.client.config.SdkAdvancedClientOption;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({GatewaySettings.class, OidcClientSecretSettings.class})
class ServiceClientConfiguration {
    private static final int MAX_CONNECTIONS = 256;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(60);

    @Bean
    GatewayClient adminClient(GatewaySettings settings, ConsoleMemoryLimits memory) {
        return new GatewayClient(connect(settings), memory.sessions(), memory.roles());
    }

    static GatewayConnection connect(GatewaySettings settings) {
        URI api = settings.api();
        boolean tls = "https".equals(api.getScheme());
        int port = api.getPort() >= 0 ? api.getPort() : tls ? 443 : 80;
        ChannelCredentials transport = tls
                ? TlsChannelCredentials.newBuilder()
                        .trustManager(settings.trustManagers())
                        .build()
                : InsecureChannelCredentials.create();
        return GatewayConnection.ofConsole(api.getHost(), port, transport);
    }

    /** The connections to the S3 port, which is also that of IAM. */
    @Bean(destroyMethod = "close")
    SdkHttpClient httpClient(GatewaySettings settings) {
        return Apache5HttpClient.builder()
                .tlsTrustManagersProvider(settings::trustManagers)
                .maxConnections(MAX_CONNECTIONS)
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(SOCKET_TIMEOUT)
                .build();
    }

    @Bean(destroyMethod = "close")
    S3Client sharedS3Client(GatewaySettings settings, SdkHttpClient httpClient) {
        return S3Client.builder()
                .endpointOverride(URI.create(settings.s3Endpoint()))
                .region(Region.of(settings.region()))
                .forcePathStyle(true)
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .overrideConfiguration(client ->
                        client.putAdvancedOption(SdkAdvancedClientOption.USER_AGENT_PREFIX, ConsoleUserAgent.PREFIX))
                .httpClient(httpClient)
                .build();
    }

    @Bean(destroyMethod = "close")
    S3Presigner presigner(GatewaySettings settings) {
        return S3Presigner.builder()
                .endpointOverride(URI.create(settings.publicS3Endpoint()))
                .region(Region.of(settings.region()))
                .serviceConfiguration(
                        S3Configuration.builder().pathStyleAccessEnabled(true).build())
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .build();
    }
}
