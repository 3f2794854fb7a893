package dev.anvil.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Chromium aborts its requests when an IP address of the machine comes or goes. Tests that cause this therefore take
 * turns with the tests that use this extension, which run in another process.
 */
public final class AddressLock implements InvocationInterceptor {
    /** Work that changes the addresses, or needs them to stay. */
    public interface Work<X extends Throwable> {
        void run() throws X;
    }

    public static synchronized <X extends Throwable> void hold(Work<X> work) throws X {
        try (FileChannel file = open()) {
            // A process waits with the first byte locked, so that the owner of the second cannot overtake it.
            try (FileLock _ = file.lock(0, 1, false)) {
                FileLock _ = file.lock(1, 1, false);
            }
            work.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static FileChannel open() throws IOException {
        Path target = Files.createDirectories(Checkout.root().resolve("target"));
        return FileChannel.open(target.resolve("addresses.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        hold(test::proceed);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        hold(test::proceed);
    }
}
