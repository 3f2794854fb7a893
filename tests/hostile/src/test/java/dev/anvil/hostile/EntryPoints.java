package dev.anvil.hostile;

import dev.anvil.gateway.protocol.query.AwsQueryApi;
import dev.anvil.gateway.protocol.s3.S3Operation;
import dev.anvil.gateway.protocol.s3.S3Response;
import io.grpc.ServiceDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.core.type.filter.RegexPatternTypeFilter;
import org.springframework.core.type.filter.TypeFilter;
import org.springframework.stereotype.Controller;

/**
 * The entry points of all services, found in their code:
 *
 * <ul>
 *   <li>{@code s3 GetObject}: an operation of S3
 *   <li>{@code http WebsiteRequestProcessor}: another protocol on the port of S3
 *   <li>{@code query StsApi}: an API with AWS's query protocol
 *   <li>{@code grpc anvil.v1.ObjectService}: a gRPC service
 *   <li>{@code console object.UploadController}: a class of the console that serves requests
 *   <li>{@code port HTTP_BIND_ADDR}: the setting of a port on which a service listens
 * </ul>
 */
final class EntryPoints {
    private static final String PACKAGE = "dev.anvil";
    private static final String CONSOLE = "dev.anvil.console.";

    private static final Pattern GENERATED_SERVICE = Pattern.compile(".*\\.v[0-9]+\\.\\w+Grpc");

    /** Spring adds them to every gRPC server. */
    private static final List<String> SERVICES_OF_SPRING =
            List.of("grpc.health.v1.Health", "grpc.reflection.v1.ServerReflection");

    /** A setting of an address or port, with the default. */
    private static final Pattern PORT =
            Pattern.compile("^ *(?:port|listen|(?:s3-|api-)?address): .*\\$\\{([A-Z0-9_]+):[^${}]*?[0-9]{4,5}\\b");

    private EntryPoints() {}

    static Set<String> all() {
        Set<String> all = new TreeSet<>();
        for (S3Operation operation : S3Operation.values()) {
            all.add("s3 " + operation.apiName());
        }
        protocols().forEach(type -> all.add("http " + type.getSimpleName()));
        classes(new AssignableTypeFilter(AwsQueryApi.class)).forEach(type -> all.add("query " + type.getSimpleName()));
        SERVICES_OF_SPRING.forEach(name -> all.add("grpc " + name));
        classes(new RegexPatternTypeFilter(GENERATED_SERVICE)).forEach(type -> all.add("grpc " + service(type)));
        classes(new AnnotationTypeFilter(Controller.class)).forEach(type -> all.add("console " + page(type)));
        ports().forEach(setting -> all.add("port " + setting));
        return all;
    }

    private static Stream<Class<?>> classes(TypeFilter filter) {
        ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(filter);
        return scanner.findCandidateComponents(PACKAGE).stream()
                .map(candidate -> load(Objects.requireNonNull(candidate.getBeanClassName())));
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, EntryPoints.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the types of the handler's fields that turn a request into a response. */
    private static Stream<Class<?>> protocols() {
        return Arrays.stream(
                        load("dev.anvil.gateway.protocol.http.GatewayHandler").getDeclaredFields())
                .<Class<?>>map(Field::getType)
                .filter(type -> Arrays.stream(type.getDeclaredMethods())
                        .anyMatch(method -> method.getReturnType() == S3Response.class));
    }

    private static String service(Class<?> generated) {
        try {
            return ((ServiceDescriptor)
                            generated.getMethod("getServiceDescriptor").invoke(null))
                    .getName();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(generated + " is not the generated class of a service", e);
        }
    }

    private static String page(Class<?> controller) {
        return controller.getName().startsWith(CONSOLE)
                ? controller.getName().substring(CONSOLE.length())
                : controller.getName();
    }

    private static Set<String> ports() {
        Set<String> settings = new TreeSet<>();
        try {
            for (Resource file : new PathMatchingResourcePatternResolver().getResources("classpath*:/*.yml")) {
                try (InputStream in = file.getInputStream()) {
                    new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .map(PORT::matcher)
                            .filter(Matcher::find)
                            .forEach(line -> settings.add(line.group(1)));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return settings;
    }

    /** @param pattern a name in which a star stands for any characters */
    static boolean matches(String pattern, String entryPoint) {
        String[] parts = pattern.toLowerCase(Locale.ROOT).split("\\*", -1);
        return entryPoint
                .toLowerCase(Locale.ROOT)
                .matches(String.join(
                        ".*", Arrays.stream(parts).map(Pattern::quote).toList()));
    }
}
