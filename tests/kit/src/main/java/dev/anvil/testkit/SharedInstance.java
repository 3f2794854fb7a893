package dev.anvil.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Provides parameters of the type {@link Instance}: one instance for all test classes of a module that neither stop it
 * nor need settings of their own. Each class uses buckets of its own.
 */
public final class SharedInstance implements ParameterResolver {
    private record Running(Instance instance, Path folder) implements AutoCloseable {
        static Running start() {
            try {
                Path folder = Files.createTempDirectory("anvil-shared-");
                return new Running(Instance.up(folder.resolve("data"), Map.of("ANVIL_RECLAIM_DELAY", "1s")), folder);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() {
            instance.close();
            new Tool(Checkout.root(), Map.of())
                    .run("rm", "-r", folder.toString())
                    .succeeded();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Instance.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getRoot()
                .getStore(Namespace.create(SharedInstance.class))
                .computeIfAbsent(Running.class, _ -> Running.start(), Running.class)
                .instance();
    }
}
