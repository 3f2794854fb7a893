package dev.anvil.runtime.trace;

import dev.anvil.runtime.credential.ClientFacingGrpcServices;
import io.grpc.ServerInterceptor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.grpc.server.GlobalServerInterceptor;

/** Configures tracing if a collector is set. */
@AutoConfiguration
@ConditionalOnTracing
@EnableConfigurationProperties(TraceSettings.class)
class TraceAutoConfiguration {
    @Bean(destroyMethod = "close")
    RequestTracer traces(TraceSettings settings, Environment environment) {
        return RequestTracer.create(settings, environment.getProperty("spring.application.name", "anvil"));
    }

    /**
     * Runs after the credential and the request id, so that unauthenticated callers create no traces, and traces
     * contain the id.
     */
    @Bean
    @GlobalServerInterceptor
    @Order(2)
    ServerInterceptor traceServerInterceptor(RequestTracer traces, ClientFacingGrpcServices publicServices) {
        return traces.server(publicServices);
    }
}
