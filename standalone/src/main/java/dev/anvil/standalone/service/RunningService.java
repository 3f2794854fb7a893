package dev.anvil.standalone.service;

import dev.anvil.runtime.setting.UnknownSettingLogger;
import dev.anvil.standalone.meter.MetricSource;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.grpc.server.lifecycle.GrpcServerLifecycle;

/** A service in a Spring context of its own. */
record RunningService(String name, ConfigurableApplicationContext context) implements AutoCloseable, MetricSource {
    /**
     * @param environment replaces the variables of the process
     * @param properties take precedence over these variables
     * @param additions beans that are needed only if several services share a process
     */
    static RunningService start(
            String name,
            Class<?> application,
            Map<String, String> environment,
            Map<String, String> properties,
            ApplicationContextInitializer<GenericApplicationContext> additions) {
        SpringApplication spring = new SpringApplication(application);
        // Without this, Spring searches the manifests of all jars for the main class and verifies signed ones.
        spring.setMainApplicationClass(application);
        spring.setRegisterShutdownHook(false);
        spring.setListeners(spring.getListeners().stream()
                .filter(listener -> !(listener instanceof LoggingApplicationListener))
                // The node reports unknown names once for all services.
                .filter(listener -> !(listener instanceof UnknownSettingLogger))
                .toList());
        spring.addListeners(new NodeEnvironment(name, environment, properties));
        ApplicationContextInitializer<GenericApplicationContext> filters =
                context -> BrowserFilters.register(context, properties);
        spring.addInitializers(additions, filters);
        if (AotDetector.useGeneratedArtifacts()) {
            spring.addInitializers(AotContexts.initializerOf(application));
        }
        return new RunningService(name, spring.run());
    }

    /** Registers an object that exists only in this process, so that generated code cannot contain it. */
    static <T> void register(GenericApplicationContext context, String name, Class<T> type, Supplier<T> object) {
        context.registerBean(
                name,
                type,
                object,
                bean -> bean.setAttribute(BeanRegistrationAotProcessor.IGNORE_REGISTRATION_ATTRIBUTE, true));
    }

    int grpcPort() {
        // The in-process server has no port.
        return context.getBeansOfType(GrpcServerLifecycle.class).values().stream()
                .mapToInt(GrpcServerLifecycle::getPort)
                .filter(port -> port > 0)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(name + " has no listening port"));
    }

    /** The metrics of a stopped service would keep their last values forever. */
    @Override
    public Optional<PrometheusRegistry> metrics() {
        return context.isActive() ? Optional.of(context.getBean(PrometheusRegistry.class)) : Optional.empty();
    }

    /** Completes running requests first. */
    @Override
    public void close() {
        context.close();
    }
}
