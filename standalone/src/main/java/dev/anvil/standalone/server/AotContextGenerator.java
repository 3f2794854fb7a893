package dev.anvil.standalone.server;

import dev.anvil.console.ConsoleApplication;
import dev.anvil.runtime.http.SharedListener;
import dev.anvil.standalone.output.InstanceLogFile;
import dev.anvil.standalone.process.SelfLauncher;
import dev.anvil.standalone.service.AotContexts;
import dev.anvil.standalone.service.HostedService;
import dev.anvil.standalone.service.RunningConsole;
import dev.anvil.standalone.service.ServiceConfiguration;
import dev.anvil.standalone.setting.Secrets;
import dev.anvil.standalone.setting.UpOptions;
import dev.anvil.standalone.setting.UpSettings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.springframework.aot.generate.NameGenerator;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplication.AbandonedRunException;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.aot.ContextAotProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.javapoet.ClassName;
import org.springframework.util.FileSystemUtils;

/**
 * Generates {@link AotContexts} with Spring's ahead-of-time processing. The build of this module runs it.
 *
 * <p>Each service is started with the settings of {@code anvil up} until the moment before its beans would be created.
 */
final class AotContextGenerator extends ContextAotProcessor {
    private final Consumer<Class<?>> start;

    private AotContextGenerator(Class<?> application, Path output, Consumer<Class<?>> start) {
        super(
                application,
                Settings.builder()
                        .sourceOutput(output.resolve("sources"))
                        .resourceOutput(output.resolve("resources"))
                        .classOutput(output.resolve("classes"))
                        .groupId("dev.anvil")
                        .artifactId("standalone")
                        .build());
        this.start = start;
    }

    /** @param arguments a folder for the generated sources, and that of the compiled classes of this module */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path output = Path.of(arguments[0]);
        Path checksums = output.resolve("checksums");
        if (Files.exists(checksums) && Files.readAllLines(checksums).equals(checksumsOfTheClassPath())) {
            return;
        }
        deleteEntityClasses(Path.of(arguments[1]));
        // The environment of the build must not change the generated code.
        System.setProperty(AbstractEnvironment.IGNORE_GETENV_PROPERTY_NAME, "true");
        // Otherwise Spring Data would connect to the database.
        System.setProperty("spring.aot.repositories.enabled", "false");
        UpSettings settings = UpSettings.read(new UpOptions(output.resolve("data"), Map.of()), Map.of());
        Secrets secrets = new Secrets("unused", "unused", "unused-cluster-secret", "unused", "");
        InstanceLaunch launch = new InstanceLaunch(
                false,
                false,
                false,
                "",
                Optional.empty(),
                new SelfLauncher(AotContextGenerator.class),
                (_, _, _) -> {},
                Optional.empty());
        InstanceLogFile log = InstanceLogFile.to(settings.folder().log(), settings.logFormat(), settings.logLevel());
        ServiceConfiguration services = new InstanceLifecycle(settings, launch)
                .wire(settings, secrets, log, _ -> {})
                .getBean(ServiceConfiguration.class);
        Map<String, String> console = RunningConsole.variables(settings, secrets, Map.of());

        for (HostedService service : HostedService.values()) {
            generate(output, service.application(), _ -> services.launchWithExamples(service));
        }
        generate(
                output,
                ConsoleApplication.class,
                _ -> RunningConsole.start(Map.of(), console, Optional.empty(), new SharedListener()));
        compile(output, Path.of(arguments[1]));
        Files.write(checksums, checksumsOfTheClassPath());
        // Some services have started threads already.
        System.exit(0);
    }

    /** Spring Data reuses the classes that an earlier build has generated for an entity, also if that has changed. */
    private static void deleteEntityClasses(Path classes) throws IOException {
        for (Path file : filesIn(classes, Integer.MAX_VALUE, Files::isRegularFile)) {
            String name = file.getFileName().toString();
            if (name.contains("__Accessor_") || name.contains("__Instantiator_")) {
                Files.delete(file);
            }
        }
    }

    private static void generate(Path output, Class<?> application, Consumer<Class<?>> start) {
        new AotContextGenerator(application, output.resolve(AotContexts.prefix(application)), start).process();
    }

    /** Spring generates sources, and proxies as classes. */
    private static void compile(Path generated, Path classes) throws IOException, InterruptedException {
        for (Path proxies : filesIn(generated, 2, folder -> folder.endsWith("classes"))) {
            FileSystemUtils.copyRecursively(proxies, classes);
        }
        // This JVM gives all objects the same hash code, which would degrade the hash tables of the compiler.
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "javac").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-XX:+UseSerialGC",
                "-classpath",
                System.getProperty("java.class.path"),
                "-d",
                classes.toString(),
                "-proc:none",
                "-parameters",
                "-nowarn"));
        filesIn(generated, Integer.MAX_VALUE, file -> file.toString().endsWith(".java"))
                .forEach(source -> command.add(source.toString()));
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IllegalStateException("the generated code in " + generated + " does not compile");
        }
    }

    /** The class path contains both the input and the compiled output, so nothing is to do while it is unchanged. */
    private static List<String> checksumsOfTheClassPath() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            for (Path file : filesIn(Path.of(entry), Integer.MAX_VALUE, Files::isRegularFile)) {
                CRC32C checksum = new CRC32C();
                checksum.update(Files.readAllBytes(file));
                lines.add(file + " " + checksum.getValue());
            }
        }
        return lines;
    }

    private static List<Path> filesIn(Path folder, int depth, Predicate<Path> filter) throws IOException {
        try (Stream<Path> files = Files.walk(folder, depth)) {
            return files.filter(filter).sorted().toList();
        }
    }

    @Override
    protected GenericApplicationContext prepareApplicationContext(Class<?> application) {
        try {
            SpringApplication.withHook(_ -> new StopBeforeBeans(), () -> start.accept(application));
        } catch (AbandonedRunException stopped) {
            return (GenericApplicationContext) Objects.requireNonNull(stopped.getApplicationContext());
        }
        throw new IllegalStateException(application + " has started instead of stopping before its beans are created");
    }

    @Override
    protected NameGenerator createNameGenerator() {
        return new NameGenerator(ClassName.get(getApplicationClass()), AotContexts.prefix(getApplicationClass()));
    }

    private static final class StopBeforeBeans implements SpringApplicationRunListener {
        @Override
        public void contextLoaded(ConfigurableApplicationContext context) {
            throw new AbandonedRunException(context);
        }
    }
}
