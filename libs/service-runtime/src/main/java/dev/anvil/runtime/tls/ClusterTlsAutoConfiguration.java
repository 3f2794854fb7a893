package dev.anvil.runtime.tls;

import dev.anvil.runtime.credential.ClusterSecretSettings;
import java.time.InstantSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;

/** Configures mutual TLS between services, with the operator's certificates or those of the cluster secret. */
@AutoConfiguration(after = SslAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = ClusterTls.ENABLED, matchIfMissing = true)
class ClusterTlsAutoConfiguration {
    @Bean
    @ConditionalOnMissingBean
    ClusterTls clusterTls(SslBundles bundles, ClusterSecretSettings secret, InstantSource clock) {
        return ClusterTls.of(bundles).orElseGet(() -> ClusterCertificates.following(secret.values(), clock));
    }
}
