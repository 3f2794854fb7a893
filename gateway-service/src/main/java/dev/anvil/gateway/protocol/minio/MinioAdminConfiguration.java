package dev.anvil.gateway.protocol.minio;

import dev.anvil.gateway.backend.cache.CredentialLookup;
import dev.anvil.gateway.protocol.query.AwsQueryApi;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class MinioAdminConfiguration {
    private static final Duration MAX_WAIT_FOR_KEY = Duration.ofSeconds(10);

    /** Not every gateway should let clients administer the installation, so it must be enabled explicitly. */
    @Bean
    @ConditionalOnBooleanProperty("anvil.admin-api")
    MinioAdminApi minioAdminApi(AwsQueryApi iamApi, CredentialLookup credentials, AdminInfoOperation info) {
        return new MinioAdminOperations(
                iamApi, credentials, new PayloadCipher(new SecureRandom(), MAX_WAIT_FOR_KEY), info);
    }

    @Bean
    @ConditionalOnBooleanProperty("anvil.admin-api")
    MinioMetricsEndpoint minioMetricsEndpoint(
            CredentialLookup credentials, ObjectProvider<PrometheusMeterRegistry> registry, InstantSource clock) {
        return new MinioMetricsEndpoint(credentials, () -> registry.getObject().scrape(), clock);
    }
}
