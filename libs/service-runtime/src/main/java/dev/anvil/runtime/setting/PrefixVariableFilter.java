package dev.anvil.runtime.setting;

import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Hides a variable named {@code ANVIL}, in which scripts often keep the path of the command. Spring would take it for
 * the value of every record with the prefix {@code anvil}, and refuse to start.
 */
public final class PrefixVariableFilter implements EnvironmentPostProcessor {
    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        applyTo(environment);
    }

    public static void applyTo(ConfigurableEnvironment environment) {
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        if (environment.getPropertySources().get(name) instanceof SystemEnvironmentPropertySource source) {
            Map<String, Object> variables = new HashMap<>(source.getSource());
            if (variables.keySet().removeIf("anvil"::equalsIgnoreCase)) {
                environment.getPropertySources().replace(name, new SystemEnvironmentPropertySource(name, variables));
            }
        }
    }
}
