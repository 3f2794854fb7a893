package dev.anvil.cli.output;

import java.io.PrintStream;
import java.util.Locale;
import java.util.function.LongConsumer;

/** Displays the progress of a transfer on one line of a terminal. Prints nothing if the output is not a terminal. */
public final class ProgressBar implements LongConsumer, AutoCloseable {
    private static final long REDRAW_NANOS = 200_000_000L;

    private final PrintStream terminal;
    private final boolean visible;
    private final String label;
    private final long total;
    private final long startNanos = System.nanoTime();
    private long lastDrawNanos = startNanos;
    private long done;

    private ProgressBar(PrintStream terminal, boolean visible, String label, long total) {
        this.terminal = terminal;
        this.visible = visible;
        this.label = label;
        this.total = total;
    }

    /** The total is the expected number of bytes, or a negative number if it is unknown. */
    public static ProgressBar of(String label, long total) {
        return new ProgressBar(System.err, StatusLine.isTerminal(), label, total);
    }

    @Override
    public void accept(long bytes) {
        done += bytes;
        if (visible && System.nanoTime() - lastDrawNanos > REDRAW_NANOS) {
            lastDrawNanos = System.nanoTime();
            draw();
        }
    }

    private void draw() {
        double seconds = Math.max(1e-3, (System.nanoTime() - startNanos) / 1e9);
        String share = total > 0 ? String.format(Locale.ROOT, " %3d%%", done * 100 / total) : "";
        terminal.printf(
                "\r%s%s  %s  %s/s\u001b[K",
                label, share, new HumanReadableBytes(done), new HumanReadableBytes((long) (done / seconds)));
        terminal.flush();
    }

    @Override
    public void close() {
        if (visible && lastDrawNanos != startNanos) {
            draw();
            terminal.println();
        }
    }
}
