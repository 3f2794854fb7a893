package dev.anvil.console.limit;

import dev.anvil.runtime.memory.MemoryBudget;
import dev.anvil.runtime.tls.PublicTlsBundleName;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.catalina.connector.Connector;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.handler.MappedInterceptor;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(TrustedProxySettings.class)
class LimitConfiguration {
    /** A connection with a request: Tomcat's buffers, a small form with its text, and the thread. */
    private static final int CONNECTION_BYTES = 160 << 10;

    /** The additional buffers for TLS records. */
    private static final int TLS_BYTES = 48 << 10;

    /** The largest document of a setting as XML, as objects and as JSON. Each page reads all settings. */
    private static final int SETTINGS_BYTES = 8 << 20;

    @Bean
    @ConditionalOnMissingBean
    static MemoryBudget memoryBudget() {
        return MemoryBudget.ofThisProcess(ConsoleMemoryLimits.PROCESS_HEAP_BYTES);
    }

    @Bean
    static ConsoleMemoryLimits consoleMemory(MemoryBudget budget) {
        return ConsoleMemoryLimits.open(budget);
    }

    @Bean
    @Order(Ordered.LOWEST_PRECEDENCE)
    static WebServerFactoryCustomizer<TomcatServletWebServerFactory> connectionLimit(
            ConsoleMemoryLimits memory, SslBundles bundles) {
        boolean tls = bundles.getBundleNames().contains(PublicTlsBundleName.BUNDLE);
        int connections = memory.connections().maxItems(CONNECTION_BYTES + (tls ? TLS_BYTES : 0));
        return factory -> {
            if (tls) {
                factory.setSslBundles(bundles);
                factory.setSsl(Ssl.forBundle(PublicTlsBundleName.BUNDLE));
            }
            factory.setProtocol(EvictingHttp11Protocol.class.getName());
            factory.addContextValves(new FormBufferingValve());
            factory.addConnectorCustomizers(connector -> limit(connector, connections));
        };
    }

    private static void limit(Connector connector, int connections) {
        if (!connector.setProperty("maxConnections", String.valueOf(connections))) {
            throw new IllegalStateException("this version of Tomcat does not support the setting maxConnections");
        }
    }

    @Bean
    static MappedInterceptor settingsMemoryReservation(ConsoleMemoryLimits memory) {
        return new MappedInterceptor(new String[] {"/buckets/*/settings/**"}, new HandlerInterceptor() {
            @Override
            public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
                memory.previews().reservePage(request, SETTINGS_BYTES);
                return true;
            }
        });
    }

    @Bean
    static MappedInterceptor annotatedMemoryReservation(ConsoleMemoryLimits memory) {
        return new MappedInterceptor(null, new HandlerInterceptor() {
            @Override
            public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
                if (handler instanceof HandlerMethod method
                        && method.getMethodAnnotation(ReservesMemory.class) instanceof ReservesMemory needed) {
                    memory.previews().reservePage(request, (long) needed.mebibytes() << 20);
                }
                return true;
            }
        });
    }

    @Bean
    static FilterRegistrationBean<Filter> requestMemoryRelease(ConsoleMemoryLimits memory) {
        FilterRegistrationBean<Filter> filter = new FilterRegistrationBean<>((request, response, chain) -> {
            try {
                chain.doFilter(request, response);
            } finally {
                memory.release((HttpServletRequest) request);
            }
        });
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return filter;
    }

    @Bean
    static FilterRegistrationBean<ForwardedRequestFilter> forwardedRequests(TrustedProxySettings settings) {
        FilterRegistrationBean<ForwardedRequestFilter> filter =
                new FilterRegistrationBean<>(new ForwardedRequestFilter(settings.proxies()));
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE + 1);
        return filter;
    }
}
