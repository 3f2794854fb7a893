package dev.anvil.standalone.output;

import java.io.PrintStream;
import java.util.Locale;

/** Prints the steps of the start with the elapsed time. */
public final class StartupProgress {
    private final PrintStream out;
    private final boolean verbose;
    private final long startNanos = System.nanoTime();

    public StartupProgress(PrintStream out) {
        this(out, false);
    }

    public StartupProgress(PrintStream out, boolean verbose) {
        this.out = out;
        this.verbose = verbose;
    }

    public void printIfVerbose(String step) {
        if (verbose) {
            print(step);
        }
    }

    public synchronized void print(String step) {
        out.printf(Locale.ROOT, "  %5.1f s  %s%n", seconds(), step);
        out.flush();
    }

    private double seconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }
}
