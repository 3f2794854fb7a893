package dev.anvil.runtime.vault;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Unwraps the encryption keys of a service that runs alone, before its settings are read. */
final class VaultEnvironmentPostProcessor implements EnvironmentPostProcessor {
    /** Other services may share the variables of these, and must not get the keys. */
    private static final Set<String> USERS = Set.of("gateway-service", "metadata-service");

    private static final Map<String, String> PROPERTIES = Map.of(
            "ANVIL_SECRET_ENCRYPTION_KEY", "anvil.secret-encryption-key",
            "ANVIL_SECRET_DECRYPTION_KEYS", "anvil.secret-decryption-keys");

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (!USERS.contains(environment.getProperty("spring.application.name", ""))) {
            return;
        }
        Map<String, String> given = new HashMap<>();
        PROPERTIES.forEach((variable, property) -> given.put(variable, environment.getProperty(property, "")));
        Map<String, String> clear =
                new WrappedKeys(VaultSettings.read(name -> environment.getProperty(name, ""))).unwrap(given);
        if (!clear.equals(given)) {
            Map<String, Object> unwrapped = new HashMap<>();
            PROPERTIES.forEach((variable, property) -> unwrapped.put(property, clear.getOrDefault(variable, "")));
            environment.getPropertySources().addFirst(new MapPropertySource("unwrapped keys", unwrapped));
        }
    }
}
