package dev.anvil.standalone.service;

import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Gives a service its two property sources from the node.
 *
 * <p>The node's settings take the place of the variables of the process, because only in that source does Spring map
 * names such as {@code ANVIL_EVENTS_WEBHOOKS_0_URL} to properties. They are one source, because Spring binds a list
 * from only one, whereas the URL of a webhook may be in the file and its token in a variable.
 */
final class NodeEnvironment implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {
    private final Map<String, Object> settings;
    private final Map<String, Object> properties;

    /**
     * @param service the name of the service's YAML
     * @param properties what the start has decided, which overrides the settings
     */
    NodeEnvironment(String service, Map<String, String> settings, Map<String, String> properties) {
        this.settings = new HashMap<>(settings);
        // In the shell of another Spring application, these would replace what one-process.yml has to decide.
        this.settings.remove("SPRING_AUTOCONFIGURE_EXCLUDE");
        this.settings.remove("SPRING_MAIN_WEB_APPLICATION_TYPE");
        this.properties = new HashMap<>(properties);
        // With a name instead, Spring would search five places for four formats, and again for each profile.
        this.properties.put("spring.config.location", "classpath:" + service + ".yml");
        this.properties.put("spring.jmx.enabled", "false");
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        applyTo(event.getEnvironment());
    }

    void applyTo(ConfigurableEnvironment environment) {
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, settings));
        environment.getPropertySources().addFirst(new MapPropertySource("node", properties));
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }
}
