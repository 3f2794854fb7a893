package dev.anvil.cli.output;

import java.io.Console;
import java.util.Optional;

/** A line of a terminal that shows what a command is waiting for. Prints nothing if the output is not a terminal. */
public final class StatusLine implements AutoCloseable {
    private final boolean visible = isTerminal();

    static boolean isTerminal() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }

    public void show(String text) {
        if (visible) {
            System.err.print("\r" + text + "\u001b[K");
            System.err.flush();
        }
    }

    @Override
    public void close() {
        show("");
    }
}
