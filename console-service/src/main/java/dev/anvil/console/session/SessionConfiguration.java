package dev.anvil.console.session;

import com.github.benmanes.caffeine.cache.Ticker;
import dev.anvil.console.limit.ConsoleMemoryLimits;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SessionSettings.class)
class SessionConfiguration implements WebMvcConfigurer {
    @Override
    public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
        resolvers.add(new SessionArgumentResolver());
    }

    @Bean
    static SessionCookies sessionCookies(SessionSettings settings, InstantSource clock) {
        return new SessionCookies(
                new SessionCipher(settings.key(), new SecureRandom(), clock), settings.sessionLifetime(), clock);
    }

    @Bean
    @ConditionalOnMissingBean
    static OneTimeSignInLink signInLinks(InstantSource clock) {
        return new OneTimeSignInLink(Optional.empty(), clock);
    }

    @Bean
    static FailedSignInLimiter attemptLimit(ConsoleMemoryLimits memory) {
        return new FailedSignInLimiter(memory.failedSignIns(), Ticker.systemTicker());
    }

    @Bean
    static FilterRegistrationBean<SessionFilter> sessionFilter(
            SessionCookies cookies, UserNameLookup users, ConsoleMemoryLimits memory) {
        FilterRegistrationBean<SessionFilter> filter =
                new FilterRegistrationBean<>(new SessionFilter(cookies, users, memory.forms()));
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE + 10);
        return filter;
    }
}
