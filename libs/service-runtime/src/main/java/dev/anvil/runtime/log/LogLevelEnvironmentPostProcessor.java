package dev.anvil.runtime.log;

import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Applies the {@link LogLevel} to a service that runs alone. Spring's own settings take precedence. */
final class LogLevelEnvironmentPostProcessor implements EnvironmentPostProcessor {
    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        LogLevel level = LogLevel.read(name -> environment.getProperty(name, ""));
        // The default must not replace the levels of a logback.xml.
        if (level != LogLevel.INFO) {
            Map<String, Object> levels = new HashMap<>();
            level.byLogger().forEach((logger, its) -> levels.put("logging.level." + logger, its.name()));
            environment.getPropertySources().addLast(new MapPropertySource("log level", levels));
        }
    }
}
