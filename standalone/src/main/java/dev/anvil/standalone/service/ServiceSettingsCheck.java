package dev.anvil.standalone.service;

import dev.anvil.blob.CodingKernelSettingParser;
import dev.anvil.console.ConsoleApplication;
import dev.anvil.model.FailureMessage;
import dev.anvil.runtime.setting.InvalidSettingException;
import dev.anvil.runtime.setting.KnownSetting;
import dev.anvil.runtime.setting.PrefixVariableFilter;
import dev.anvil.runtime.tls.ClusterTls;
import dev.anvil.runtime.tls.TrustedAuthorities;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.UpSettings;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/** Creates the records with the settings of each service, which validate themselves, without starting anything. */
public final class ServiceSettingsCheck {
    private final UpSettings settings;
    private final Map<String, InvalidSettingException> invalid = new TreeMap<>();

    private ServiceSettingsCheck(UpSettings settings) {
        this.settings = settings;
    }

    public static List<InvalidSettingException> invalidIn(UpSettings settings) {
        ServiceSettingsCheck check = new ServiceSettingsCheck(settings);
        check.services();
        check.console();
        check.others();
        return List.copyOf(check.invalid.values());
    }

    /** The console starts with its first request, which may be days after the operator has changed a setting. */
    public static List<InvalidSettingException> invalidForConsole(UpSettings settings) {
        ServiceSettingsCheck check = new ServiceSettingsCheck(settings);
        if (settings.environment().keySet().stream().anyMatch(name -> name.startsWith("ANVIL_CONSOLE_"))) {
            check.console();
        }
        return List.copyOf(check.invalid.values());
    }

    /** Examples stand for the values that only a start provides. */
    private void services() {
        String secret = Secrets.generate(new SecureRandom());
        Secrets secrets = new Secrets(secret, secret, secret, secret, "");
        ServiceProperties properties = new ServiceProperties(settings, secrets);
        for (HostedService service : HostedService.values()) {
            if (settings.roles().runs(service.role())) {
                bind(
                        service.label(),
                        service.withExamples(properties),
                        service.application().getPackageName(),
                        "dev.anvil.runtime");
            }
        }
    }

    private void console() {
        bind("console", Map.of(), ConsoleApplication.class.getPackageName());
    }

    /** The services validate these only when they use them. */
    private void others() {
        attempt(() -> CodingKernelSettingParser.type(settings.environment().getOrDefault("ANVIL_CODER", "AUTO")));
        attempt(() -> ClusterTls.of(settings.environment()));
        settings.environment().forEach((name, value) -> {
            if (name.endsWith("_CA") && KnownSetting.named(name).isPresent()) {
                attempt(() -> new TrustedAuthorities(name, value));
            }
        });
    }

    /** @param roots the packages below which the records are */
    private void bind(String service, Map<String, String> properties, String... roots) {
        StandardEnvironment environment = new StandardEnvironment();
        new NodeEnvironment(service, settings.environment(), properties).applyTo(environment);
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        PrefixVariableFilter.applyTo(environment);
        Binder binder = Binder.get(environment);
        for (String root : roots) {
            recordsIn(root).forEach((type, prefix) -> attempt(() -> binder.bindOrCreate(prefix, type)));
        }
    }

    /** Returns the records with settings below a package, and the prefixes of their properties. */
    static Map<Class<?>, String> recordsIn(String root) {
        var scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.setResourcePattern("**/*Settings.class");
        scanner.addIncludeFilter(new AnnotationTypeFilter(ConfigurationProperties.class));
        Map<Class<?>, String> records = new LinkedHashMap<>();
        for (BeanDefinition found : scanner.findCandidateComponents(root)) {
            Class<?> type = ClassUtils.resolveClassName(Objects.requireNonNull(found.getBeanClassName()), null);
            ConfigurationProperties prefix = Objects.requireNonNull(type.getAnnotation(ConfigurationProperties.class));
            records.put(type, prefix.value());
        }
        return records;
    }

    private void attempt(Supplier<?> creation) {
        try {
            var _ = creation.get();
        } catch (BindException | InvalidSettingException e) {
            InvalidSettingException failure = invalidSetting(e).orElseThrow(() -> e);
            invalid.putIfAbsent(failure.variable(), failure);
        }
    }

    /** Returns the setting that has caused a failure, if one has. */
    static Optional<InvalidSettingException> invalidSetting(Throwable failure) {
        Optional<InvalidSettingException> found = Optional.empty();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof InvalidSettingException explained) {
                return Optional.of(explained);
            }
            if (cause instanceof BindException unbound) {
                found = Optional.of(explain(unbound));
            }
        }
        return found;
    }

    /** Spring accepts a variable with or without an underscore for each dash. This returns the documented one. */
    static String variableOf(ConfigurationPropertyName property) {
        String name = property.toString().toUpperCase(Locale.ROOT).replace('.', '_');
        String joined = name.replace("-", "");
        return KnownSetting.named(joined).isPresent() ? joined : name.replace('-', '_');
    }

    private static InvalidSettingException explain(BindException failure) {
        Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(
                failure.getTarget().getType().toClass());
        String fix = switch (type.getSimpleName()) {
            case "Duration" -> "give a duration such as 30s, 15m, 12h or 7d";
            case "DataSize" -> "give a size such as 64MB or 2GB";
            case "Integer", "Long" -> "give a whole number";
            case "Double" -> "give a number such as 0.25";
            case "Boolean" -> "give true or false";
            default -> FailureMessage.of(NestedExceptionUtils.getMostSpecificCause(failure));
        };
        return new InvalidSettingException(variableOf(failure.getName()), "not valid", fix);
    }
}
