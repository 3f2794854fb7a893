package dev.anvil.standalone.service;

import dev.anvil.membership.MembershipApplication;
import dev.anvil.standalone.setting.ServiceRole;
import dev.anvil.standalone.setting.UpSettings;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.aot.AotDetector;
import org.springframework.context.aot.AotApplicationContextInitializer;
import org.springframework.core.SpringProperties;
import org.springframework.util.ClassUtils;

/**
 * The code that {@code AotContextGenerator} generated at build time. It registers the beans of a service without
 * examining classes and conditions, which saves a third of the start.
 *
 * <p>The generated code contains the beans for default settings. If a setting would add or remove beans, Spring
 * configures the services at the start instead.
 */
public final class AotContexts {
    /**
     * The variables on which conditions of beans depend, both Spring's and those of the services. All others only
     * change values. Spring accepts several spellings of a name, so the separators are left out.
     */
    private static final Pattern CHANGES_BEANS = Pattern.compile(
            "(ANVIL(ADMINAPI|CLUSTERTLS|SHAREDCACHEURL|TRACINGENDPOINT)|SPRING|SERVER|MANAGEMENT(?!BINDADDR$)).*");

    private AotContexts() {}

    /** Uses the generated code in this process if it exists and agrees with the settings. */
    public static void enableIfApplicable(
            UpSettings settings, Map<String, String> environment, Properties systemProperties) {
        if (agreeWith(settings, environment, systemProperties)
                && ClassUtils.isPresent(initializer(MembershipApplication.class), null)) {
            SpringProperties.setFlag(AotDetector.AOT_ENABLED);
        }
    }

    static boolean agreeWith(UpSettings settings, Map<String, String> environment, Properties systemProperties) {
        return Stream.of(ServiceRole.values()).allMatch(settings.roles()::runs)
                && environment.entrySet().stream()
                        .noneMatch(variable -> changesBeans(variable.getKey())
                                && !variable.getValue().isBlank())
                // Spring finds a variable also as a system property with dots.
                && systemProperties.stringPropertyNames().stream().noneMatch(AotContexts::changesBeans);
    }

    private static boolean changesBeans(String name) {
        return CHANGES_BEANS
                .matcher(name.toUpperCase(Locale.ROOT).replaceAll("[-._]", ""))
                .matches();
    }

    static AotApplicationContextInitializer<?> initializerOf(Class<?> application) {
        return AotApplicationContextInitializer.forInitializerClasses(initializer(application));
    }

    /** The generated classes of all services are on one class path, so their names differ by this prefix. */
    public static String prefix(Class<?> application) {
        return application.getSimpleName().replace("Application", "");
    }

    private static String initializer(Class<?> application) {
        return application.getName() + "__" + prefix(application) + "ApplicationContextInitializer";
    }
}
