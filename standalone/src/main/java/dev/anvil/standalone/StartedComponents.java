package dev.anvil.standalone;

import dev.anvil.model.FailureMessage;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The started components, which are closed once and in reverse order. A component that is added after closing has begun
 * is closed at once.
 */
final class StartedComponents {
    private record Component(String name, AutoCloseable closeable) {}

    private final Deque<Component> started = new ArrayDeque<>();
    private boolean stopping;

    synchronized <C extends AutoCloseable> C add(String name, C component) {
        if (stopping) {
            close(new Component(name, component), System.out);
            throw new IllegalStateException("anvil was stopped before it was ready");
        }
        started.push(new Component(name, component));
        return component;
    }

    synchronized void close(PrintStream out) {
        stopping = true;
        if (started.isEmpty()) {
            return;
        }
        out.println("anvil is stopping: running requests are completed first");
        while (!started.isEmpty()) {
            close(started.pop(), out);
        }
        out.println("anvil stopped");
    }

    /** A component that fails to close must not prevent the others from closing. */
    private static void close(Component component, PrintStream out) {
        try {
            component.closeable().close();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            out.println("anvil: " + component.name() + " did not stop cleanly: " + FailureMessage.of(e));
        }
    }
}
