package dev.anvil.runtime.vault;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Unwraps the encryption keys of a service that runs alone, before its settings are read. */
final class VaultEnvironmentPostProcessor implements EnvironmentPostProcessor {
    /** Other services may share the variables of these, and must not get the keys. */
    private static final List<String> USERS =
            List.of("anvil.secret-encryption-key", "anvil.gateway.encryption.installation-key");

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (USERS.stream().noneMatch(environment::containsProperty)) {
            return;
        }
        Map<String, String> given = new HashMap<>();
        WrappedKeys.VARIABLES.forEach(name -> given.put(name, environment.getProperty(name, "")));
        Map<String, String> clear =
                new WrappedKeys(VaultSettings.read(name -> environment.getProperty(name, ""))).unwrap(given);
        if (!clear.equals(given)) {
            environment.getPropertySources().addFirst(new MapPropertySource("unwrapped keys", Map.copyOf(clear)));
        }
    }
}
