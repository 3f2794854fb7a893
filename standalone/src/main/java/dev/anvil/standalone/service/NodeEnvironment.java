package dev.anvil.standalone.service;

import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Gives Spring the node's settings in place of the variables of the process. Only in this source does Spring map names
 * such as {@code ANVIL_EVENTS_WEBHOOKS_0_URL} to properties.
 */
final class NodeEnvironment implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {
    private final Map<String, Object> variables;

    NodeEnvironment(Map<String, String> variables) {
        this.variables = new HashMap<>(variables);
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        applyTo(event.getEnvironment());
    }

    void applyTo(ConfigurableEnvironment environment) {
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
