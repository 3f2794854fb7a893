package dev.anvil.cli.output;

import java.io.PrintStream;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Shows on standard error what a command is waiting for. A terminal gets one line that is redrawn. A pipe or a file
 * gets a new line every ten seconds, and so none from a short command.
 */
public final class StatusLine implements AutoCloseable {
    private static final Duration LINE_INTERVAL = Duration.ofSeconds(10);

    private final PrintStream stream;
    private final boolean terminal;
    private final LongSupplier nanos;
    private long printedAt;

    public StatusLine() {
        this(System.err, StandardStream.ERR.isInteractive(), System::nanoTime);
    }

    StatusLine(PrintStream stream, boolean terminal, LongSupplier nanos) {
        this.stream = stream;
        this.terminal = terminal;
        this.nanos = nanos;
        this.printedAt = nanos.getAsLong();
    }

    public void show(String text) {
        if (terminal) {
            // The terminal cuts long text off, because a wrapped line cannot be redrawn.
            stream.print("\r\u001b[K\u001b[?7l" + text + "\u001b[?7h");
        } else if (!text.isEmpty() && nanos.getAsLong() - printedAt >= LINE_INTERVAL.toNanos()) {
            printedAt = nanos.getAsLong();
            stream.println(text);
        }
        stream.flush();
    }

    @Override
    public void close() {
        show("");
    }
}
