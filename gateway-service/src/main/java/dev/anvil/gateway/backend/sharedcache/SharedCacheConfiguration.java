package dev.anvil.gateway.backend.sharedcache;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.runtime.credential.LiveSecrets;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SharedCacheSettings.class)
class SharedCacheConfiguration {
    @Configuration(proxyBeanMethods = false)
    @Conditional(SharedCacheEnabledCondition.class)
    static class RedisConfiguration {
        @Bean
        RedisCacheConnection redisLink(SharedCacheSettings settings) {
            return new RedisCacheConnection(settings.uri(), settings.sslOptions(), Ticker.systemTicker());
        }

        /** Must be notified of changes before the local cache, which reads from this one. */
        @Bean
        @Order(Ordered.HIGHEST_PRECEDENCE)
        RedisCache redisCache(
                RedisCacheConnection connection, SharedCacheSettings settings, ObjectProvider<LiveSecrets> secrets) {
            SharedCacheCipher cipher = settings.cipher();
            secrets.ifAvailable(live -> live.watchEncryptionKeys(keys -> cipher.use(keys.getFirst())));
            return new RedisCache(connection, cipher, settings.fresh(), Ticker.systemTicker());
        }
    }
}
