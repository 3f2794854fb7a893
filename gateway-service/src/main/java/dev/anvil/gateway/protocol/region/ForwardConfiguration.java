package dev.anvil.gateway.protocol.region;

import dev.anvil.gateway.backend.catalogue.RegionDirectory;
import dev.anvil.gateway.backend.outbound.LocalAddressFilter;
import dev.anvil.gateway.protocol.s3.RequestForwarder;
import dev.anvil.model.RegionName;
import dev.anvil.runtime.credential.LiveSecrets;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(ForwardSettings.class)
class ForwardConfiguration {
    /** Needed even if this gateway forwards no requests, because other regions may forward requests to it. */
    @Bean
    ForwardedRequestSigner forwardSignature(
            ForwardSettings settings, ObjectProvider<LiveSecrets> secrets, InstantSource clock) {
        return new ForwardedRequestSigner(
                LiveSecrets.keys(secrets, LiveSecrets::tokens, ForwardSigningKey::new, settings.keys()), clock);
    }

    @Lazy
    @Bean(destroyMethod = "close")
    RegionHttpClient regionHttpClient(ForwardedRequestLimit limit, LocalAddressFilter addresses) {
        return new RegionHttpClient(limit.requests(), addresses);
    }

    @Bean
    RequestForwarder requestForwarder(
            RegionName region,
            RegionDirectory regions,
            ForwardSettings settings,
            ForwardedRequestSigner signature,
            ObjectProvider<RegionHttpClient> httpClient) {
        return settings.forwards()
                ? new RegionForwarder(
                        region,
                        settings.domain().strip().toLowerCase(Locale.ROOT),
                        settings.websiteDomain().strip().toLowerCase(Locale.ROOT),
                        regions,
                        signature,
                        httpClient.getObject())
                : _ -> Optional.empty();
    }
}
